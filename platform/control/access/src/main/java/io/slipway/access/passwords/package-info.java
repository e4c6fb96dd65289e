/** Password hashes. The only package that uses the bcrypt library. */
@NullMarked
package io.slipway.access.passwords;

import org.jspecify.annotations.NullMarked;

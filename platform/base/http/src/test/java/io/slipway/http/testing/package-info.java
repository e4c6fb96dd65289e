/** Test doubles for this module. */
@NullMarked
package io.slipway.http.testing;

import org.jspecify.annotations.NullMarked;

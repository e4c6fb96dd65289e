/** Checks passwords and tokens of service accounts, and limits failed attempts. */
@NullMarked
package io.slipway.access.login;

import org.jspecify.annotations.NullMarked;

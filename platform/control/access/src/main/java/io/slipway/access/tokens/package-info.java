/** Signed tokens (JWT, RFC 7519). The only package that uses the JWT library. */
@NullMarked
package io.slipway.access.tokens;

import org.jspecify.annotations.NullMarked;

/** Single sign-on by OpenID Connect. */
@NullMarked
package io.slipway.access.sso;

import org.jspecify.annotations.NullMarked;

/** {@code slipway auth}: login, users, tokens. */
@NullMarked
package io.slipway.cli.auth;

import org.jspecify.annotations.NullMarked;

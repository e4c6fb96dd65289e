/** {@code slipway secret}. */
@NullMarked
package io.slipway.cli.secret;

import org.jspecify.annotations.NullMarked;

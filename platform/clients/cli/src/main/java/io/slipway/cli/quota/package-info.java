/** {@code slipway quota}: limits and guarantees of roles. */
@NullMarked
package io.slipway.cli.quota;

import org.jspecify.annotations.NullMarked;

/** {@code slipway deployment}. */
@NullMarked
package io.slipway.cli.deployment;

import org.jspecify.annotations.NullMarked;

/** {@code slipway ci}: the build agents that Jenkins gets from the cluster. */
@NullMarked
package io.slipway.cli.ci;

import org.jspecify.annotations.NullMarked;

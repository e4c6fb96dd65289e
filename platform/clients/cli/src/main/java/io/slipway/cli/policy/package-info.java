/** {@code slipway policy}: what the workloads of a path may ask for. */
@NullMarked
package io.slipway.cli.policy;

import org.jspecify.annotations.NullMarked;

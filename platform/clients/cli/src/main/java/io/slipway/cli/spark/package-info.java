/** {@code slipway spark}: programs that run on the cluster with Spark. */
@NullMarked
package io.slipway.cli.spark;

import org.jspecify.annotations.NullMarked;

/** The HTTP API of the service. */
@NullMarked
package io.slipway.universe.spark.http;

import org.jspecify.annotations.NullMarked;

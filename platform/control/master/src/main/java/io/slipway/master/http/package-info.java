/**
 * The master's HTTP APIs in JSON: Mesos' read-only endpoints, its operator API v1, and its scheduler API v1.
 *
 * <p>{@code ?jsonp=} is not supported on purpose: it would let any web page read the cluster's state.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/endpoints/">Mesos: HTTP endpoints</a>
 */
@NullMarked
package io.slipway.master.http;

import org.jspecify.annotations.NullMarked;

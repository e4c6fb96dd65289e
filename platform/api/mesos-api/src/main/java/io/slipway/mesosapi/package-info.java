/**
 * The Mesos v1 scheduler API as immutable records, and the gateway that connects a framework with a master. Names
 * follow the protobuf messages of {@code mesos/v1}; amounts are exact instead of doubles.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/scheduler-http-api/">Mesos scheduler HTTP API</a>
 */
@NullMarked
package io.slipway.mesosapi;

import org.jspecify.annotations.NullMarked;

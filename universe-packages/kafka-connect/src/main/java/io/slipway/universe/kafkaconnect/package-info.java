/** Starts a worker of Kafka Connect as a task. */
@NullMarked
package io.slipway.universe.kafkaconnect;

import org.jspecify.annotations.NullMarked;

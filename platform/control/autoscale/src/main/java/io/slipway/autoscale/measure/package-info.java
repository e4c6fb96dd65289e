/** Asks the scheduler, agents, proxies, Kafka and Prometheus about apps. */
@NullMarked
package io.slipway.autoscale.measure;

import org.jspecify.annotations.NullMarked;

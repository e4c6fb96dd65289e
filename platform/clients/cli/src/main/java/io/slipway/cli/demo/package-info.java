/** {@code slipway demo}: a cluster with Kafka, Cassandra and a pipeline, or with Jenkins. */
@NullMarked
package io.slipway.cli.demo;

import org.jspecify.annotations.NullMarked;

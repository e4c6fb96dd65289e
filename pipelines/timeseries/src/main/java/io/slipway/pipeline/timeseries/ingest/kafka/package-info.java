/** Reads from and writes to Kafka: source, sink, dead letters. The only package that uses its client. */
@NullMarked
package io.slipway.pipeline.timeseries.ingest.kafka;

import org.jspecify.annotations.NullMarked;

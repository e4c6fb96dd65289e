/** Writing in InfluxDB's line protocol, as Telegraf and InfluxDB's clients do. */
@NullMarked
package io.slipway.pipeline.timeseries.ingest.lines;

import org.jspecify.annotations.NullMarked;

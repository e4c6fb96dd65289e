/** Lists, replays and dismisses dead letters. */
@NullMarked
package io.slipway.pipeline.timeseries.ingest.kafka.letters;

import org.jspecify.annotations.NullMarked;

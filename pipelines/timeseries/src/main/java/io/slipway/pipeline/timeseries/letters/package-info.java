/** Lists, replays and dismisses dead letters. */
@NullMarked
package io.slipway.pipeline.timeseries.letters;

import org.jspecify.annotations.NullMarked;

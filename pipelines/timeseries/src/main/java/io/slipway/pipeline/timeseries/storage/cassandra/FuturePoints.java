package io.slipway.pipeline.timeseries.storage.cassandra;

import io.slipway.pipeline.timeseries.model.StoredPoint;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts stored points that are more than a day ahead, and names one a minute in the log. Thread-safe. */
final class FuturePoints {
    private static final Logger LOG = LoggerFactory.getLogger(FuturePoints.class);
    private static final long AHEAD_MS = Duration.ofDays(1).toMillis();
    private static final long REMARK_INTERVAL_MS = 60_000;

    private final InstantSource clock;
    private final LongAdder count = new LongAdder();
    private volatile long nextRemarkMs;

    FuturePoints(InstantSource clock) {
        this.clock = clock;
    }

    /** The last time that is not too far ahead now. */
    long limitMs() {
        return clock.millis() + AHEAD_MS;
    }

    void note(List<StoredPoint> points) {
        long nowMs = clock.millis();
        for (StoredPoint point : points) {
            if (point.atMs() > nowMs + AHEAD_MS) {
                count.increment();
                remark(point, nowMs);
            }
        }
    }

    long count() {
        return count.sum();
    }

    private void remark(StoredPoint point, long nowMs) {
        if (nowMs >= nextRemarkMs) {
            nextRemarkMs = nowMs + REMARK_INTERVAL_MS;
            LOG.warn(
                    "stored a point of {} in the future, at {}; check the sender's clock and unit of time."
                            + " 'slipway pipeline delete METRIC --start TIME' removes such points",
                    point.series(),
                    Instant.ofEpochMilli(point.atMs()));
        }
    }
}

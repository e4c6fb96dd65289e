package io.slipway.pipeline.timeseries.ingest.kafka;

import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.runtime.time.Pause;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes points that later ones correct. Searching for an earlier point with every row would be too slow, so each
 * bucket is checked once it gets no more points, on a separate thread and while the sink is not busy.
 */
final class Corrections {
    private static final Logger LOG = LoggerFactory.getLogger(Corrections.class);
    private static final long POLL_INTERVAL_MS = 200;
    private static final long PAUSE_MS = 1000;
    private static final long RETRY_INTERVAL_MS = 5000;

    private final PointStore store;
    private final InstantSource clock;
    private final PendingChecks pending = new PendingChecks();
    private final LongAdder removed = new LongAdder();
    private final Thread thread = new Thread(this::run, "corrections");
    private volatile long busyUntilMs;

    Corrections(PointStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    void stop() {
        thread.interrupt();
    }

    /** Pauses checks for a moment, in which the sink's backlog may still be on its way to the store. */
    void pause() {
        busyUntilMs = clock.millis() + PAUSE_MS;
    }

    /** Reports that points of the series and bucket of {@code one} were stored. */
    void onWritten(StoredPoint one, long nowMs) {
        if (one.versionUs() != 0) { // only points with an identity have a version
            pending.onWritten(new PendingChecks.Key(one.metric(), one.bucket()), nowMs);
        }
    }

    /** The buckets to check, committed with the offsets for the next reader of the partition. */
    String pendingAsText() {
        return pending.text();
    }

    /** Adds buckets that another sink has not checked. */
    void addPending(String pendingAsText, long nowMs) {
        pending.add(pendingAsText, nowMs);
    }

    /** The number of removed points. */
    long removed() {
        return removed.sum();
    }

    /** The number of buckets to check. */
    int pendingCount() {
        return pending.count();
    }

    private void run() {
        try {
            while (true) {
                long now = clock.millis();
                PendingChecks.Key place = now < busyUntilMs ? null : pending.due(now);
                if (place == null) {
                    Pause.sleep(Duration.ofMillis(POLL_INTERVAL_MS));
                } else {
                    check(place);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("stopping with {} buckets left to check", pendingCount());
        }
    }

    private void check(PendingChecks.Key place) throws InterruptedException {
        long started = clock.millis();
        try {
            int found = store.removeSuperseded(place.metric(), place.bucket());
            removed.add(found);
            pending.onChecked(place, started, clock.millis());
        } catch (StoreException e) {
            LOG.info("cannot remove corrected points, retrying: {}", e.getMessage());
            Pause.sleep(Duration.ofMillis(RETRY_INTERVAL_MS));
        }
    }
}

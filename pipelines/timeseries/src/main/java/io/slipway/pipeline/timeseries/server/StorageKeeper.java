package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.compaction.BlockCheck;
import io.slipway.pipeline.timeseries.storage.compaction.Upkeep;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compacts regularly, and looks for lost blocks. Thread-safe. */
final class StorageKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(StorageKeeper.class);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /** A shared log that gets 50,000 points a second is full after this time. */
    private static final Duration SHARED_PAUSE = Duration.ofSeconds(10);

    /** A restart of Cassandra is no problem of the pipeline. */
    private static final int FAILURES_TO_WARN = 5;

    private final Duration compactAfter;
    private final Duration keepReplaced;
    private volatile List<String> warnings = List.of();
    private volatile Optional<String> loss = Optional.empty();

    StorageKeeper(Settings settings) {
        compactAfter = Duration.ofSeconds(settings.number("COMPACT_AFTER_SECONDS", 600, 1, 86_400));
        keepReplaced = Duration.ofSeconds(settings.number("KEEP_REPLACED_SECONDS", 3600, 0, 7 * 86_400));
    }

    /**
     * Runs for as long as this instance {@code keeps} the keyspace.
     *
     * @param spreads whether the log may get the format that the last release cannot read
     */
    void run(Program program, PointStore store, BooleanSupplier keeps, BooleanSupplier spreads) {
        Upkeep upkeep = store.upkeep(compactAfter, keepReplaced);
        BlockCheck blocks = upkeep.blockCheck();
        Duration pause = Collections.min(List.of(SHARED_PAUSE, compactAfter.dividedBy(2)));
        long pausesToRun =
                Collections.min(List.of(MAX_PAUSE, compactAfter.dividedBy(2))).dividedBy(pause);
        int failures = 0;
        for (long pauses = 0; keeps.getAsBoolean(); pauses++) {
            try {
                if (pauses % pausesToRun == 0) {
                    loss = blocks.run(); // first, because a lost block can fail a compaction
                    upkeep.run();
                    upkeep.spreadLog(spreads);
                    warnings = List.of();
                    failures = 0;
                } else {
                    upkeep.compactSharedLog();
                }
            } catch (RuntimeException e) {
                LOG.warn("cannot compact, it will be repeated: {}", e.toString());
                if (pauses % pausesToRun == 0 && ++failures >= FAILURES_TO_WARN) {
                    warnings = List.of("points cannot be compacted, so queries get slower: " + e.getMessage());
                }
            }
            program.pause(pause);
        }
    }

    /** For the list of problems. */
    List<String> warnings() {
        return warnings;
    }

    /** The critical problem of points that Cassandra has lost. */
    Optional<String> loss() {
        return loss;
    }

    /** {@code GET /storage}. */
    Response report(PointStore store) {
        try {
            long uncompacted = store.upkeep(compactAfter, keepReplaced).unsettled();
            return Response.json(
                    200,
                    Map.of(
                            "format",
                            "chunks",
                            "sharedLog",
                            true,
                            "spreadLog",
                            store.hasSpreadLog(),
                            "uncompacted",
                            uncompacted));
        } catch (StoreException e) {
            return Response.error(503, String.valueOf(e.getMessage()));
        }
    }
}

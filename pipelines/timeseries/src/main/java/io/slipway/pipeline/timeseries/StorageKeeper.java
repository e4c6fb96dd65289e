package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.cassandra.PointStore;
import io.slipway.pipeline.timeseries.chunks.Conversion;
import io.slipway.pipeline.timeseries.chunks.StorageFormat;
import io.slipway.pipeline.timeseries.chunks.Upkeep;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.installations.Placement;
import io.slipway.pipeline.timeseries.serving.Response;
import io.slipway.pipeline.timeseries.settings.Settings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The schema program's work on chunks: it gives a new keyspace its format, and compacts. Thread-safe. */
final class StorageKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(StorageKeeper.class);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /** A shared log that gets 50,000 points a second is full after this time. */
    private static final Duration SHARED_PAUSE = Duration.ofSeconds(10);

    /** A restart of Cassandra is no problem of the pipeline. */
    private static final int FAILURES_TO_WARN = 5;

    private static final List<String> CHOICES = List.of("chunks", "rows", "convert", "share-log");

    /** The format level of the masters' log that release 0.3.0 cannot read. */
    static final int SHARED_LOG_LEVEL = 4;

    private final String wanted;
    private final boolean installed;
    private final Duration compactAfter;
    private final Duration keepReplaced;
    private volatile boolean onlyRows;
    private volatile @Nullable PointStore store;
    private volatile List<String> warnings = List.of();

    StorageKeeper(Settings settings, Placement placement) {
        // The programs of an earlier definition can be rolled back to a release that only knows rows.
        String byDefault = placement.name().isEmpty() || placement.ownGroup() ? "chunks" : "rows";
        wanted = settings.text("STORAGE", byDefault);
        if (!CHOICES.contains(wanted)) {
            settings.problem("STORAGE", wanted, "one of " + String.join(", ", CHOICES));
        }
        installed = !placement.name().isEmpty();
        compactAfter = Duration.ofSeconds(settings.number("COMPACT_AFTER_SECONDS", 600, 1, 86_400));
        keepReplaced = Duration.ofSeconds(settings.number("KEEP_REPLACED_SECONDS", 3600, 0, 7 * 86_400));
    }

    /** The format of a new keyspace: none that a rollback of the cluster would leave without programs. */
    StorageFormat format(IntSupplier formatLevel) {
        if (wanted.equals("rows")) {
            return StorageFormat.ROWS;
        }
        return !installed || formatLevel.getAsInt() >= SHARED_LOG_LEVEL
                ? StorageFormat.SHARED_LOG
                : StorageFormat.CHUNKS;
    }

    /** Converts the keyspace if the settings ask for it. Others may be writing to it already. Can be repeated. */
    PointStore prepare(PointStore points) {
        Conversion conversion = points.conversion();
        conversion.abandonCopies();
        if (wanted.equals("convert") || wanted.equals("share-log")) {
            conversion.copy((done, total) -> {});
            conversion.verify((done, total) -> {});
            conversion.dropRows();
            if (wanted.equals("share-log")) {
                conversion.shareLog();
            }
        }
        store = points;
        return points;
    }

    /** @throws IllegalStateException until it is prepared */
    PointStore store() {
        PointStore points = store;
        if (points == null) {
            throw new IllegalStateException("the app schema is still starting; try again when it is healthy");
        }
        return points;
    }

    boolean isPrepared() {
        return store != null;
    }

    /** Runs until the program stops. */
    void run(Program program) {
        Upkeep upkeep = store().upkeep(compactAfter, keepReplaced);
        upkeep.findMerges(store().losses());
        Duration pause = Collections.min(List.of(SHARED_PAUSE, compactAfter.dividedBy(2)));
        long pausesToRun =
                Collections.min(List.of(MAX_PAUSE, compactAfter.dividedBy(2))).dividedBy(pause);
        int failures = 0;
        for (long pauses = 0; !program.isStopping(); pauses++) {
            try {
                if (pauses % pausesToRun == 0) {
                    upkeep.run();
                    review();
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

    /** Looks whether a conversion is unfinished. */
    void review() {
        warnings = !checkRows() && store().conversion().rows().exists()
                ? List.of("the keyspace has both rows and chunks until the plan convert of this app has run to its end")
                : List.of();
    }

    /** While Cassandra does not answer, this is what it said last, or else false. */
    boolean hasOnlyRows() {
        try {
            return checkRows();
        } catch (StoreException e) {
            return onlyRows;
        }
    }

    private boolean checkRows() {
        onlyRows = store().storage().format() == StorageFormat.ROWS;
        return onlyRows;
    }

    /** For the list of problems. */
    List<String> warnings() {
        return warnings;
    }

    /** {@code GET /storage}. */
    Response report() {
        try {
            StorageFormat format = store().storage().format();
            return Response.json(
                    200,
                    Map.of(
                            "format",
                            format.label(),
                            "sharedLog",
                            format == StorageFormat.SHARED_LOG,
                            "uncompacted",
                            store().upkeep(compactAfter, keepReplaced).unsettled()));
        } catch (StoreException | IllegalStateException e) {
            return Response.error(503, String.valueOf(e.getMessage()));
        }
    }
}

package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.chunks.Conversion;
import io.slipway.pipeline.timeseries.chunks.StorageFormat;
import io.slipway.pipeline.timeseries.core.Installation;
import io.slipway.pipeline.timeseries.installations.ClusterPipelines;
import io.slipway.pipeline.timeseries.serving.ProgramStatus;
import io.slipway.runtime.time.Pause;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.discovery.operation.OnceServing;
import io.slipway.universe.discovery.operation.OperationServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The operations of the schema app's plans {@code convert} and {@code share-log}. Only definitions from 0.3.0 on have
 * the libraries for this class. Thread-safe.
 *
 * @param others the other installations that use the keyspace
 */
record ConvertPlan(StorageKeeper keeper, Supplier<List<Installation>> others, Map<String, String> environment) {
    /** The format level of the masters' log that release 0.2.0 cannot read. */
    private static final int FINALIZED_LEVEL = 3;

    /** How long a program that knows no chunks gets to show that it still writes. */
    private static final Duration WATCH_TIME = Duration.ofSeconds(60);

    /** Serves them, and the leader's questions: about a restore, and for {@code warnings}, which gives JSON. */
    AutoCloseable listen(String host, int port, ProgramStatus status, Supplier<String> warnings) {
        Map<String, NodeOperation> operations = Map.of(
                "copy-rows",
                this::copy,
                "drop-rows",
                this::drop,
                "share-log",
                (values, progress) -> shareLog(values),
                "may-restore",
                (values, progress) -> allowRestore(),
                "show-warnings",
                (values, progress) -> warnings.get());
        HealthServer server = HealthServer.start(host, port, () -> Optional.ofNullable(status.unhealthy()));
        OperationServer.serve(
                server,
                environment,
                environment.getOrDefault("MARATHON_APP_ID", ""),
                Integer.parseInt(environment.getOrDefault("SLIPWAY_INSTANCE_INDEX", "0")),
                OnceServing.all(keeper::isPrepared, operations));
        return server;
    }

    private String allowRestore() {
        if (!keeper.hasOnlyRows()) {
            throw new IllegalStateException("the keyspace may have chunks");
        }
        return "the keyspace has only rows, which do not depend on each other";
    }

    private String copy(Map<String, String> values, NodeOperation.Progress progress) throws InterruptedException {
        StorageFormat format = keeper.store().storage().format();
        if (format.hasChunks()) {
            return "the points are in chunks already";
        }
        if (format == StorageFormat.ROWS && !"true".equals(values.get("force"))) {
            requireNoEarlierRelease(FINALIZED_LEVEL, "chunks");
        }
        return "copied " + run(keeper.store().conversion()::copy, progress) + " points; queries now read chunks";
    }

    private String shareLog(Map<String, String> values) {
        StorageFormat format = keeper.store().storage().format();
        if (format == StorageFormat.SHARED_LOG) {
            return "the keyspace has a shared log already";
        }
        if (!format.hasChunks()) {
            throw new IllegalStateException("the keyspace has rows; run the plan convert first");
        }
        if (!"true".equals(values.get("force"))) {
            requireNoEarlierRelease(StorageKeeper.SHARED_LOG_LEVEL, "shared log");
        }
        keeper.store().conversion().shareLog();
        return "small writes now go to the shared log";
    }

    private void requireNoEarlierRelease(int finalized, String feature) {
        int level = new ClusterPipelines(environment).formatLevel();
        if (level < finalized) {
            throw new IllegalStateException("the cluster can still be rolled back to a release that reads no " + feature
                    + " (format level " + level + "); run 'slipway master finalize' first");
        }
        List<String> names = others.get().stream().map(Installation::name).toList();
        if (!names.isEmpty()) {
            throw new IllegalStateException("the keyspace is shared with " + String.join(", ", names)
                    + ", whose programs may know no " + feature + "; when each is updated or uninstalled,"
                    + " start the plan with -p force=true");
        }
    }

    private String drop(Map<String, String> values, NodeOperation.Progress progress) throws InterruptedException {
        Conversion conversion = keeper.store().conversion();
        boolean hadRows = conversion.rows().exists();
        if (run(conversion::verify, progress) > 0) {
            Pause.sleep(WATCH_TIME);
            long added = run(conversion::verify, progress);
            if (added > 0) {
                throw new IllegalStateException("another program still writes to the table points; its " + added
                        + " new points were copied. Update or stop it, and start the plan again");
            }
        }
        conversion.dropRows();
        keeper.review();
        return hadRows
                ? "found every row in the chunks, and dropped the old tables; Cassandra's plan"
                        + " clear-snapshots frees their space"
                : "there are no rows";
    }

    private static long run(ToLongFunction<Conversion.Progress> step, NodeOperation.Progress progress)
            throws InterruptedException {
        try {
            return step.applyAsLong((done, total) -> {
                if (Thread.interrupted()) {
                    throw new CancellationException();
                }
                progress.report(done, total, "buckets");
            });
        } catch (CancellationException e) {
            throw new InterruptedException("the plan was stopped");
        }
    }
}

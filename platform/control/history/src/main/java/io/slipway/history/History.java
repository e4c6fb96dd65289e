package io.slipway.history;

import io.slipway.endpoints.UsageFeed;
import io.slipway.history.series.Span;
import io.slipway.history.store.HistoryStore;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Started;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Trouble;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.metrics.Meter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last 24 hours of the cluster, outside the replicated log. In each round the leader measures, and the other
 * masters copy. A round that takes too long makes the next one a gap.
 */
public final class History {
    /** Its metrics. */
    public static final List<Meter> METERS = List.of(
            Meter.gauge("history.bytes", "Size of the history's files on this master."),
            Meter.timer("history.round", "Time to measure or copy one round of the history, and to store it."));

    private static final Logger LOG = LoggerFactory.getLogger(History.class);
    private static final UnitHealth.Unit UNIT =
            new UnitHealth.Unit("slipway-history", "Slipway History", "Records the last 24 hours for charts");
    private static final long MEGABYTE = 1_000_000;

    /** Followers ask when the leader has usually stored the round. */
    private static final Duration FOLLOWER_DELAY = Duration.ofSeconds(2);

    private final ComponentContext context;
    private final Sources sources;
    private final Config config;
    private final HistoryStore store;
    private final Recorder recorder;
    private final Trouble trouble = new Trouble(Duration.ofSeconds(40));
    private volatile boolean closed;

    /**
     * @param megabytes the budget of the folder; 0 switches the history off
     * @param tls whether masters can be told from other callers, by their certificates
     */
    public record Config(Path folder, int megabytes, boolean tls) {}

    private History(ComponentContext context, Config config, Sources sources, UsageFeed usage) {
        this.context = context;
        this.sources = sources;
        this.config = config;
        store = new HistoryStore(config.folder(), config.megabytes() * MEGABYTE, context.clock()::now);
        recorder = new Recorder(sources, store, usage);
    }

    /**
     * Starts the rounds.
     *
     * @param context its loop only keeps the time
     * @param usage gets the figures of each round
     */
    public static Started start(ComponentContext context, Config config, Sources sources, UsageFeed usage) {
        context.metrics().declare(METERS);
        if (config.megabytes() == 0) {
            return Started.serving(request -> CompletableFuture.completedStage(HttpResponse.message(
                    404, "The history is switched off: the masters' setting history-megabytes is 0.")));
        }
        History history = new History(context, config, sources, usage);
        context.metrics().gauge("history.bytes", history.store::bytes);
        history.planAfter(Span.round(context.clock().now()));
        return Started.serving(new HistoryApi(history.store, sources, context.clock(), config.tls()))
                .withHealth(history::health)
                .withClose(history::close);
    }

    private void planAfter(long done) {
        Instant now = context.clock().now();
        Duration wait = Duration.between(now, Span.time(Span.round(now) + 1))
                .plus(sources.leads().getAsBoolean() ? Duration.ZERO : FOLLOWER_DELAY);
        EventLoop.Timer _ = context.loop()
                .schedule(
                        wait,
                        () -> Blocking.THREADS.execute(() -> {
                            long round = Span.round(context.clock().now());
                            try {
                                if (round != done && !closed) { // the timer's clock can be ahead of the time of day
                                    run(round);
                                }
                            } finally {
                                if (!closed) {
                                    planAfter(round);
                                }
                            }
                        }));
    }

    private void run(long round) {
        long start = context.clock().nanoTime();
        String failure = "";
        try {
            try {
                if (sources.leads().getAsBoolean()) {
                    recorder.record(round);
                } else {
                    recorder.standBy();
                    new Copier(store, sources.leader(), () -> !sources.leads().getAsBoolean()).copy();
                }
            } finally {
                store.compact(); // also on a full disk, which it relieves
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("a round of the history has failed", e);
            failure = explain(e, config.folder());
        }
        trouble.attempted(failure, context.clock().nanoTime());
        context.metrics().time("history.round", Duration.ofNanos(context.clock().nanoTime() - start));
    }

    static String explain(Exception failure, Path folder) {
        Throwable cause = Failures.cause(failure);
        if (failure instanceof IOException || failure instanceof UncheckedIOException) {
            return "cannot record the history in " + folder + ": " + cause
                    + ". Charts have a gap; check the folder and its disk";
        }
        return "cannot record the history: "
                + (cause instanceof TimeoutException
                        ? "this master did not list its agents in time. Charts have a gap; check its load"
                        : cause + ". Charts have a gap");
    }

    private UnitHealth health() {
        return UNIT.unless(
                trouble.lasting(context.clock().nanoTime()),
                "uses " + (store.bytes() + MEGABYTE - 1) / MEGABYTE + " of " + config.megabytes() + " MB");
    }

    private void close() {
        closed = true;
        store.close();
    }
}

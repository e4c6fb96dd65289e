package io.slipway.pipeline.timeseries.ingest.kafka.watch;

import io.slipway.pipeline.timeseries.model.SinkReport;
import io.slipway.pipeline.timeseries.model.SinkReports;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.runtime.loop.Daemons;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports regularly how a sink is, until it is closed. */
public final class SinkReporter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SinkReporter.class);
    private static final long INTERVAL_SECONDS = 10;
    private static final long STOP_SECONDS = 5;

    private final String topic;
    private final SinkReports reports;
    private final InstantSource clock;
    private final Supplier<@Nullable String> problem;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Daemons.named("report"));

    /** @param problem returns why points cannot be stored, or null; called on another thread */
    public SinkReporter(String topic, SinkReports reports, InstantSource clock, Supplier<@Nullable String> problem) {
        this.topic = topic;
        this.reports = reports;
        this.clock = clock;
        this.problem = problem;
    }

    /** Starts to report. */
    public SinkReporter start() {
        timer.scheduleWithFixedDelay(this::report, 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
        return this;
    }

    void report() {
        try {
            reports.report(new SinkReport(topic, clock.instant(), problem.get()));
        } catch (StoreException e) {
            // The page reads from the same store, so it shows this problem itself.
            LOG.debug("cannot report: {}", e.getMessage());
        }
    }

    /** A sink that is stopped is no problem: nobody waits for it. */
    @Override
    public void close() {
        timer.shutdownNow();
        try {
            // Otherwise a report that is being written would stay.
            timer.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
            reports.remove(topic);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (StoreException e) {
            LOG.debug("cannot remove the last report: {}", e.getMessage());
        }
    }
}

package io.slipway.packages.bundle;

import io.slipway.http.HttpTransport;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link BundleCopies} on its own thread, every two seconds and never twice at a time. Thread-safe. */
public final class CopyLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CopyLoop.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final EventLoop loop;
    private final BundleCopies copies;
    private final BooleanSupplier leads;
    private final AtomicBoolean running = new AtomicBoolean();
    private final ExecutorService thread = Executors.newSingleThreadExecutor(Daemons.named("bundle-copies"));

    public CopyLoop(EventLoop loop, BundleCopies copies, BooleanSupplier leads) {
        this.loop = loop;
        this.copies = copies;
        this.leads = leads;
    }

    /** @param leader sends requests to the leading master */
    public void start(HttpTransport leader) {
        EventLoop.Timer unused = loop.every(PERIOD, () -> {
            if (running.compareAndSet(false, true)) {
                runOnce(leader);
            }
        });
    }

    /** What is wrong with the copies of this master. */
    public List<Problem> problems() {
        return copies.problems();
    }

    private void runOnce(HttpTransport leader) {
        try {
            thread.execute(() -> {
                try {
                    copies.run(leads.getAsBoolean(), leader);
                } catch (RuntimeException e) {
                    LOG.warn("the copies of bundles cannot be checked; trying again", e);
                } finally {
                    running.set(false);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("this master is stopping", e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

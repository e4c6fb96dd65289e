package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.settings.SettingsException;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The common life cycle of all programs: reports invalid settings and failures, handles SIGTERM, and retries while
 * Kafka or Cassandra is not up yet.
 */
public final class Program {
    private static final Logger LOG = LoggerFactory.getLogger(Program.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(25);

    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final String name;
    private volatile Runnable onStop = () -> {};

    private Program(String name) {
        this.name = name;
    }

    /** The work of a program. Returns when the program was stopped. */
    @FunctionalInterface
    public interface Work {
        void run(Program program) throws Exception;
    }

    /** Runs {@code work} and exits: with code 2 if the settings are invalid, 1 if the work fails. */
    public static void main(String name, Work work) {
        var program = new Program(name);
        Runtime.getRuntime().addShutdownHook(new Thread(program::shutdown, "stop"));
        int code = 0;
        try {
            work.run(program);
        } catch (SettingsException e) {
            System.err.println(name + " cannot start:");
            e.problems().forEach(problem -> System.err.println("  " + problem));
            code = 2;
        } catch (Exception e) {
            if (!program.isStopping()) {
                LOG.error("{} failed: {}", name, e.getMessage(), e);
                code = 1;
            }
        }
        program.closeAll();
        program.stopped.countDown();
        if (!program.isStopping()) {
            // Only if the shutdown hook is not running: calling exit from it would block.
            System.exit(code);
        }
    }

    /** Closes {@code resource} when the work has ended, in reverse order. Main thread only. */
    public <T extends AutoCloseable> T closeAtEnd(T resource) {
        resources.push(resource);
        return resource;
    }

    /** Calls {@code action} on SIGTERM, on another thread. */
    public void onStop(Runnable action) {
        onStop = action;
        if (isStopping()) {
            action.run();
        }
    }

    public boolean isStopping() {
        return stop.getCount() == 0;
    }

    /** Waits for SIGTERM. */
    public void awaitStop() throws InterruptedException {
        stop.await();
    }

    /** Waits for {@code time}, or until SIGTERM. An interrupt stops the program, too. */
    void pause(Duration time) {
        try {
            stop.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            stop.countDown();
            Thread.currentThread().interrupt();
        }
    }

    /** Attempts to reach a server, with pauses that SIGTERM ends. */
    Retry.Attempts attempts() {
        return Retry.doubling(Duration.ofMillis(500), Duration.ofSeconds(2))
                .pausing(this::pause)
                .start();
    }

    /**
     * Returns the result of {@code attempt}. Retries with exponential backoff while it throws {@code retryable}.
     * Returns null after SIGTERM.
     */
    public <T> @Nullable T retry(
            Supplier<T> attempt, Class<? extends RuntimeException> retryable, ProgramStatus status) {
        for (Retry.Attempts attempts = attempts(); !isStopping(); attempts.again()) {
            long number = attempts.count();
            try {
                return attempt.get();
            } catch (RuntimeException e) {
                if (!retryable.isInstance(e)) {
                    throw e;
                }
                if (number == 1 || number % 50 == 0) {
                    LOG.info("{} is waiting, attempt {}: {}", name, number, e.getMessage());
                }
                status.waiting("waiting: " + e.getMessage());
            }
        }
        return null;
    }

    private void closeAll() {
        for (AutoCloseable resource : resources) {
            try {
                resource.close();
            } catch (Exception e) {
                LOG.warn("{} failed to close {}: {}", name, resource.getClass().getSimpleName(), e.getMessage());
            }
        }
    }

    private void shutdown() {
        stop.countDown();
        if (stopped.getCount() == 0) {
            return;
        }
        LOG.info("{} is stopping", name);
        onStop.run();
        try {
            if (!stopped.await(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("{} did not finish within {} s, exiting", name, STOP_TIMEOUT.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

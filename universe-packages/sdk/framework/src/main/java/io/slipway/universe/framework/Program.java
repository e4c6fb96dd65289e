package io.slipway.universe.framework;

import io.slipway.runtime.config.ConfigException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The life of a framework's program. */
public final class Program {
    private static final Logger LOG = LoggerFactory.getLogger(Program.class);
    /** Must be shorter than the kill grace periods in the packages. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);

    private Program() {}

    /** Runs until the process is stopped. Exits with code 2 if {@code start} finds the settings invalid. */
    public static void run(Consumer<Environment> start) throws InterruptedException {
        try {
            start.accept(new Environment(System.getenv()));
        } catch (ConfigException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
        new CountDownLatch(1).await();
    }

    /**
     * Cleans up when the task of an app is stopped; a program that was started by hand keeps everything.
     *
     * @param leftover what may be left if that fails, for the log
     */
    public static void onStop(
            Environment environment, Supplier<? extends CompletableFuture<?>> cleanUp, String leftover) {
        if (!environment.text("MARATHON_APP_ID", "").isEmpty()) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(cleanUp.get(), leftover), "shutdown"));
        }
    }

    private static void cleanUp(CompletableFuture<?> done, String leftover) {
        try {
            Object unused = done.get(SHUTDOWN_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            LOG.warn("{}: {}", leftover, String.valueOf(e.getCause()));
        } catch (TimeoutException e) {
            LOG.warn("{}: no response within {} s", leftover, SHUTDOWN_TIMEOUT.toSeconds());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

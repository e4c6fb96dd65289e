package io.slipway.deploy.watch;

import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.function.Supplier;

/** Polls the cluster until something is done, with a time limit and a progress line. */
public final class Poller {
    /** The time between two requests. */
    public static final Duration INTERVAL = Duration.ofMillis(500);

    /** The time between two progress lines where they cannot be overwritten. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(3);

    private final Caller caller;

    /** @param caller provides the clock, the pauses and the display */
    public Poller(Caller caller) {
        this.caller = caller;
    }

    /**
     * What one poll found.
     *
     * @param done whether there is nothing left to wait for
     * @param text the progress line, or the result when done
     */
    public record Status(boolean done, String text) {
        /** Still in progress. */
        public static Status pending(String text) {
            return new Status(false, text);
        }

        /** Done. */
        public static Status done(String text) {
            return new Status(true, text);
        }
    }

    /**
     * Polls until the status is done.
     *
     * @param what what is waited for, for the error message
     * @param why explains after a timeout why it is not done
     * @return the text of the last status
     * @throws DeployException after a timeout or an interrupt
     */
    public String until(String what, Duration limit, Supplier<Status> poll, Supplier<String> why) {
        Retry.Attempts attempts = caller.retry(INTERVAL, limit).start();
        long reported = caller.clock().nanoTime() - REPORT_INTERVAL.toNanos();
        try (Caller.Display progress = caller.display()) {
            do {
                Status status = poll.get();
                if (status.done) {
                    return status.text;
                }
                long now = caller.clock().nanoTime();
                if (progress.overwrites() || now - reported >= REPORT_INTERVAL.toNanos()) {
                    progress.show(status.text);
                    reported = now;
                }
            } while (attempts.again());
        }
        throw new DeployException(
                DeployException.Code.STILL_RUNNING,
                Thread.currentThread().isInterrupted()
                        ? "waiting for " + what + " was interrupted"
                        : "timed out after " + limit.toSeconds() + " s waiting for " + what + ".\n" + why.get());
    }
}

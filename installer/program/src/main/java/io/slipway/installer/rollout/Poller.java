package io.slipway.installer.rollout;

import io.slipway.client.ClientException;
import io.slipway.installer.credentials.CredentialsException;
import io.slipway.installer.host.HostException;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits for conditions. */
public final class Poller {
    private static final Retry RETRY = Retry.every(Duration.ofMillis(250));

    private Poller() {}

    /**
     * Polls until nothing is missing. Failed requests are retried, because a master may be restarting.
     *
     * @param what what is waited for, for the error message
     * @param missing returns what is missing; empty when the wait is over
     * @throws RolloutException after the time limit, with what was missing last
     * @throws CredentialsException if the cluster refuses the installer's login
     */
    public static void until(Clock clock, Duration limit, String what, Supplier<Optional<String>> missing) {
        Optional<String> last = RETRY.within(clock, limit).poll(() -> poll(missing), Optional::isEmpty);
        if (last.isPresent()) {
            throw new RolloutException(
                    Thread.currentThread().isInterrupted()
                            ? "interrupted; run the command again to continue"
                            : "timed out after " + limit.toSeconds() + " s waiting for " + what + ": " + last.get()
                                    + ".");
        }
    }

    /** What is missing now; a failed request counts as that. */
    public static Optional<String> poll(Supplier<Optional<String>> missing) {
        try {
            return missing.get();
        } catch (ClientException | HostException e) {
            CredentialsException.rethrow(e);
            return Optional.of("a request failed: " + e.getMessage());
        }
    }
}

package io.slipway.installer.rollout;

import io.slipway.client.ClientException;
import io.slipway.installer.credentials.CredentialsException;
import io.slipway.installer.host.HostException;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits for conditions. */
public final class Poller {
    private static final long PAUSE_MS = 250;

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
        long end = clock.nanoTime() + limit.toNanos();
        Optional<String> last = poll(missing);
        while (last.isPresent()) {
            if (clock.nanoTime() > end) {
                throw new RolloutException(
                        "timed out after " + limit.toSeconds() + " s waiting for " + what + ": " + last.get() + ".");
            }
            pause();
            last = poll(missing);
        }
    }

    static Optional<String> poll(Supplier<Optional<String>> missing) {
        try {
            return missing.get();
        } catch (ClientException | HostException e) {
            CredentialsException.rethrow(e);
            return Optional.of("a request failed: " + e.getMessage());
        }
    }

    private static void pause() {
        try {
            Pause.sleep(Duration.ofMillis(PAUSE_MS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RolloutException("interrupted; run the command again to continue");
        }
    }
}

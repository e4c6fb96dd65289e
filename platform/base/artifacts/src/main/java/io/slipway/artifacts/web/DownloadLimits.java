package io.slipway.artifacts.web;

import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.runtime.time.Retry;
import java.time.Duration;

/**
 * Time-outs and retries of downloads.
 *
 * @param connect the time-out for connecting
 * @param stall the time-out without receiving a byte
 * @param attempts the maximum number of attempts, at least 1
 * @param backoff the pause before the second attempt; doubles with each further one
 */
public record DownloadLimits(Duration connect, Duration stall, int attempts, Duration backoff) {
    /** 15 s to connect, a minute without a byte (as in Mesos' fetcher), 5 attempts, 1 s before the second. */
    public static final DownloadLimits DEFAULT =
            new DownloadLimits(Duration.ofSeconds(15), Duration.ofMinutes(1), 5, Duration.ofSeconds(1));

    /** Validates. */
    public DownloadLimits {
        if (attempts < 1) {
            throw new IllegalArgumentException("attempts " + attempts + ", expected at least 1");
        }
    }

    /** The attempts and pauses, which a cancellation ends. */
    public Retry retry(Cancellation cancellation) {
        return Retry.doubling(backoff, Duration.ofMinutes(2)).attempts(attempts).pausing(cancellation::pause);
    }
}

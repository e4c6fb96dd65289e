package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.deploy.Caller;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.time.Retry;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * Retries requests while no master responds, so that a restart of the masters does not fail a release. Not thread-safe.
 */
public final class OutageRetry {
    private static final Duration STEP = Duration.ofSeconds(1);

    /** A retry does not fix these errors. */
    private static final List<Class<?>> FINAL = List.of(SSLException.class, UnknownHostException.class);

    private static final List<Integer> NOBODY_BEHIND = List.of(502, 503, 504);

    private final Caller caller;
    private final Duration limit;
    private final Retry.Attempts attempts;

    /** @param limit how long to retry from now on; zero for a single attempt */
    public OutageRetry(Caller caller, Duration limit) {
        this.caller = caller;
        this.limit = limit;
        this.attempts = caller.retry(STEP, limit).start();
    }

    /** Whether there is time for a retry. */
    public boolean hasTimeLeft() {
        return attempts.hasNext();
    }

    /**
     * Sends a request that can be repeated.
     *
     * @throws ClientException if it is refused, or after the time limit
     */
    public <T> T retry(Supplier<T> question) {
        boolean reported = false;
        while (true) {
            try {
                T answer = question.get();
                if (reported) {
                    caller.note("slipway: the cluster responds again");
                }
                return answer;
            } catch (ClientException e) {
                if (!isOutage(e) || !hasTimeLeft()) {
                    throw e;
                }
                if (!reported) {
                    caller.note("slipway: no master responds (" + e.getMessage() + "); retrying for up to "
                            + Format.duration(limit));
                    reported = true;
                }
                attempts.again();
            }
        }
    }

    private static boolean isOutage(ClientException failure) {
        return switch (failure.code()) {
            case TIMED_OUT -> true;
            case REFUSED -> NOBODY_BEHIND.contains(failure.status());
            case MALFORMED -> false;
            case UNREACHABLE -> !isFinal(failure);
        };
    }

    private static boolean isFinal(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            Throwable one = cause;
            if (FINAL.stream().anyMatch(kind -> kind.isInstance(one))) {
                return true;
            }
        }
        return false;
    }
}

package io.slipway.runtime.loop;

import java.util.concurrent.CompletionException;

/** The failures of futures. */
public final class Failures {
    private Failures() {}

    /** What was thrown, without the wrapper that a dependent stage adds. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}

package io.slipway.artifacts.transfer;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Cancels a running fetch. Thread-safe. Interrupting the fetching thread has the same effect. */
public final class Cancellation {
    private final CountDownLatch thrown = new CountDownLatch(1);

    /** Makes the fetch fail with {@link ArtifactException.Code#CANCELLED} soon. No effect if it has ended. */
    public void cancel() {
        thrown.countDown();
    }

    /** Whether {@link #cancel} was called. */
    public boolean cancelled() {
        return thrown.getCount() == 0;
    }

    /** @throws ArtifactException CANCELLED if the fetch was cancelled */
    public void check() {
        if (cancelled() || Thread.currentThread().isInterrupted()) {
            throw stopped();
        }
    }

    /** Waits for {@code duration}. @throws ArtifactException CANCELLED if cancelled or interrupted meanwhile */
    public void pause(Duration duration) {
        try {
            if (thrown.await(duration.toNanos(), TimeUnit.NANOSECONDS)) {
                throw stopped();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stopped();
        }
    }

    /** The exception for a cancelled fetch. */
    public static ArtifactException stopped() {
        return new ArtifactException(ArtifactException.Code.CANCELLED, "the fetch was cancelled");
    }
}

package io.slipway.access.http;

import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Deals with the replication lag of followers. They receive the leader's changes of users and tokens within a moment.
 * Before a follower rejects credentials that it does not know, it retries: {@link #ATTEMPTS} attempts in all.
 *
 * @param loop schedules the retries; may be shared
 * @param leads whether this master leads, so that its state is always up to date
 * @param awaited why no master leads; empty while one does
 * @param caughtUp whether it has read its log. It does that again after it has led, and meanwhile has the users and
 *     roles of an earlier time
 */
public record ReplicationLag(
        EventLoop loop,
        BooleanSupplier leads,
        Supplier<Optional<String>> awaited,
        Supplier<CompletableFuture<Boolean>> caughtUp) {
    static final int ATTEMPTS = 4;

    private static final Duration PAUSE = Duration.ofMillis(300);

    /** Whether the leader may have changes that this master has not received yet. */
    boolean isPossible() {
        return !leads.getAsBoolean() && awaited.get().isEmpty();
    }

    /** Retries after a pause. */
    <T> CompletableFuture<T> retry(Supplier<? extends CompletionStage<T>> attempt) {
        CompletableFuture<T> later = new CompletableFuture<>();
        EventLoop.Timer _ = loop.schedule(
                PAUSE,
                () -> attempt.get().whenComplete((answer, failure) -> {
                    if (failure == null) {
                        later.complete(answer);
                    } else {
                        later.completeExceptionally(failure);
                    }
                }));
        return later;
    }
}

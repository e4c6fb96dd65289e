package io.slipway.universe.framework;

import io.slipway.runtime.loop.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Answers of a service's event loop to other threads. */
public final class Answers {
    private Answers() {}

    /** Asks on the loop. The future fails with what the question throws or its answer fails with. */
    public static <T> CompletableFuture<T> of(EventLoop loop, Supplier<CompletableFuture<T>> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        loop.execute(() -> {
            try {
                question.get().whenComplete((value, failure) -> {
                    if (failure == null) {
                        answer.complete(value);
                    } else {
                        answer.completeExceptionally(failure);
                    }
                });
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }
}

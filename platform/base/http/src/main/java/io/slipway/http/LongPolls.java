package io.slipway.http;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Requests that wait for a change. Thread-safe. */
public final class LongPolls {
    private final Map<Long, CompletableFuture<Boolean>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong requests = new AtomicLong();

    /** Completes with the next {@link #wake}, on its thread, or after the limit. */
    public CompletableFuture<Boolean> await(Duration limit) {
        CompletableFuture<Boolean> change = new CompletableFuture<>();
        long request = requests.incrementAndGet();
        waiting.put(request, change);
        return change.completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((woken, failure) -> waiting.keySet().remove(request));
    }

    /** Ends the wait of all. */
    public void wake() {
        List.copyOf(waiting.values()).forEach(one -> one.complete(true));
    }
}

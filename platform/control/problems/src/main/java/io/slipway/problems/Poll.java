package io.slipway.problems;

import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The latest answer to a repeated question, of which one is under way at a time. Owner: the loop. */
final class Poll<T> {
    /** An answer no longer counts when the next one is so late. */
    private static final Duration OVERDUE = Duration.ofSeconds(60);

    private final EventLoop loop;
    private final Supplier<CompletableFuture<T>> question;
    private final Function<T, Duration> pause;
    private CompletableFuture<?> asking = CompletableFuture.completedFuture(null);
    private Optional<T> answer = Optional.empty();
    private long dueNanos;

    /** @param pause from an answer to the next question */
    Poll(EventLoop loop, Supplier<CompletableFuture<T>> question, Function<T, Duration> pause) {
        this.loop = loop;
        this.question = question;
        this.pause = pause;
        this.dueNanos = loop.clock().nanoTime();
    }

    /** Asks if that is due. Completes when no question is under way. */
    CompletableFuture<?> renew() {
        if (asking.isDone() && loop.clock().nanoTime() - dueNanos >= 0) {
            asking = CompletableFuture.completedFuture(question)
                    .thenCompose(Supplier::get)
                    .whenCompleteAsync(
                            (value, failure) -> {
                                answer = Optional.ofNullable(value);
                                dueNanos = loop.clock().nanoTime()
                                        + answer.map(pause)
                                                .orElse(Duration.ZERO)
                                                .toNanos();
                                if (failure != null) {
                                    LoggerFactory.getLogger(Poll.class)
                                            .debug("a source of problems cannot be checked", failure);
                                }
                            },
                            loop);
        }
        return asking;
    }

    /** Empty before the first answer, after a failure, and when the next answer is overdue. */
    Optional<T> latest() {
        return answer.filter(any -> loop.clock().nanoTime() - dueNanos < OVERDUE.toNanos());
    }
}

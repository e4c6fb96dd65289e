package io.slipway.overview.changes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The last changes at the leader, for long polls. It looks for changes when it is woken while somebody waits, and once
 * for each request. Public methods are thread-safe; all others run on the loop.
 */
public final class ChangeLog {
    /** Each look is followed by this pause, so that a busy cluster causes few answers. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final int KEPT = 64;

    private final EventLoop loop;
    private final String epoch;
    private final Supplier<CompletionStage<Changes>> source;
    private final ArrayDeque<Changes> kept = new ArrayDeque<>();
    private final List<Waiter> waiters = new ArrayList<>();
    /** Whether something may have changed since the last look. */
    private final AtomicBoolean woken = new AtomicBoolean();
    /** The number of the newest of {@link #kept}. */
    private long number;
    /** From the start of a look to the end of its pause. */
    private boolean busy;

    private record Waiter(String since, CompletableFuture<ObjectNode> answer, EventLoop.Timer timeout) {}

    /**
     * @param epoch distinguishes the positions of this process from those of others
     * @param source returns what has changed since it was last called
     */
    public ChangeLog(EventLoop loop, String epoch, Supplier<CompletionStage<Changes>> source) {
        this.loop = loop;
        this.epoch = epoch;
        this.source = source;
    }

    /** Says that something may have changed. Never blocks or fails. */
    public void wake() {
        if (!woken.getAndSet(true)) {
            EventLoop.Timer _ = loop.schedule(Duration.ZERO, this::look);
        }
    }

    /**
     * Waits for changes, and returns {@code next} and {@code changed}.
     *
     * @param since {@code next} of the last answer. With an unknown or old one everything has changed
     */
    public CompletableFuture<ObjectNode> after(String since) {
        CompletableFuture<ObjectNode> answer = new CompletableFuture<>();
        loop.execute(() -> {
            EventLoop.Timer timeout = loop.schedule(WAIT, () -> {
                answer.complete(answer(since(since)));
                waiters.removeIf(waiter -> waiter.answer().isDone());
            });
            waiters.add(new Waiter(since, answer, timeout));
            woken.set(true);
            look();
        });
        return answer;
    }

    private void look() {
        if (busy || waiters.isEmpty() || !woken.getAndSet(false)) {
            return;
        }
        busy = true;
        CompletionStage<Void> _ = CompletableFuture.completedStage(source)
                .thenCompose(Supplier::get) // it throws if the event log is overloaded
                .exceptionally(failure -> Changes.everything())
                .thenAccept(changes -> {
                    EventLoop.Timer unusedTimer = loop.schedule(Duration.ZERO, () -> publish(changes));
                });
    }

    private void publish(Changes changes) {
        if (!changes.isEmpty()) {
            number++;
            kept.addFirst(changes);
            if (kept.size() > KEPT) {
                kept.removeLast();
            }
        }
        waiters.removeIf(this::answerIfBehind);
        EventLoop.Timer _ = loop.schedule(PAUSE, () -> {
            busy = false;
            look();
        });
    }

    private boolean answerIfBehind(Waiter waiter) {
        Changes changes = since(waiter.since());
        if (changes.isEmpty()) {
            return false;
        }
        waiter.timeout().cancel();
        waiter.answer().complete(answer(changes));
        return true;
    }

    private ObjectNode answer(Changes changes) {
        return Json.object().put("next", position(number)).set("changed", changes.json());
    }

    private Changes since(String position) {
        Changes all = new Changes();
        long at = number;
        for (Changes changes : kept) {
            if (position.equals(position(at))) {
                return all;
            }
            all.addAll(changes);
            at--;
        }
        return position.equals(position(at)) ? all : Changes.everything();
    }

    private String position(long at) {
        return epoch + "-" + at;
    }
}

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
import java.util.function.Supplier;

/**
 * The last changes at the leader, for long polls. It looks for changes only while somebody asks. The public method is
 * thread-safe; all others run on the loop.
 */
public final class ChangeLog {
    private static final Duration PERIOD = Duration.ofMillis(250);
    /** A request waits for this many periods. */
    private static final int PERIODS_MAX = 80;

    private static final int KEPT = 64;

    private final EventLoop loop;
    private final String epoch;
    private final Supplier<CompletionStage<Changes>> source;
    private final ArrayDeque<Changes> kept = new ArrayDeque<>();
    private final List<Waiter> waiters = new ArrayList<>();
    /** The number of the newest of {@link #kept}. */
    private long number;

    private long periods;
    private boolean looking;

    private record Waiter(String since, long untilPeriod, CompletableFuture<ObjectNode> answer) {}

    /**
     * @param epoch distinguishes the positions of this process from those of others
     * @param source returns what has changed since it was last called
     */
    public ChangeLog(EventLoop loop, String epoch, Supplier<CompletionStage<Changes>> source) {
        this.loop = loop;
        this.epoch = epoch;
        this.source = source;
    }

    /**
     * Waits for changes, and returns {@code next} and {@code changed}.
     *
     * @param since {@code next} of the last answer. With an unknown or old one everything has changed
     */
    public CompletableFuture<ObjectNode> after(String since) {
        CompletableFuture<ObjectNode> answer = new CompletableFuture<>();
        loop.execute(() -> {
            waiters.add(new Waiter(since, periods + PERIODS_MAX, answer));
            if (!looking) {
                looking = true;
                look();
            }
        });
        return answer;
    }

    private void look() {
        periods++;
        CompletableFuture<Changes> found =
                source.get().exceptionally(failure -> Changes.everything()).toCompletableFuture();
        if (found.isDone()) {
            publish(found.join());
        } else {
            CompletableFuture<Void> unused = found.thenAccept(changes -> {
                EventLoop.Timer unusedTimer = loop.schedule(Duration.ZERO, () -> publish(changes));
            });
        }
    }

    /** Each look is followed by a pause, so that a reader gets at most one answer per period. */
    private void publish(Changes changes) {
        if (!changes.isEmpty()) {
            number++;
            kept.addFirst(changes);
            if (kept.size() > KEPT) {
                kept.removeLast();
            }
        }
        waiters.removeIf(this::answer);
        EventLoop.Timer unused = loop.schedule(PERIOD, () -> {
            looking = !waiters.isEmpty();
            if (looking) {
                look();
            }
        });
    }

    private boolean answer(Waiter waiter) {
        Changes changes = since(waiter.since());
        if (changes.isEmpty() && periods < waiter.untilPeriod()) {
            return false;
        }
        waiter.answer().complete(Json.object().put("next", position(number)).set("changed", changes.json()));
        return true;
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

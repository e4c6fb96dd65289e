package io.slipway.pipeline.batch;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** Connections by address: each is opened for its first user, and closed a while after its last. Thread-safe. */
final class Shared<A, C> {
    private record Used<C>(C connection, int users) {}

    private final Map<A, Used<C>> used = new ConcurrentHashMap<>();
    private final Function<A, C> open;
    private final Consumer<C> close;
    private final Executor later;

    /** @param later runs its work after the time for which an unused connection stays open */
    Shared(Function<A, C> open, Consumer<C> close, Executor later) {
        this.open = open;
        this.close = close;
        this.later = later;
    }

    <T> T use(A address, Function<? super C, T> work) {
        Used<C> taken = used.compute(
                address,
                (key, old) ->
                        old == null ? new Used<>(open.apply(key), 1) : new Used<>(old.connection(), old.users() + 1));
        try {
            return work.apply(taken.connection());
        } finally {
            later.execute(() -> release(address, taken.connection()));
        }
    }

    private void release(A address, C connection) {
        Used<C> left = used.computeIfPresent(
                address, (key, old) -> old.users() == 1 ? null : new Used<>(connection, old.users() - 1));
        if (left == null) {
            close.accept(connection);
        }
    }
}

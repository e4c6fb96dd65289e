package io.slipway.deploy.apply.kinds;

import io.slipway.client.ClientException;
import io.slipway.deploy.release.Releaser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Keeps the answers to requests, and their refusals, until they are dropped. Not thread-safe. */
final class Reads {
    private final Releaser releaser;
    private final List<Map<?, ?>> answers = new ArrayList<>();

    Reads(Releaser releaser) {
        this.releaser = releaser;
    }

    /** A request that waits for a master. */
    <V> Supplier<V> of(Supplier<V> request) {
        Function<Boolean, V> only = by(any -> request.get());
        return () -> only.apply(true);
    }

    /** The same for each key. */
    <K, V> Function<K, V> by(Function<K, V> request) {
        return ofService(key -> releaser.patiently(() -> request.apply(key)));
    }

    /** A request to a service, which may be down for good. */
    <K, V> Function<K, V> ofService(Function<K, V> request) {
        Map<K, Supplier<V>> known = new HashMap<>();
        answers.add(known);
        return key -> {
            Supplier<V> answer = known.get(key);
            if (answer == null) {
                answer = outcome(() -> request.apply(key));
                known.put(key, answer);
            }
            return answer.get();
        };
    }

    private static <V> Supplier<V> outcome(Supplier<V> request) {
        try {
            V value = request.get();
            return () -> value;
        } catch (ClientException e) {
            return () -> {
                throw e;
            };
        }
    }

    void drop() {
        answers.forEach(Map::clear);
    }
}

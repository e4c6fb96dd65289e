package io.slipway.allocator;

import io.slipway.resources.Resources;
import java.util.Optional;
import java.util.function.BiFunction;

/** The agents that pools keep from holders. */
final class Exclusions {
    private BiFunction<Holder, String, Optional<String>> reasons = (holder, agent) -> Optional.empty();

    void set(BiFunction<Holder, String, Optional<String>> others) {
        reasons = others;
    }

    /** Why the holder is kept from the agent; empty if it is not. */
    Optional<String> reason(Holder holder, String agent) {
        return reasons.apply(holder, agent);
    }

    /** A holder still gets an agent on which a volume of its own waits for a task, and what it has reserved. */
    Resources cut(Holder holder, String agent, Resources offered) {
        return reason(holder, agent).isEmpty()
                        || offered.entries().stream()
                                .anyMatch(one -> one.traits().volume() != null)
                ? offered
                : offered.filter(one -> one.traits().isDynamic());
    }
}

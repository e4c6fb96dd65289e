package io.slipway.scheduler.operations;

import io.slipway.endpoints.Proxies;
import java.util.List;
import java.util.function.Predicate;

/** What definitions refer to outside the scheduler's state: the reports of edge, and the paths of secrets. */
public record Surroundings(List<Proxies.EdgeReport> edges, Predicate<String> hasSecret) {
    /** For changes that define nothing new. */
    static final Surroundings UNKNOWN = new Surroundings(List.of(), path -> true);
}

package io.slipway.runtime.health;

import java.time.Instant;
import java.util.List;

/**
 * All problems of the cluster, as the leader knows them. A problem stays in the list while its source cannot be
 * checked, also through a failover. So one that is missing from a list has ended.
 *
 * @param problems critical ones first, then the newest
 * @param unchecked the sources that cannot be checked now, such as {@code jobs} or {@code agent 10.0.0.5}
 * @param at when the list was made
 */
public record ProblemList(List<Problem> problems, List<String> unchecked, Instant at) {
    /** Copies the lists. */
    public ProblemList {
        problems = List.copyOf(problems);
        unchecked = List.copyOf(unchecked);
    }
}

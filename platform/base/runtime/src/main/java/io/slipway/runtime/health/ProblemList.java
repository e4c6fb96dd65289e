package io.slipway.runtime.health;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All problems of the cluster, as the leader knows them. A problem stays in the list while its source cannot be
 * checked, also through a failover. So one that is missing from a list has ended.
 *
 * @param problems critical ones first, then the newest
 * @param unchecked the sources that cannot be checked now, such as {@code jobs} or {@code agent 10.0.0.5}
 * @param at when the list was made
 * @param causes by the id of a problem, the one that it follows from; that may be listed soon, or have just ended
 */
public record ProblemList(List<Problem> problems, List<String> unchecked, Instant at, Map<String, Problem> causes) {
    private static final int DEPTH_MAX = 5;

    /** Copies the lists. */
    public ProblemList {
        problems = List.copyOf(problems);
        unchecked = List.copyOf(unchecked);
        causes = Map.copyOf(causes);
    }

    /** The same list as the log can keep it; see {@link Problem#stored}. */
    public ProblemList stored() {
        return new ProblemList(
                problems.stream().map(Problem::stored).toList(),
                unchecked,
                at,
                causes.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, one -> one.getValue().stored())));
    }

    /** The cause of a problem, then the cause of that, and so on. */
    public List<Problem> causesOf(Problem effect) {
        return Stream.iterate(causes.get(effect.id()), Objects::nonNull, cause -> causes.get(cause.id()))
                .limit(DEPTH_MAX)
                .toList();
    }
}

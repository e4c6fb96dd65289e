package io.slipway.jobs.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks the dependencies between jobs: each must exist, and there must be no cycle. Pure. */
public final class Dependencies {
    private Dependencies() {}

    /**
     * What is wrong with the dependencies of a new or changed job; empty if nothing is.
     *
     * @param job its id
     * @param parents the jobs that it depends on
     * @param known the parents of all stored jobs, by id
     */
    public static Optional<String> problem(String job, List<String> parents, Map<String, List<String>> known) {
        for (String parent : parents) {
            if (parent.equals(job)) {
                return Optional.of("the job cannot depend on itself");
            }
            if (!known.containsKey(parent)) {
                return Optional.of("there is no job '" + parent + "'; create it first");
            }
        }
        Map<String, String> reachedFrom = new LinkedHashMap<>();
        List<String> open = new ArrayList<>();
        for (String parent : parents) {
            reachedFrom.put(parent, job);
            open.add(parent);
        }
        for (int i = 0; i < open.size(); i++) {
            String one = open.get(i);
            for (String next : known.getOrDefault(one, List.of())) {
                if (next.equals(job)) {
                    return Optional.of(
                            "the dependencies form a cycle: " + cycle(job, one, reachedFrom) + "; remove one of them");
                }
                if (reachedFrom.putIfAbsent(next, one) == null) {
                    open.add(next);
                }
            }
        }
        return Optional.empty();
    }

    private static String cycle(String job, String last, Map<String, String> reachedFrom) {
        StringBuilder path = new StringBuilder(job);
        for (String one = last; !one.equals(job); one = reachedFrom.getOrDefault(one, job)) {
            path.insert(job.length(), " -> " + one);
        }
        return path + " -> " + job;
    }

    /** Whether all parents have succeeded since the job last started. */
    public static boolean areMet(List<String> parents, Set<String> succeeded) {
        return !parents.isEmpty() && succeeded.containsAll(parents);
    }
}

package io.slipway.overview.capacity;

import io.slipway.client.Capacity.Fit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Makes the verdict about one workload. */
final class Fits {
    private static final int NAMED_MAX = 3;

    private Fits() {}

    static Fit of(
            String id,
            int instances,
            int placed,
            Map<String, Integer> hosts,
            Map<String, Integer> preempts,
            boolean borrows,
            List<String> reasons) {
        return new Fit(
                id,
                instances,
                placed,
                hosts,
                preempts,
                borrows,
                reasons,
                summary(id, instances, placed, hosts, preempts, borrows),
                placed == instances);
    }

    private static String summary(
            String id,
            int instances,
            int placed,
            Map<String, Integer> hosts,
            Map<String, Integer> preempts,
            boolean borrows) {
        if (instances == 0) {
            return id + ": no instance has to start";
        }
        String count = instances + (instances == 1 ? " instance" : " instances");
        String text = placed == instances
                ? id + " fits: " + count + " on " + named(hosts, "%s (%s)")
                : id + " does not fit: room for " + placed + " of " + count;
        return text
                + (borrows ? ", on lent resources, which can be taken back" : "")
                + (preempts.isEmpty() ? "" : ", by preempting " + named(preempts, "%2$s of %1$s"));
    }

    private static String named(Map<String, Integer> counts, String format) {
        return counts.entrySet().stream()
                        .limit(NAMED_MAX)
                        .map(one -> format.formatted(one.getKey(), one.getValue()))
                        .collect(Collectors.joining(", "))
                + (counts.size() > NAMED_MAX ? " and " + (counts.size() - NAMED_MAX) + " more" : "");
    }
}

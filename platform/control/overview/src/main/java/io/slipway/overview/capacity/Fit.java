package io.slipway.overview.capacity;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Whether the instances of one workload find room.
 *
 * @param instances how many have to start
 * @param placed how many of them can
 * @param hosts how many would start on each host
 * @param preempts how many tasks or pods of each workload would be preempted
 * @param borrows whether they run on lent resources
 * @param reasons why the others cannot start
 */
@JsonPropertyOrder({"id", "instances", "placed", "hosts", "preempts", "borrows", "reasons", "summary", "fits"})
record Fit(
        String id,
        int instances,
        int placed,
        Map<String, Integer> hosts,
        Map<String, Integer> preempts,
        boolean borrows,
        List<String> reasons) {
    private static final int NAMED_MAX = 3;

    @JsonProperty
    boolean fits() {
        return placed == instances;
    }

    /** All but the reasons in one sentence. */
    @JsonProperty
    String summary() {
        if (instances == 0) {
            return id + ": no instance has to start";
        }
        String count = instances + (instances == 1 ? " instance" : " instances");
        String text = fits()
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

    /** Reasons quote constraints and images, which are part of a definition. */
    Fit withoutReasons() {
        return new Fit(id, instances, placed, hosts, preempts, borrows, List.of());
    }
}

package io.slipway.pipeline.timeseries.retention;

import io.slipway.pipeline.timeseries.model.Installation;
import io.slipway.pipeline.timeseries.retention.RetentionRules.Rule;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The retention of an installation whose keyspace others may use. A point does not say who wrote it, so it is only
 * removed if the rules of all would remove it, and leave the same roll-ups. Immutable.
 */
public final class SharedRetention {
    private final RetentionRules own;
    private final Map<String, RetentionRules> others = new TreeMap<>();

    /** @param alsoFor installations to whose points {@code own} applies, with or without the first slash */
    public SharedRetention(RetentionRules own, List<Installation> others, List<String> alsoFor) {
        this.own = own;
        others.stream()
                .filter(other -> alsoFor.stream()
                        .noneMatch(name -> List.of(name, "/" + name).contains(other.name())))
                .forEach(other -> this.others.put(other.name(), RetentionRules.orNone(other.retention())));
    }

    /** The rule that all agree on. */
    public Optional<Rule> of(String metric) {
        List<Rule> rules = Stream.concat(Stream.of(own), others.values().stream())
                .flatMap(each -> each.of(metric).stream())
                .toList();
        boolean agreed = rules.size() > others.size()
                && rules.stream().map(Rule::intervalMs).distinct().count() == 1;
        return agreed ? rules.stream().max(Comparator.comparingLong(Rule::ageMs)) : Optional.empty();
    }

    /** For users, if one of the metrics is kept longer than the installation's own rules say. */
    public Optional<String> warning(String keyspace, List<String> metrics) {
        String names = String.join(",", others.keySet());
        return metrics.stream()
                .filter(metric ->
                        !own.of(metric).map(Rule::ageMs).equals(of(metric).map(Rule::ageMs)))
                .findFirst()
                .map(metric -> "points such as those of " + metric
                        + " are kept beyond retention.rules, because keyspace "
                        + keyspace + " is shared with " + names + "; give all the same rules, or apply these to their"
                        + " points too with the option retention.also-for=" + names);
    }
}

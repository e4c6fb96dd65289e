package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** An entry of {@code accepted-differences.yaml}, which explains the fields. */
record AcceptedDifference(List<String> from, List<String> cli, Pattern examples, List<Pattern> facts, String reason) {
    AcceptedDifference {
        assertThat(reason).as("the reason for %s", examples).isNotBlank();
    }

    /** The differences that no entry for this version accepts, and the patterns of entries that accept none. */
    static List<String> objections(
            List<AcceptedDifference> entries, String version, List<BehaviourCheck.Difference> found) {
        Set<BehaviourCheck.Difference> open = new LinkedHashSet<>(found);
        List<String> objections = new ArrayList<>();
        for (AcceptedDifference entry :
                entries.stream().filter(one -> one.from.contains(version)).toList()) {
            for (Pattern fact : entry.facts) {
                List<BehaviourCheck.Difference> accepted = found.stream()
                        .filter(one -> entry.cli.contains(one.cli())
                                && entry.examples.matcher(one.example()).find()
                                && fact.matcher(one.fact()).find())
                        .toList();
                accepted.forEach(open::remove);
                if (accepted.isEmpty()) {
                    objections.add("stale | " + entry.examples + " | " + fact);
                }
            }
        }
        open.forEach(difference -> objections.add(difference.toString()));
        return objections;
    }
}

package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** An entry of {@code accepted-differences.yaml}, which explains the fields. */
record AcceptedDifference(List<String> cli, Pattern examples, List<Pattern> facts, String changelog) {
    /** The entries of the file. It fails unless the changelog names each. */
    static List<AcceptedDifference> all() throws IOException {
        String changelog = Files.readString(Checkout.path("CHANGELOG.md"));
        List<AcceptedDifference> all =
                List.of(ExampleRules.read("accepted-differences.yaml", AcceptedDifference[].class));
        assertThat(all)
                .filteredOn(entry -> !entry.isNamedIn(changelog))
                .as("entries whose words are not in the newest section of CHANGELOG.md")
                .isEmpty();
        return all;
    }

    /** Whether the first section of this text has the entry's words. */
    boolean isNamedIn(String text) {
        return !changelog.isBlank()
                && text.split("(?m)^## ", -1)[1].replaceAll("\\s+", " ").contains(changelog);
    }

    /** The differences that no entry accepts, and the patterns of entries that accept none. */
    static List<String> objections(List<AcceptedDifference> entries, List<BehaviourCheck.Difference> found) {
        Set<BehaviourCheck.Difference> open = new LinkedHashSet<>(found);
        List<String> objections = new ArrayList<>();
        for (AcceptedDifference entry : entries) {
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

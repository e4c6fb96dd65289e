package io.slipway.placement;

import io.slipway.marathonapi.JdkRange;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The Java versions in an agent's attribute, and descriptions of version ranges. */
final class JdkVersions {
    private static final int HIGHEST = 999;

    private JdkVersions() {}

    /** The versions in the attribute; invalid numbers are ignored. */
    static Set<Integer> of(Value attribute) {
        TreeSet<Integer> versions = new TreeSet<>();
        if (attribute instanceof Value.Items items) {
            items.items().stream()
                    .filter(item -> item.matches("\\d{1,3}"))
                    .forEach(item -> versions.add(Integer.parseInt(item)));
        } else if (attribute instanceof Value.Scalar scalar) {
            versions.add((int) (scalar.milli() / 1000));
        } else if (attribute instanceof Value.Ranges ranges) {
            ranges.ranges().forEach(range -> {
                for (long version = range.begin(); version <= Math.min(range.end(), HIGHEST); version++) {
                    versions.add((int) version);
                }
            });
        }
        return versions;
    }

    static String describe(JdkRange range) {
        if (range.from() == range.to()) {
            return Integer.toString(range.from());
        }
        return range.to() == Integer.MAX_VALUE ? range.from() + " or newer" : range.from() + " to " + range.to();
    }

    /** Whether this attribute of the node has a version in the range. */
    static boolean has(Node node, String attribute, JdkRange range) {
        Value value = node.attributes().values().get(attribute);
        return value != null && of(value).stream().anyMatch(range::contains);
    }

    /** The offers of agents that have a version of the label installed; empty if all or none of them have. */
    static Optional<Bits> preferred(String label, List<OfferCapacity> offers) {
        JdkRange range;
        try {
            range = JdkRange.parse(label);
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // the matcher reports it
        }
        Bits installed = new Bits(offers.size());
        int count = 0;
        for (int offer = 0; offer < offers.size(); offer++) {
            if (has(offers.get(offer).node(), TaskInfo.JDK_ATTRIBUTE, range)) {
                installed.add(offer);
                count++;
            }
        }
        return count == 0 || count == offers.size() ? Optional.empty() : Optional.of(installed);
    }
}

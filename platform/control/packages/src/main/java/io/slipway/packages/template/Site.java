package io.slipway.packages.template;

import io.slipway.compose.cluster.ClusterFacts;
import java.util.List;
import java.util.Optional;

/**
 * The cluster for which a template is translated.
 *
 * @param facts empty if no cluster was asked
 */
public record Site(Optional<ClusterFacts> facts) {
    /** An installed cluster with edge, the container network and policies. */
    public static final Site ASSUMED = new Site(Optional.empty());

    ClusterFacts factsOf(String group) {
        return facts.orElseGet(
                () -> ClusterFacts.assumed(group, List.of(), true).asConfined());
    }
}

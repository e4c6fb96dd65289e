package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;

/**
 * Raises the features of the cluster, such as {@code metadata.version}, to the highest levels of the running release.
 * After that the nodes cannot return to an earlier release. The type of the quorum is not changed.
 */
final class FeatureUpgrade {
    private static final String QUORUM = "kraft.version";
    private static final int ATTEMPTS = 100;
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private FeatureUpgrade() {}

    /** The levels that can be raised, by name: for people, {@code metadata.version from 29 to 30}. */
    static Map<String, String> levels(FeatureMetadata features) {
        Map<String, String> all = new TreeMap<>();
        targets(features).forEach((name, level) -> all.put(name, level(features, name) + " to " + level));
        return all;
    }

    private static Map<String, Short> targets(FeatureMetadata features) {
        Map<String, Short> targets = new TreeMap<>();
        for (Map.Entry<String, SupportedVersionRange> supported :
                features.supportedFeatures().entrySet()) {
            short highest = supported.getValue().maxVersion();
            if (!supported.getKey().equals(QUORUM) && highest > level(features, supported.getKey())) {
                targets.put(supported.getKey(), highest);
            }
        }
        return targets;
    }

    private static short level(FeatureMetadata features, String name) {
        FinalizedVersionRange range = features.finalizedFeatures().get(name);
        return range == null ? 0 : range.maxVersionLevel();
    }

    /** @param checkOnly only asks the cluster whether all nodes support the new levels */
    static String run(Admin admin, boolean checkOnly) throws InterruptedException {
        FeatureMetadata features = get(admin.describeFeatures().featureMetadata());
        Map<String, FeatureUpdate> updates = targets(features).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        target -> new FeatureUpdate(target.getValue(), FeatureUpdate.UpgradeType.UPGRADE)));
        if (updates.isEmpty()) {
            return "all features have the levels of this release";
        }
        get(admin.updateFeatures(updates, new UpdateFeaturesOptions().validateOnly(checkOnly))
                .all());
        if (!checkOnly) {
            awaitLevels(admin);
        }
        return (checkOnly ? "can be raised: " : "raised: ") + text(levels(features));
    }

    /** Brokers get the new levels with the metadata. What they say counts, not that the request was accepted. */
    private static void awaitLevels(Admin admin) throws InterruptedException {
        Map<String, String> left = Retry.every(INTERVAL)
                .attempts(ATTEMPTS)
                .poll(() -> levels(get(admin.describeFeatures().featureMetadata())), Map::isEmpty);
        if (left.isEmpty()) {
            return;
        }
        throw new IllegalStateException("Kafka accepted the new levels, but has not raised " + text(left)
                + ". Repeat the step with 'plan retry'");
    }

    private static String text(Map<String, String> levels) {
        return levels.entrySet().stream()
                .map(level -> level.getKey() + " from " + level.getValue())
                .collect(Collectors.joining(", "));
    }
}

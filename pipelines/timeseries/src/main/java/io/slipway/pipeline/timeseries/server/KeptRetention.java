package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.retention.Expiry;
import io.slipway.pipeline.timeseries.retention.RetentionRules;
import io.slipway.pipeline.timeseries.retention.SharedRetention;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.InstallationTable.Accepted;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps a new installation from deleting the points that it finds in its keyspace. Only an update asks before a shorter
 * retention, so it has to begin with the rules by which they were kept.
 */
final class KeptRetention {
    private final String name;
    private final Accepted own;

    KeptRetention(Settings settings, String name) {
        this.name = name;
        own = new Accepted(settings.text("SLIPWAY_INSTALLATION", ""), settings.text("RETENTION", ""));
    }

    /**
     * Records its rules, or returns why they must not be applied.
     *
     * @param created whether this start has created the keyspace
     */
    Optional<String> accept(PointStore points, boolean created, Supplier<SharedRetention> rules, long nowMs) {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Accepted kept = points.installations().accepted(name).orElse(new Accepted("", ""));
        if (!created && !kept.id().equals(own.id())) {
            var earlier = new SharedRetention(RetentionRules.orNone(kept.retention()), List.of(), List.of());
            Optional<String> loss = new Expiry(points, rules.get()).preview(earlier, nowMs);
            if (loss.isPresent()) {
                return Optional.of("retention.rules would delete " + loss.get() + ", which an earlier installation has"
                        + " kept. Start with its rules, and shorten them afterwards if you wish:"
                        + " slipway package update timeseries --app-id " + name + " --yes --set 'retention.rules="
                        + kept.retention()
                        + "'");
            }
        }
        points.installations().accept(name, own);
        return Optional.empty();
    }
}

package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.model.Installation;
import io.slipway.pipeline.timeseries.retention.Expiry;
import io.slipway.pipeline.timeseries.retention.RetentionRules;
import io.slipway.pipeline.timeseries.retention.SharedRetention;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.installations.Registration;
import io.slipway.universe.discovery.operation.Deletions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the points that are older than their retention, and says what other rules would remove. Thread-safe. */
final class RetentionKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionKeeper.class);
    private static final Duration EXPIRY_INTERVAL = Duration.ofHours(6);
    private static final Duration REVIEW_INTERVAL = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final InstantSource clock = InstantSource.system();
    private final RetentionRules rules;
    private final List<String> alsoFor;
    private final KeptRetention kept;
    private final Registration registration;
    private volatile List<String> heldBack = List.of();
    private volatile List<String> late = List.of();
    private volatile @Nullable String error;

    /** @param name the id of the installation */
    RetentionKeeper(Settings settings, String name, Registration registration) {
        this.registration = registration;
        rules = RetentionRules.from(settings);
        alsoFor = settings.list("RETENTION_ALSO_FOR");
        kept = new KeptRetention(settings, name);
    }

    /** See {@link KeptRetention#accept}. */
    Optional<String> accept(Keyspace keyspace, PointStore points, boolean created) {
        return kept.accept(points, created, () -> review(keyspace, points), clock.millis());
    }

    /** Applies the rules for as long as this instance {@code keeps} the keyspace. */
    void run(Program program, Keyspace keyspace, PointStore points, BooleanSupplier keeps) {
        long reviewMs = 0;
        long dueMs = 0;
        for (; !rules.rules().isEmpty() && keeps.getAsBoolean(); program.pause(PAUSE)) {
            long nowMs = clock.millis();
            if (nowMs < reviewMs) {
                continue;
            }
            reviewMs = nowMs + REVIEW_INTERVAL.toMillis();
            try {
                SharedRetention shared = review(keyspace, points);
                if (nowMs >= dueMs) {
                    late = List.of();
                    long rollUps = new Expiry(points, shared, this::warnOfLatePoints).run(nowMs);
                    LOG.info("points beyond their retention were removed, {} roll-ups were written", rollUps);
                    dueMs = nowMs + EXPIRY_INTERVAL.toMillis();
                }
                error = null;
            } catch (RuntimeException e) {
                LOG.warn("the retention could not be applied, it will be repeated: {}", e.toString());
                error = e.getMessage();
            }
        }
    }

    private void warnOfLatePoints(String problem) {
        LOG.warn("{}", problem);
        late = List.of(problem);
    }

    /** Finds the other users of the keyspace, and warns if they hold points back. */
    private SharedRetention review(Keyspace keyspace, PointStore points) {
        var shared = new SharedRetention(rules, registration.others(keyspace.address(), points), alsoFor);
        List<String> found = shared.warning(keyspace.address().keyspace(), points.metricNames()).stream()
                .toList();
        if (!found.equals(heldBack)) {
            found.forEach(LOG::warn);
        }
        heldBack = found;
        return shared;
    }

    List<String> warnings() {
        return Stream.concat(heldBack.stream(), late.stream()).toList();
    }

    @Nullable
    String error() {
        return error;
    }

    /** What other options would delete. */
    String deletions(Keyspace keyspace, PointStore points, Map<String, String> options) {
        List<Installation> others = registration.others(keyspace.address(), points);
        var wanted = new SharedRetention(
                RetentionRules.orNone(options.getOrDefault("retention.rules", "")),
                others,
                List.of(options.getOrDefault("retention.also-for", "").strip().split(" *, *")));
        Optional<String> removed =
                new Expiry(points, wanted).preview(new SharedRetention(rules, others, alsoFor), clock.millis());
        return Deletions.report(removed.stream().toList(), List.of());
    }
}

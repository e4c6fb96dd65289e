package io.slipway.pipeline.timeseries.storage.installations;

import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the brokers of a program's Kafka. Thread-safe.
 *
 * @param servers those in the settings; empty if they name none
 * @param app the app that runs them; empty if the settings name none
 */
public record Brokers(String servers, String app, ClusterPipelines cluster) {
    /** Reads {@code KAFKA_BOOTSTRAP_SERVERS} and {@code KAFKA_APP}. */
    public static Brokers from(Settings settings, Map<String, String> environment) {
        String name = "KAFKA_BOOTSTRAP_SERVERS";
        String servers = settings.text(name, "").isEmpty()
                ? ""
                : settings.addresses(name).stream()
                        .map(one -> one.getHostString() + ":" + one.getPort())
                        .collect(Collectors.joining(","));
        return new Brokers(servers, settings.text("KAFKA_APP", ""), new ClusterPipelines(environment));
    }

    /** Whether the settings name a Kafka. */
    public boolean areNamed() {
        return !servers.isEmpty() || !app.isEmpty();
    }

    /**
     * Their present addresses, separated by commas; empty if there is no Kafka. Only an app with the usual name may be
     * missing, because a user has chosen any other.
     *
     * @throws RuntimeException if the cluster does not answer, or no broker runs
     */
    public Optional<String> find() {
        if (!servers.isEmpty() || app.isEmpty()) {
            return Optional.of(servers).filter(given -> !given.isEmpty());
        }
        return ("/" + app).endsWith("/kafka") && !cluster.exists(app)
                ? Optional.empty()
                : Optional.of(cluster.brokers(app));
    }

    /** Whether it is certain that none is at these addresses any more. */
    public boolean haveLeft(String addresses) {
        try {
            return Collections.disjoint(List.of(find().orElse("").split(",")), List.of(addresses.split(",")));
        } catch (StoreException | IllegalStateException e) {
            return false;
        }
    }

    /** Why {@link #find} has found none, and what to do. */
    public String whyAbsent() {
        return app.isEmpty()
                ? "it reads no Kafka; the option kafka.app names one"
                : "there is no app " + app + "; 'slipway package install kafka' installs it";
    }
}

package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.WebServer;
import io.slipway.pipeline.timeseries.ingest.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.ingest.kafka.TopicReader;
import io.slipway.pipeline.timeseries.model.Installation;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.Cassandra;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.installations.ClusterPipelines;
import io.slipway.pipeline.timeseries.storage.installations.Placement;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.discovery.operation.Deletions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Deletes the keyspace and the topics of an installation that is uninstalled with its data. The package manager
 * restarts the pipeline for that, and removes it when its plan {@code deploy} is complete. It can be repeated.
 */
final class Wipe {
    private final Placement placement;
    private final TopicAddress address;
    private final String kafka;
    private final String group;
    private final ClusterPipelines cluster = new ClusterPipelines(System.getenv());
    private volatile boolean done;

    Wipe(Settings settings, Placement placement) {
        this.placement = placement;
        address = TopicAddress.from(settings, "");
        kafka = settings.text("KAFKA_APP", "");
        group = settings.text("KAFKA_GROUP", "");
    }

    /** What would be deleted and what stays. Throws if that cannot be found out, or the keyspace is shared. */
    String report(Keyspace keyspace, PointStore points) {
        requireAlone(keyspace);
        String name = keyspace.address().keyspace();
        List<String> deletes = new ArrayList<>(
                List.of("all points of " + points.listedMetrics().size() + " metrics in the keyspace " + name));
        List<String> keeps = new ArrayList<>();
        keyspace.foreignTables()
                .forEach(table -> keeps.add("the table " + name + "." + table + ", which is not its own"));
        if (kafka.isEmpty()) {
            keeps.add("any topic that it has read, because the option kafka.app is empty");
        }
        withTopics(keyspace, (topics, readers) -> {
            if (readers.isEmpty()) {
                deletes.addAll(topics.sizes());
            } else {
                topics.sizes().forEach(size -> keeps.add(size + ", for " + String.join(", ", readers)));
            }
        });
        return Deletions.report(deletes, keeps);
    }

    /** Takes the place of the pipeline. */
    void run(Program program, WebServer.Address at, ProgramStatus status) throws InterruptedException {
        program.closeAtEnd(HealthServer.start(
                at.host(),
                at.port(),
                Optional::empty,
                Map.of(
                        "/ready",
                        body -> "{}",
                        "/v1/plans/deploy",
                        body -> "{\"status\":\"" + (done ? "COMPLETE" : "IN_PROGRESS") + "\"}")));
        Cassandra cassandra = program.closeAtEnd(new Cassandra());
        done = program.retry(() -> delete(cassandra), RuntimeException.class, status) != null;
        program.awaitStop();
    }

    private boolean delete(Cassandra cassandra) {
        if (cluster.isChanging()) {
            throw StoreException.retry("other tasks of " + placement.name() + " still run");
        }
        Keyspace keyspace = cassandra.keyspace(placement.choose(cassandra));
        requireAlone(keyspace);
        // The topics go first, because only the keyspace tells the pipeline's consumer group.
        if (keyspace.installations().isMigrated()) {
            withTopics(keyspace, (topics, readers) -> {
                if (readers.isEmpty()) {
                    topics.delete();
                }
            });
        }
        keyspace.drop();
        return true;
    }

    /** A point does not say who wrote it. */
    private void requireAlone(Keyspace keyspace) {
        List<String> others = keyspace.installations().all().stream()
                .map(Installation::name)
                .filter(name -> !name.equals(placement.name()))
                .toList();
        if (!others.isEmpty()) {
            throw new IllegalStateException("the keyspace " + keyspace.address().keyspace() + " also has the points of "
                    + String.join(", ", others) + ", so only DROP KEYSPACE in Cassandra's shell deletes it");
        }
    }

    /** The action also gets the other pipelines and consumer groups that read the topics. */
    private void withTopics(Keyspace keyspace, BiConsumer<TopicReader, List<String>> action) {
        if (!kafka.isEmpty() && cluster.exists(kafka)) {
            try (var topics = new TopicReader(address.at(cluster.brokers(kafka)))) {
                List<String> readers = new ArrayList<>(cluster.sharing(kafka, address.topic()));
                topics.otherReaders(group.isEmpty() ? placement.group(keyspace) : group)
                        .forEach(other -> readers.add("the consumer group " + other));
                action.accept(topics, readers);
            }
        }
    }
}

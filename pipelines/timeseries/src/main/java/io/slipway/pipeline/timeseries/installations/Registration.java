package io.slipway.pipeline.timeseries.installations;

import io.slipway.pipeline.timeseries.cassandra.Cassandra;
import io.slipway.pipeline.timeseries.cassandra.InstallationTable;
import io.slipway.pipeline.timeseries.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.cassandra.PointStore;
import io.slipway.pipeline.timeseries.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.core.Installation;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.sinks.SinkReport;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Chooses the keyspace of an installation, and records there who uses it. For the schema program. Throws
 * {@link StoreException}s. Thread-safe.
 */
public final class Registration {
    /** Stands for an installation that was removed before its name was recorded. */
    private static final Installation EARLIER = new Installation("earlier", Set.of(), "");

    /** Before the topic of a sink whose installation is not known. */
    private static final String TOPIC = "topic:";

    private final Placement placement;
    private final Installation self;
    private final ClusterPipelines cluster;

    /**
     * @param topics the installation's topic, if its definition tells the schema program
     * @param retention its rules
     */
    public Registration(Placement placement, Set<String> topics, String retention, Map<String, String> environment) {
        this.placement = placement;
        self = new Installation(placement.name(), topics, retention);
        cluster = new ClusterPipelines(environment);
    }

    /**
     * The recorded keyspace, else a new one. Before 0.3.0 all installations shared one, and their only trace after
     * an uninstall is in Kafka: one that takes over such a topic also takes over the points.
     *
     * @param topicWasRead whether a sink has ever read the installation's topic; only asked if that matters
     */
    public StoreAddress choose(Cassandra cassandra, BooleanSupplier topicWasRead) {
        if (!placement.ownKeyspace()) {
            return placement.given();
        }
        Keyspace own = cassandra.keyspace(placement.own());
        InstallationTable common = own.installations(placement.given().keyspace());
        return placement.recorded(own).orElseGet(() -> {
            boolean returns = common.isMigrated()
                    && !common.isSeparate()
                    && !isTopicOfAnother(common)
                    && topicWasRead.getAsBoolean();
            return returns ? placement.given() : placement.own();
        });
    }

    private boolean isTopicOfAnother(InstallationTable common) {
        return Stream.concat(
                        common.all().stream(), cluster.list().stream().map(ClusterPipelines.Pipeline::installation))
                .anyMatch(one -> !one.name().equals(self.name()) && !Collections.disjoint(one.topics(), self.topics()));
    }

    /** Records this installation, and those that cannot do so. With the keyspace's lease, before its migrations. */
    public void record(StoreAddress store, InstallationTable table) {
        table.create();
        if (placement.ownGroup() && !table.isMigrated()) {
            table.markSeparate();
        }
        if (placement.ownKeyspace() && store.equals(placement.given()) && !table.contains(self.name())) {
            table.add(EARLIER); // the topic does not prove that the points are its own
        }
        recordInstalled(store, table);
        if (!self.name().isEmpty()) {
            table.add(self);
        }
    }

    private void recordInstalled(StoreAddress store, InstallationTable table) {
        cluster.list().stream()
                .filter(pipeline -> pipeline.keyspace().equals(Optional.of(store.keyspace())))
                .forEach(pipeline -> table.add(pipeline.installation()));
    }

    /** All other installations that may have points in the keyspace, also removed ones. */
    public List<Installation> others(StoreAddress address, PointStore store) {
        InstallationTable table = store.installations();
        recordInstalled(address, table);
        Set<String> known = new HashSet<>(Set.of(self.name()));
        table.all().forEach(one -> one.topics().forEach(topic -> known.add(TOPIC + topic)));
        // The cluster hides the pipelines of other teams. A program outside a package does not know its own topics.
        if (!self.name().isEmpty()) {
            for (SinkReport report : store.sinkReports().latest()) {
                if (!known.contains(TOPIC + report.topic())) {
                    table.add(new Installation(TOPIC + report.topic(), Set.of(), ""));
                }
            }
        }
        return table.all().stream().filter(one -> !known.contains(one.name())).toList();
    }
}

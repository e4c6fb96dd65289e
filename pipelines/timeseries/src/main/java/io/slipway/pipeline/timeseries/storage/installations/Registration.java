package io.slipway.pipeline.timeseries.storage.installations;

import io.slipway.pipeline.timeseries.model.Installation;
import io.slipway.pipeline.timeseries.model.SinkReport;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.storage.cassandra.InstallationTable;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records in a keyspace who uses it. Throws {@link StoreException}s. Thread-safe.
 */
public final class Registration {
    /** Before the topic of a sink whose installation is not known. */
    private static final String TOPIC = "topic:";

    private final Placement placement;
    private final Installation self;
    private final ClusterPipelines cluster;

    /**
     * @param topics the installation's topic, if the settings name it
     * @param retention its rules
     */
    public Registration(Placement placement, Set<String> topics, String retention, Map<String, String> environment) {
        this.placement = placement;
        self = new Installation(placement.name(), topics, retention);
        cluster = new ClusterPipelines(environment);
    }

    /**
     * Records this installation, and others that have not started yet. With the keyspace's lease, before its
     * migrations.
     */
    public void record(StoreAddress store, InstallationTable table) {
        table.create();
        if (placement.ownGroup() && !table.isMigrated()) {
            table.markSeparate();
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

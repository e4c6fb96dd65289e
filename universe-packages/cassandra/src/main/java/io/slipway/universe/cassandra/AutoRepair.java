package io.slipway.universe.cassandra;

import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Whether the nodes of a cluster repair their data by themselves. This is decided when the cluster is created and never
 * changes: it adds columns to Cassandra's schema, so all nodes must have it or none. A cluster of an earlier version of
 * this package does not have it.
 */
final class AutoRepair {
    /** The JVM's property that switches it on. */
    static final String PROPERTY = "cassandra.autorepair.enable";

    /** The file beside the data with the decision; missing if an earlier version created the cluster. */
    static final String NAME = "slipway-auto-repair";

    private AutoRepair() {}

    /** Whether the Cassandra in this JVM has it. */
    static boolean isOn() {
        return Boolean.getBoolean(PROPERTY);
    }

    /**
     * Decides for a node that is about to start.
     *
     * @param cluster whether its cluster has it; empty if this node creates the cluster
     * @param option what the service's options say
     * @throws ConfigException if the options say no and the cluster has it: the node could not read the schema
     */
    static boolean decide(Optional<Boolean> cluster, boolean option) {
        if (cluster.orElse(false) && !option) {
            throw new ConfigException(List.of("CASSANDRA_AUTO_REPAIR is not 'true', but this cluster was created with"
                    + " automatic repair, and a node without it cannot read the schema: set it to 'true'"));
        }
        return cluster.orElse(option);
    }

    /** What the data of a node says that has joined before. */
    static boolean ofData(Path data) throws IOException {
        return saved(data).orElse(false);
    }

    static Optional<Boolean> saved(Path data) throws IOException {
        Path file = data.resolve(NAME);
        return Files.exists(file)
                ? Optional.of(Boolean.parseBoolean(Files.readString(file).strip()))
                : Optional.empty();
    }

    static void save(Path data, boolean on) throws IOException {
        WholeFile.replace(data.resolve(NAME), on + "\n");
    }
}

package io.slipway.universe.cassandra;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The rack of a node: from the settings, or else its host, so that replicas are on different hosts. A node with data
 * must not change its rack, so the first value is saved beside the data.
 */
final class Rack {
    /** The file with the rack. */
    static final String NAME = "slipway-rack";

    private Rack() {}

    static String of(NodeSettings node, Path data) throws IOException {
        Path file = data.resolve(NAME);
        if (Files.exists(file)) {
            return Files.readString(file).strip();
        }
        String rack = node.rack().isEmpty() ? node.host().replaceAll("[^A-Za-z0-9_-]", "_") : node.rack();
        WholeFile.replace(file, rack + "\n");
        return rack;
    }
}

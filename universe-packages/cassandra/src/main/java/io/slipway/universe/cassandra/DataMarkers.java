package io.slipway.universe.cassandra;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Marker files beside the data: whether the node has joined or left its cluster. */
final class DataMarkers {
    /**
     * The node has joined its cluster, the data is complete. Contains the node's host id; empty if written by an
     * earlier version.
     */
    static final String JOINED = "slipway-joined";

    /** The node was decommissioned: the other nodes have its data, this copy is obsolete. */
    static final String LEFT = "slipway-left";

    private static final String SET_ASIDE = "set-aside";

    private DataMarkers() {}

    static void joined(Path data, String hostId) throws IOException {
        WholeFile.replace(data.resolve(JOINED), hostId);
    }

    static void left(Path data) throws IOException {
        WholeFile.replace(data.resolve(LEFT), "");
    }

    static boolean hasLeft(Path data) {
        return Files.exists(data.resolve(LEFT));
    }

    /** The node's host id: an empty text if an earlier version did not save it, empty if the node has not joined. */
    static Optional<String> hostId(Path data) throws IOException {
        Path mark = data.resolve(JOINED);
        return Files.exists(mark) ? Optional.of(Files.readString(mark).strip()) : Optional.empty();
    }

    /** Deletes the data, and last the marker that allows it. */
    static void clear(Path data) throws IOException {
        Path mark = data.resolve(LEFT);
        for (Path file : entries(data)) {
            if (!file.equals(mark)) {
                FileTree.delete(file);
            }
        }
        Files.deleteIfExists(mark);
    }

    /**
     * Moves everything into a subfolder, replacing what was set aside before, and returns that folder. An interrupted
     * move continues at the next call, because the marker is deleted last.
     */
    static Path setAside(Path data) throws IOException {
        Path aside = Files.createDirectories(data.resolve(SET_ASIDE));
        for (Path file : entries(data)) {
            if (!file.equals(aside) && !file.endsWith(JOINED)) {
                Path target = aside.resolve(file.getFileName());
                FileTree.delete(target);
                Files.move(file, target);
            }
        }
        Files.deleteIfExists(data.resolve(JOINED));
        return aside;
    }

    /** Everything but the rack, which belongs to the location. */
    private static List<Path> entries(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.filter(file -> !file.endsWith(Rack.NAME)).toList();
        }
    }
}

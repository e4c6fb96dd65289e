package io.slipway.universe.cassandra.cluster;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says that this node has seen rows lose a copy, or gain an empty one, which only a repair fills.
 *
 * @param file beside the data; it lists the keyspaces, or is empty for all
 */
public record RepairMark(Path file) {
    /** @param data the persistent data folder */
    public static RepairMark in(Path data) {
        return new RepairMark(data.resolve("slipway-repair-due"));
    }

    /** Whether it was set since the last repair. */
    public boolean isDue() {
        return Files.exists(file);
    }

    /** Sets it for all keyspaces, or removes it. */
    public void set(boolean due) {
        write(due, List.of());
    }

    /** Sets it if the agent has restored the volume, because the backups of several nodes are of different moments. */
    public void noteRestore(boolean single) throws IOException {
        Path restored = file.resolveSibling("slipway-restored");
        if (Files.exists(restored) && !single) {
            set(true);
        }
        Files.deleteIfExists(restored);
    }

    /** Sets it for these keyspaces too. */
    void add(List<String> keyspaces) {
        if (!keyspaces.isEmpty() && !(isDue() && listed().isEmpty())) {
            write(
                    true,
                    Stream.concat(listed().stream(), keyspaces.stream())
                            .distinct()
                            .toList());
        }
    }

    /** @param keyspaces none for all */
    void repaired(List<String> keyspaces) {
        List<String> left =
                listed().stream().filter(one -> !keyspaces.contains(one)).toList();
        if (keyspaces.isEmpty() || !listed().isEmpty()) {
            write(!keyspaces.isEmpty() && !left.isEmpty(), left);
        }
    }

    /** The keyspaces that have gained a replica since their last repair. */
    List<String> listed() {
        try {
            return isDue() ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e, e);
        }
    }

    private void write(boolean due, List<String> keyspaces) {
        try {
            if (due) {
                WholeFile.replace(file, String.join("\n", keyspaces));
            } else {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot change " + file + ": " + e, e);
        }
    }
}

package io.slipway.universe.cassandra.cluster;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Says that this node has seen rows lose a copy, which only a repair brings back.
 *
 * @param file beside the data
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

    /** Sets or removes it. */
    public void set(boolean due) {
        try {
            if (due) {
                WholeFile.replace(file, "");
            } else {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot change " + file + ": " + e, e);
        }
    }
}

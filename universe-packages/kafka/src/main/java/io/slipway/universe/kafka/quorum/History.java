package io.slipway.universe.kafka.quorum;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Tells the data of a node from that before a restore, which has the same cluster id. Each restore of node 0 begins a
 * history with a higher number; it is 0 without one. Another node then sets its data aside, and joins as a new one.
 *
 * @param data the folder of the node's volume
 */
record History(Path data) {
    private Path file() {
        return data.resolve("slipway-history");
    }

    long number() {
        try {
            return Files.exists(file())
                    ? Long.parseLong(Files.readString(file()).strip())
                    : 0;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file().toAbsolutePath() + ": " + e.getMessage(), e);
        }
    }

    /** Makes the present data that of this history. */
    void set(long number) {
        try {
            Files.createDirectories(data);
            WholeFile.replace(file(), Long.toString(number));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file().toAbsolutePath() + ": " + e.getMessage(), e);
        }
    }

    /** Joins this history without data, if it is a later one. Kafka must not run. Nothing is deleted. */
    void follow(long number, PrintStream progress) {
        if (number <= number()) {
            return;
        }
        Path aside = data.resolve("replaced").resolve(Long.toString(number));
        try {
            for (String name : List.of("logs", FixedVoters.NAME, QuorumFile.NAME)) {
                if (Files.exists(data.resolve(name))) {
                    WholeFile.rename(
                            data.resolve(name), Files.createDirectories(aside).resolve(name));
                    progress.println("node 0 was restored from a backup, so " + name + " has moved to " + aside);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot move the data to " + aside + ": " + e.getMessage(), e);
        }
        set(number);
    }
}

package io.slipway.node.master;

import io.slipway.json.JsonCodec;
import io.slipway.node.process.Home;
import io.slipway.node.process.NodeException;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What {@code slipway restore} leaves in a home for the first start of its master. It is not in the log, which
 * stays as the backup has it.
 *
 * @param at when the backup was restored
 * @param agents the host names of all agents that run; empty if only the backup tells
 * @param patienceSeconds how long after the last agent has registered the others are given up
 * @param afterEpoch the highest epoch that the operator knows of
 */
public record PendingRestore(
        Instant at, List<String> agents, long patienceSeconds, boolean runMissedJobs, Optional<Long> afterEpoch) {
    static final String FILE = "restoring.json";

    /** Writes it into the home. */
    public void save(Home home) throws IOException {
        WholeFile.replace(home.resolve(FILE), JsonCodec.PLAIN.bytes(this));
    }

    static Optional<PendingRestore> of(Home home) {
        Path file = home.resolve(FILE);
        try {
            return Files.exists(file)
                    ? Optional.of(JsonCodec.PLAIN.read(Files.readAllBytes(file), PendingRestore.class))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new NodeException("cannot read " + file + ": " + e.getMessage() + "; restore the backup again", e);
        }
    }
}

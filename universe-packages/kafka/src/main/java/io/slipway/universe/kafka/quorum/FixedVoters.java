package io.slipway.universe.kafka.quorum;

import io.slipway.runtime.files.WholeFile;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.DiscoveryException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the voters of a static quorum and saves them beside the data. All nodes must configure the same voters, so a
 * node waits until each voter has its ports. An instance keeps its ports, so the saved voters are usually still
 * correct. Their number never changes.
 */
final class FixedVoters {
    static final String NAME = "slipway-voters";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration TIMEOUT_WITH_SAVED = Duration.ofSeconds(60);

    private final Path file;
    private final PrintStream progress;

    /** @param data the folder of the node's volume */
    FixedVoters(Path data, PrintStream progress) {
        this.file = data.resolve(NAME);
        this.progress = progress;
    }

    /**
     * Waits for them.
     *
     * @param node with the number of voters of this quorum
     * @throws DiscoveryException if they are not found in time and none are saved
     */
    List<Voter> find(QuorumNode node, Supplier<Discovery> discovery) throws IOException {
        if (node.controllers() == 1 && node.id() == 0) {
            return List.of(node.voter());
        }
        List<Voter> saved = saved();
        List<Voter> found;
        try {
            found = discovery
                    .get()
                    .await(
                            node.appId(),
                            "the controller ports of " + node.controllers() + " nodes",
                            saved.isEmpty() ? TIMEOUT : TIMEOUT_WITH_SAVED,
                            (app, waited) -> complete(node, app));
        } catch (DiscoveryException e) {
            if (saved.isEmpty()) {
                throw e;
            }
            progress.println(e.getMessage() + "; using the voters of the last start: " + saved);
            return saved;
        }
        if (!saved.isEmpty() && !saved.equals(found)) {
            progress.println("the voters have changed from " + saved + " to " + found + "; restart the nodes that"
                    + " were started before this one");
        }
        Files.createDirectories(file.toAbsolutePath().getParent());
        WholeFile.replace(
                file, String.join("\n", found.stream().map(Voter::toString).toList()) + "\n");
        return found;
    }

    /** The voters that the app has now; empty while one of them has no ports. */
    static Optional<List<Voter>> complete(QuorumNode node, AppState app) {
        Map<Integer, Voter> found = QuorumPeers.controllers(node, app);
        return found.size() == node.controllers() ? Optional.of(List.copyOf(found.values())) : Optional.empty();
    }

    /**
     * How many voters the data of this node belongs to. A single one saves no list.
     *
     * @param otherwise if the list cannot be read
     */
    int count(int otherwise) {
        int saved = saved().size();
        return saved > 0 ? saved : Files.exists(file) ? otherwise : 1;
    }

    /** The voters of the last start; empty if there are none. */
    List<Voter> saved() {
        if (Files.notExists(file)) {
            return List.of();
        }
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> !line.isBlank())
                    .map(Voter::parse)
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            progress.println("ignoring " + file + ", which cannot be read: " + e.getMessage());
            return List.of();
        }
    }
}

package io.slipway.node.agent;

import io.slipway.http.HttpTransport;
import io.slipway.http.LearningTransport;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configured masters of an agent, and those that they have named. A file has a line for each of the two lists; it
 * counts only as long as the setting is the same. Thread-safe.
 */
final class KnownMasters {
    private static final Logger LOG = LoggerFactory.getLogger(KnownMasters.class);

    private final List<URI> configured;
    private final Path file;
    private volatile List<URI> learnt = List.of();

    KnownMasters(List<URI> configured, Path file) {
        this.configured = configured;
        this.file = file;
        try {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            if (lines.size() == 2 && lines.get(0).equals(LearningTransport.text(configured))) {
                learnt = LearningTransport.parse(lines.get(1));
            }
        } catch (IOException e) {
            LOG.warn("cannot read {}: {}; using the configured masters", file, e.toString());
        }
    }

    List<URI> all() {
        return Stream.concat(configured.stream(), learnt.stream()).distinct().toList();
    }

    /** @param changed gets {@link #all} */
    HttpTransport learningFrom(URI master, HttpTransport transport, Consumer<List<URI>> changed) {
        return new LearningTransport(transport, master, () -> learnt, named -> learn(named, changed));
    }

    private synchronized void learn(List<URI> named, Consumer<List<URI>> changed) {
        learnt = named;
        changed.accept(all());
        LOG.info("the masters are {}", all());
        try {
            WholeFile.replacePrivate(
                    file, LearningTransport.text(configured) + "\n" + LearningTransport.text(named) + "\n");
        } catch (IOException e) {
            LOG.warn("cannot save the masters in {}: {}", file, e.toString());
        }
    }
}

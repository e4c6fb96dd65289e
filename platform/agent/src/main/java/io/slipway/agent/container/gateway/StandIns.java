package io.slipway.agent.container.gateway;

import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.text.Cidr;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The gateway's address for each one of the cluster that a container has looked up, and for the name server of each
 * group's domain. They are kept in a file, because containers outlive this process and may never look a name up again.
 * Thread-safe; blocks.
 */
final class StandIns {
    private final Cidr range;
    private final Path file;
    private final List<String> originals = new ArrayList<>();

    StandIns(Cidr range, Path file) throws IOException {
        this.range = range;
        this.file = file;
        if (Files.exists(file)) {
            Files.readAllLines(file).stream().limit(capacity()).forEach(originals::add);
        }
    }

    private int capacity() {
        return (int) range.size() - 2;
    }

    /** @param inUse the cluster's addresses that serve; when all stand-ins are taken, another one loses its own */
    synchronized String assign(String original, Supplier<Set<String>> inUse) {
        if (!originals.contains(original)) {
            if (originals.size() < capacity()) {
                originals.add(original);
            } else {
                Set<String> used = inUse.get();
                originals.set(
                        IntStream.range(0, capacity())
                                .filter(index -> !used.contains(originals.get(index)))
                                .findFirst()
                                .orElseThrow(
                                        () -> new IllegalStateException("all addresses of " + range + " are in use")),
                        original);
            }
            WholeFile.writeText(file, String.join("\n", originals));
        }
        return of(original).orElseThrow();
    }

    /** The stand-ins by their originals. */
    synchronized Map<String, String> all() {
        Map<String, String> all = new HashMap<>();
        originals.forEach(original -> all.put(original, range.address(all.size() + 1)));
        return all;
    }

    synchronized Optional<String> of(String original) {
        int index = originals.indexOf(original);
        return index < 0 ? Optional.empty() : Optional.of(range.address(index + 1));
    }

    synchronized Optional<String> original(String standIn) {
        return IntStream.range(0, originals.size())
                .filter(index -> range.address(index + 1).equals(standIn))
                .mapToObj(originals::get)
                .findFirst();
    }
}

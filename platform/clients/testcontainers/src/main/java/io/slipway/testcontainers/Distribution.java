package io.slipway.testcontainers;

import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** An unpacked release on the test's machine. */
record Distribution(Path folder) {
    /** These only fit the system that they were made for. */
    private static final Set<String> NATIVE = Set.of("jre", "cds");

    Distribution {
        if (!Files.isRegularFile(folder.resolve("bin/slipway"))) {
            throw new IllegalArgumentException(folder.toAbsolutePath() + " has no bin/slipway."
                    + " Name the folder of an unpacked release, or distribution/target/slipway of a checkout."
                    + " './slipway build' creates that.");
        }
    }

    List<Path> portableParts() {
        try (Stream<Path> parts = Files.list(folder)) {
            return parts.filter(part -> !NATIVE.contains(part.getFileName().toString()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a client command without input, and returns its output. */
    String run(URI cluster, List<String> words) {
        List<String> command =
                new ArrayList<>(List.of("sh", folder.resolve("bin/slipway").toString()));
        command.addAll(words);
        try {
            Subprocess.Result result = Subprocess.of(command)
                    .environment(variables -> {
                        variables.remove("SLIPWAY_TOKEN"); // a build has one for a real cluster
                        variables.put("SLIPWAY_URL", cluster.toString());
                        variables.put("JAVA_HOME", System.getProperty("java.home"));
                    })
                    .run();
            if (!result.ok()) {
                throw new IllegalStateException("'slipway %s' ended with exit code %d:%n%s%s"
                        .formatted(String.join(" ", words), result.exitCode(), result.output(), result.errors()));
            }
            return result.output();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + command, e);
        }
    }
}

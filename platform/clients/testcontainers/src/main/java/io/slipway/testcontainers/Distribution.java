package io.slipway.testcontainers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> variables = builder.environment();
        variables.remove("SLIPWAY_TOKEN"); // a build has one for a real cluster
        variables.put("SLIPWAY_URL", cluster.toString());
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        try {
            Path out = Files.createTempFile("slipway", ".out");
            Path err = Files.createTempFile("slipway", ".err");
            try {
                int exitCode = await(builder.redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start());
                if (exitCode != 0) {
                    throw new IllegalStateException("'slipway %s' ended with exit code %d:%n%s%s"
                            .formatted(String.join(" ", words), exitCode, text(out), text(err)));
                }
                return text(out);
            } finally {
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + command, e);
        }
    }

    private static int await(Process process) throws IOException {
        try {
            process.getOutputStream().close();
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for slipway", e);
        } finally {
            process.destroy();
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}

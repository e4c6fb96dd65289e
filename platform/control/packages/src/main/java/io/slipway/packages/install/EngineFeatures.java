package io.slipway.packages.install;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The features {@code engine-without-PROGRAM}: the cluster is this machine, which runs images but lacks a program. */
final class EngineFeatures {
    private static final String PREFIX = "engine-without-";

    private EngineFeatures() {}

    /** Adds those of the wanted features that the cluster has. */
    static CompletableFuture<ObjectNode> addTo(
            ObjectNode features, List<String> wanted, CompletableFuture<Upstream> cluster) {
        List<String> lacking = wanted.stream()
                .filter(feature -> feature.startsWith(PREFIX) && !isInstalled(feature.substring(PREFIX.length())))
                .toList();
        if (lacking.isEmpty() || !features.path("loopback").asBoolean()) {
            return CompletableFuture.completedFuture(features);
        }
        return cluster.thenCompose(leader -> leader.get(new Caller(""), "/mesos/slaves"))
                .thenApply(agents -> {
                    boolean engine = agents.findValuesAsText("container-engine").contains("docker");
                    lacking.forEach(feature -> features.put(feature, engine));
                    return features;
                });
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}

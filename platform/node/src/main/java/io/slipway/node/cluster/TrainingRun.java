package io.slipway.node.cluster;

import io.slipway.http.AuthorizedTransport;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.node.process.Logging;
import io.slipway.node.settings.UpSettings;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The training runs for the class-data archives (CDS) of the launcher. Each uses one kind of process once, so that the
 * JVM records which classes it loads. {@code server} runs a cluster in a temporary folder. {@code client} runs commands
 * against a cluster in another process, as commands usually do.
 */
public final class TrainingRun {
    /** The option with which the launcher starts a training run. */
    public static final String OPTION = "--class-data-trial";

    /**
     * Whether this process belongs to a training run. That may start just before the user's own cluster, and must leave
     * it what the first cluster on a machine gets.
     */
    static final boolean ACTIVE = System.getenv("SLIPWAY_TRIAL") != null;

    /** An app that does nothing. */
    static final String APP = "{\"id\":\"/trial\",\"cmd\":\"sleep 600\",\"cpus\":0.01,\"mem\":16,\"healthChecks\":[]}";

    private TrainingRun() {}

    /**
     * Does one run.
     *
     * @param kind {@code server} or {@code client}
     * @param command runs a command of {@code slipway} and returns its exit code
     * @return the exit code
     */
    public static int run(String kind, ToIntFunction<String[]> command) {
        Path home = temporaryFolder();
        try {
            return kind.equals("client") ? new ClientTrainingRun(home, command).run() : server(home, command);
        } finally {
            delete(home);
        }
    }

    private static int server(Path home, ToIntFunction<String[]> command) {
        Logging.toFile(home);
        UpSettings settings =
                UpSettings.of(home, "127.0.0.1", 0, 1, Optional.of("cpus:1;mem:512;disk:512"), List.of(), true);
        try (LocalCluster cluster = LocalCluster.start(settings, Clock.system(), reason -> {})) {
            use(cluster, home, command);
        }
        return 0;
    }

    private static void use(LocalCluster cluster, Path home, ToIntFunction<String[]> command) {
        HttpTransport frontDoor = new AuthorizedTransport(
                new NetworkTransport(URI.create(cluster.url())),
                "token=" + cluster.ownerToken().orElseThrow());
        frontDoor.send(HttpRequest.json("POST", "/v2/apps", APP)).join();
        for (String path : List.of("/v2/apps/trial", "/v2/groups", "/v2/queue", "/mesos/state", "/mesos/slaves", "/")) {
            frontDoor.send(HttpRequest.get(path)).join();
        }
        // These commands have the class path of the servers, and use their archive.
        String folder = home.resolve("export").toString();
        for (List<String> words : List.of(
                List.of("export", folder), List.of("validate", folder), List.of("apply", folder, "--dry-run"))) {
            var _ = command.applyAsInt(Stream.concat(words.stream(), Stream.of("--url", cluster.url()))
                    .toArray(String[]::new));
        }
        frontDoor.send(HttpRequest.json("DELETE", "/v2/apps/trial", "")).join();
    }

    private static Path temporaryFolder() {
        try {
            return Files.createTempDirectory("slipway-trial");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path folder) {
        try {
            FileTree.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.slipway.universe.jenkins;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A cluster for benchmarks, started from the checkout with {@code slipway up} on a free port, and commands for it. */
final class BenchmarkCluster implements AutoCloseable {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final String LAUNCHER =
            Path.of(System.getenv("SLIPWAY_ROOT")).resolve("slipway").toString();
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long POLL_INTERVAL_NANOS = 20_000_000;

    private final Path folder;
    private final Process up;
    private final String url;
    private final HttpTransport frontDoor;

    private BenchmarkCluster(Path folder, Process up, String url) {
        this.folder = folder;
        this.up = up;
        this.url = url;
        this.frontDoor = new NetworkTransport(URI.create(url));
    }

    /** @param resources the resources of its only agent */
    static BenchmarkCluster start(String resources) throws Exception {
        Path folder = Files.createTempDirectory("slipway-benchmark");
        Path output = folder.resolve("up.out");
        Path stateFile = folder.resolve("home/up.json");
        Process up = new ProcessBuilder(
                        LAUNCHER,
                        "up",
                        "--port",
                        "0",
                        "--home",
                        folder.resolve("home").toString(),
                        "--stop-tasks",
                        "--no-login",
                        "--resources",
                        resources)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        String url = await("a cluster", () -> {
            if (!up.isAlive()) {
                throw new IllegalStateException("slipway up ended: " + Files.readString(output));
            }
            return Files.exists(stateFile)
                    ? JSON.readTree(stateFile.toFile()).path("url").asText(null)
                    : null;
        });
        return new BenchmarkCluster(folder, up, url);
    }

    Path folder() {
        return folder;
    }

    /** Runs a command of the launcher and returns what it printed. */
    String run(String input, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(LAUNCHER));
        command.addAll(List.of(arguments));
        Path errors = folder.resolve("command.err");
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
        builder.environment().put("SLIPWAY_URL", url);
        Process process = builder.start();
        try (var out = process.getOutputStream()) {
            out.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(String.join(" ", arguments) + ": " + printed + Files.readString(errors));
        }
        return printed.strip();
    }

    JsonNode get(String path) throws Exception {
        return JSON.readTree(frontDoor.send(HttpRequest.get(path)).join().body());
    }

    void send(String method, String path, String body) {
        HttpResponse.Full answer =
                frontDoor.send(HttpRequest.json(method, path, body)).join();
        if (answer.status() >= 300) {
            throw new IllegalStateException(method + " " + path + ": " + answer.status() + " " + answer.text());
        }
    }

    /** Polls until the result is not null. */
    static <T> T await(String subject, Callable<T> question) throws Exception {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < TIMEOUT.toNanos()) {
            T answer = question.call();
            if (answer != null) {
                return answer;
            }
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
        throw new IllegalStateException("no " + subject + " after " + TIMEOUT.toSeconds() + " s");
    }

    /** Stops the cluster with its tasks and deletes its files. */
    @Override
    public void close() throws IOException {
        up.destroy();
        try {
            if (!up.waitFor(1, TimeUnit.MINUTES)) {
                up.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}

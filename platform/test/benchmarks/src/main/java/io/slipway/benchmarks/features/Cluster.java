package io.slipway.benchmarks.features;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.benchmarks.UpProcess;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.json.Json;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A {@code slipway up} with logins, as its owner uses it. All of its files are in one folder. */
final class Cluster implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    final UpProcess up;
    final String authorization;
    final HttpTransport transport;

    private final Path launcher;
    private final Path folder;

    Cluster(Path launcher, Path folder) throws IOException {
        this.launcher = launcher;
        this.folder = folder;
        Path home = folder.resolve("home");
        // The agent offers more than the machine has, because the tasks only sleep.
        String resources = "cpus:64;mem:65536;disk:65536";
        up = UpProcess.start(
                home, command("up", "--port=0", "--stop-tasks", "--home=" + home, "--resources=" + resources));
        try (Stream<Path> tokens = Files.list(folder.resolve("config/up"))) {
            authorization = "token="
                    + Files.readString(tokens.findFirst().orElseThrow()).strip();
        }
        transport =
                new AuthorizedTransport(new NetworkTransport(URI.create(up.url()), TIMEOUT, TIMEOUT), authorization);
    }

    private ProcessBuilder command(String... arguments) {
        ProcessBuilder command = new ProcessBuilder(launcher.toString());
        command.command().addAll(List.of(arguments));
        command.environment().put("SLIPWAY_CONFIG", folder.resolve("config").toString());
        return command;
    }

    /**
     * Runs a command in the folder {@code work}, and returns the size of its output.
     *
     * @throws IOException if the command fails
     */
    long run(String line, Path output) throws IOException, InterruptedException {
        ProcessBuilder command = command(line.split(" "))
                .directory(folder.resolve("work").toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().put("SLIPWAY_URL", up.url());
        Process process = command.start();
        process.getOutputStream().close();
        if (process.waitFor() != 0) {
            throw new IOException("exit code " + process.exitValue() + ": " + Files.readString(output));
        }
        return Files.size(output);
    }

    /** @throws IOException if the status is not 2xx */
    byte[] send(String method, String path, String body) throws IOException {
        HttpResponse.Full response = transport
                .send(body.isEmpty() ? HttpRequest.get(path).withMethod(method) : HttpRequest.json(method, path, body))
                .join();
        if (response.status() / 100 != 2) {
            throw new IOException(response.status() + " for " + method + " " + path + ": " + response.text());
        }
        return response.body();
    }

    JsonNode get(String path) throws IOException {
        return Json.parse(send("GET", path, ""));
    }

    /** Waits until the list at a path is empty. */
    void awaitEmpty(String path) throws IOException, InterruptedException {
        await(path + " is empty", () -> get(path).isEmpty());
    }

    void await(String what, Retry.Action<Boolean, IOException> condition) throws IOException, InterruptedException {
        if (!Retry.every(Duration.ofMillis(200)).within(Clock.system(), TIMEOUT).await(condition)) {
            throw new IOException("timed out until " + what);
        }
    }

    @Override
    public void close() {
        up.close();
    }
}

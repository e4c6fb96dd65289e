package io.slipway.universe.registry;

import at.favre.lib.crypto.bcrypt.BCrypt;
import io.slipway.client.json.Json;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.process.Subprocess;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The Distribution registry as a child process. It listens on loopback, which other tasks reach too, so it has a
 * password that only this process knows. Thread-safe.
 */
final class Distribution {
    private static final String USER = "gate";

    /** The least: the password is random, and is checked for each request. */
    private static final int BCRYPT_COST = 4;

    private final String program;
    private final Path folder;
    private final URI address;
    private final String authorization;
    private final HttpTransport api;

    /** Writes its files into {@code folder}. */
    Distribution(String program, Path folder, Store store) throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        String password = Ids.secure().hex(24);
        this.program = program;
        this.folder = folder;
        this.address = URI.create("http://127.0.0.1:" + port);
        this.authorization =
                "Basic " + Base64.getEncoder().encodeToString((USER + ":" + password).getBytes(StandardCharsets.UTF_8));
        this.api = new AuthorizedTransport(new NetworkTransport(address), authorization);
        Path users = folder.resolve("distribution.users");
        WholeFile.replacePrivate(
                users, USER + ":" + BCrypt.withDefaults().hashToString(BCRYPT_COST, password.toCharArray()) + "\n");
        WholeFile.replacePrivate(folder.resolve("distribution.yml"), """
            version: 0.1
            log: {level: error, accesslog: {disabled: true}}
            storage: {filesystem: {rootdirectory: %s}, delete: {enabled: true}}
            auth: {htpasswd: {realm: gate, path: %s}}
            http: {addr: "127.0.0.1:%d", relativeurls: true, secret: %s}
            """.formatted(
                        Json.of(store.root().toString()),
                        Json.of(users.toString()),
                        port,
                        Json.of(Ids.secure().hex(24))));
    }

    /** Starts the server, and waits until it answers. */
    Process serve() throws IOException, InterruptedException {
        Process server;
        try {
            server = command("serve").inheritIO().start();
        } catch (IOException e) {
            throw new ConfigException(List.of("node.program: cannot run '" + program + "' (" + e.getMessage()
                    + "); install it on the agent, as by 'apt-get install docker-registry'"));
        }
        if (!Retry.every(Duration.ofMillis(100))
                .within(Clock.system(), Duration.ofMinutes(1))
                .await(() -> !server.isAlive() || answers())) {
            server.destroy();
            throw new IOException(program + " has not answered at " + address + " within a minute");
        }
        return server;
    }

    boolean answers() {
        return api.send(HttpRequest.get("/v2/"))
                .handle((answer, failure) -> failure == null && answer.status() == 200)
                .join();
    }

    private ProcessBuilder command(String verb) {
        ProcessBuilder command = new ProcessBuilder(
                program, verb, folder.resolve("distribution.yml").toString());
        // It would read variables as settings, and has no use for the task's token.
        command.environment().keySet().retainAll(Set.of("PATH"));
        command.environment().put("OTEL_TRACES_EXPORTER", "none");
        return command;
    }

    URI address() {
        return address;
    }

    /** Replaces the caller's login. */
    Headers authorized(Headers headers) {
        return headers.without("authorization"::equals).with("Authorization", authorization);
    }

    /** Deletes a manifest with its tags. Blocks. */
    void delete(String repository, String digest) throws IOException {
        HttpResponse.Full answer =
                send("DELETE", "/v2/" + repository + "/manifests/" + digest).join();
        if (answer.status() != 202 && answer.status() != 404) {
            throw new IOException(
                    "cannot delete " + repository + "@" + digest + ": " + answer.status() + " " + answer.text());
        }
    }

    CompletableFuture<HttpResponse.Full> send(String method, String path) {
        return api.send(HttpRequest.of(method, path, Headers.NONE, new byte[0]));
    }

    /** Deletes the layers that no manifest names. Blocks; call it only while {@link Pushes} are held. */
    void collectGarbage(Duration limit) throws IOException, InterruptedException {
        Path log = folder.resolve("garbage-collect.log");
        Subprocess collector = new Subprocess(command("garbage-collect").redirectOutput(log.toFile()));
        String failure;
        try {
            int exitCode = collector.mergeErrors().timeout(limit).run().exitCode();
            if (exitCode == 0) {
                return;
            }
            failure = "exited with " + exitCode;
        } catch (Subprocess.TimedOutException e) {
            failure = "took more than " + limit.toMinutes() + " min";
        }
        throw new IOException(
                program + " garbage-collect " + failure + "; see " + log.getFileName() + " in the sandbox");
    }
}

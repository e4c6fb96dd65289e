package io.slipway.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A {@code slipway up} or a master of the checkout that {@code SLIPWAY_ROOT} names, on a free port. Closing it
 * also ends the tasks of {@code up}.
 */
public final class UpProcess implements AutoCloseable {
    /** The checkout's launcher. */
    static final String LAUNCHER =
            Path.of(System.getenv("SLIPWAY_ROOT")).resolve("slipway").toString();

    private static final long STOP_SECONDS = 60;

    private final Process process;
    private final String url;

    private UpProcess(Process process, String url) {
        this.process = process;
        this.url = url;
    }

    /**
     * Starts it and waits until it is ready.
     *
     * @throws IllegalStateException if it ends instead; with its output
     */
    static UpProcess start(Path home, String... options) throws IOException {
        ProcessBuilder up =
                new ProcessBuilder(LAUNCHER, "up", "--port", "0", "--home", home.toString(), "--stop-tasks");
        up.command().addAll(List.of(options));
        if (!up.command().contains("--auth")) {
            up.command().add("--no-login"); // as the peers run
        }
        return start(home, up);
    }

    /** Starts a command that serves from {@code home}, and waits until it is ready. */
    public static UpProcess start(Path home, ProcessBuilder command) throws IOException {
        Path output = home.resolveSibling(home.getFileName() + ".out");
        Process process = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        Path note = home.resolve("up.json");
        while (true) {
            if (!process.isAlive()) {
                throw new IllegalStateException("up ended: " + Files.readString(output));
            }
            if (Files.exists(note)) {
                JsonNode json = Json.parse(Files.readAllBytes(note));
                if (json.path("pid").asLong() == process.pid()) {
                    return new UpProcess(process, json.path("url").asText());
                }
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Starts a master that leaves the machine's port 53 and its firewall alone, and waits until it is ready. */
    public static UpProcess master(Path home, String joinToken) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                LAUNCHER, "master", "--port", "0", "--home", home.toString(), "--dns-port", "0", "--vips", "off");
        command.environment().put("SLIPWAY_JOIN_TOKEN", joinToken);
        return start(home, command);
    }

    /** Its front door. */
    public String url() {
        return url;
    }

    /** Returns the id of the process. */
    public long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
        throw new IllegalStateException("up did not stop within " + STOP_SECONDS + " s");
    }
}

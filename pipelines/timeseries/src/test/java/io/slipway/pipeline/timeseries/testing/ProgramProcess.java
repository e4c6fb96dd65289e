package io.slipway.pipeline.timeseries.testing;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A program of the pipeline as a process. */
public final class ProgramProcess implements AutoCloseable {
    private final ChildProcess process;
    private final HttpJson http;

    private ProgramProcess(ChildProcess process, HttpJson http) {
        this.process = process;
        this.http = http;
    }

    /**
     * Starts it.
     *
     * @param name the name of the main class
     */
    public static ProgramProcess start(Path folder, String name, Map<String, String> settings) {
        int port = Ports.free();
        var environment = new HashMap<>(settings);
        environment.put("PORT0", Integer.toString(port));
        ChildProcess process = ChildProcess.java(
                folder,
                folder.resolve(name + "-" + port + ".log"),
                environment,
                List.of(
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        ChildProcess.ownClassPath(),
                        "io.slipway.pipeline.timeseries." + name));
        return new ProgramProcess(process, new HttpJson("http://127.0.0.1:" + port));
    }

    public ChildProcess process() {
        return process;
    }

    public HttpJson http() {
        return http;
    }

    public JsonNode status() {
        return http.get("/status");
    }

    /** Waits until it is healthy. */
    public ProgramProcess awaitHealthy() {
        await(
                "healthy",
                Duration.ofMinutes(2),
                () -> http.get("/health").path("healthy").asBoolean());
        return this;
    }

    /** Waits until it serves its API, and has its topic. */
    public ProgramProcess awaitReady() {
        await(
                "ready",
                Duration.ofMinutes(3),
                () -> http.get("/ready").path("ready").asBoolean());
        return this;
    }

    /** Waits for a condition. On a timeout, reports the program's output. */
    public void await(String what, Duration time, java.util.concurrent.Callable<Boolean> condition) {
        try {
            Await.despiteErrors(what, time, () -> {
                if (!process.isAlive()) {
                    throw new IllegalStateException("the program has exited");
                }
                return condition.call();
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "; its output:\n" + process.output(), e);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}

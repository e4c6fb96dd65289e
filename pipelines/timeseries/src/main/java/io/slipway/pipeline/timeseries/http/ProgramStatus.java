package io.slipway.pipeline.timeseries.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The status of a program: starting, running, done or failed. It is healthy from its first success on, also during
 * outages of other services, because a restart would not help. Thread-safe.
 */
public final class ProgramStatus {
    /** The version that all programs report. */
    public static final String VERSION = readVersion();

    private final String program;
    private final InstantSource clock;
    private final Instant started;
    private volatile String state = "starting";
    private volatile @Nullable String waitingFor = "starting";
    private volatile @Nullable String lastError;
    private volatile boolean ready;

    public ProgramStatus(String program, InstantSource clock) {
        this.program = program;
        this.clock = clock;
        started = clock.instant();
    }

    /** The name of the program. */
    public String program() {
        return program;
    }

    /** Reports that it cannot work yet, with the reason. */
    public void waiting(String reason) {
        waitingFor = reason;
        lastError = reason;
    }

    /** Reports that it works. */
    public void running() {
        state = "running";
        waitingFor = null;
        lastError = null;
    }

    /** Reports that it can take the place of another instance. */
    public void ready() {
        ready = true;
    }

    boolean isReady() {
        return ready;
    }

    /** Reports that all its work is done. */
    public void done() {
        state = "done";
        waitingFor = null;
        lastError = null;
    }

    /** Reports a permanent failure. */
    public void failed(String reason) {
        state = "failed";
        waitingFor = reason;
        lastError = reason;
    }

    /** Reports an error that is being retried; null if it has been resolved. */
    public void setError(@Nullable String error) {
        lastError = error;
    }

    /** The error that is being retried, or null. */
    public @Nullable String error() {
        return lastError;
    }

    /** Why it is unhealthy, or null if it is healthy. */
    public @Nullable String unhealthy() {
        return waitingFor;
    }

    /** The fields that all programs have. */
    Map<String, @Nullable Object> fields() {
        var fields = new LinkedHashMap<String, @Nullable Object>();
        fields.put("program", program);
        fields.put("version", VERSION);
        fields.put("state", state);
        fields.put("upSeconds", Duration.between(started, clock.instant()).toSeconds());
        fields.put("lastError", lastError);
        return fields;
    }

    private static String readVersion() {
        try (InputStream in = ProgramStatus.class.getResourceAsStream("version.txt")) {
            return new String(Objects.requireNonNull(in, "version.txt").readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

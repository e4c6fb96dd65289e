package io.slipway.pipeline.timeseries.testing;

import io.slipway.testing.Await;
import io.slipway.testing.JavaOptions;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A process of a test, with its output in a file. It is stopped with the test. */
public final class ChildProcess implements AutoCloseable {
    /**
     * With this system property each JVM starts in a session of its own, as it does on an agent. Linux then shares the
     * processors among programs instead of threads, of which Cassandra has hundreds and a sink one.
     */
    public static final String OWN_SESSIONS = "slipway.sessions";

    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private final Process process;
    private final Path log;

    private ChildProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    /** Starts {@code java} with arguments in a folder. */
    public static ChildProcess java(Path folder, Path log, Map<String, String> environment, List<String> arguments) {
        return java(Path.of(System.getProperty("java.home")), folder, log, environment, arguments);
    }

    /** The same with the Java in {@code home}. */
    public static ChildProcess java(
            Path home, Path folder, Path log, Map<String, String> environment, List<String> arguments) {
        var command = new ArrayList<String>();
        if (Boolean.getBoolean(OWN_SESSIONS) && Files.isExecutable(SETSID)) {
            command.add(SETSID.toString());
        }
        command.add(home.resolve("bin/java").toString());
        command.addAll(JavaOptions.words());
        command.addAll(arguments);
        return start(folder, log, environment, command);
    }

    /** Starts a program in a folder. */
    public static ChildProcess start(Path folder, Path log, Map<String, String> environment, List<String> command) {
        var builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("KAFKA_") || name.startsWith("CASSANDRA_"));
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        builder.environment().remove("HOST");
        builder.environment().putAll(environment);
        try {
            return new ChildProcess(builder.start(), log);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + command, e);
        }
    }

    /** Its complete output. */
    public String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Waits until its output contains {@code text}. */
    public void awaitOutput(String text, Duration time) {
        Await.despiteErrors(text + " in " + log, time, () -> {
            if (!process.isAlive()) {
                throw new IllegalStateException(
                        "the process exited with code " + process.exitValue() + ": " + output());
            }
            return output().contains(text);
        });
    }

    /** Kills it like {@code kill -9}. */
    public void kill() {
        process.destroyForcibly();
        exitCode(Duration.ofSeconds(30));
    }

    /** Sends SIGTERM and returns the exit code. */
    public int terminate(Duration time) {
        process.destroy();
        return exitCode(time);
    }

    /** Waits for its exit code. */
    public int exitCode(Duration time) {
        try {
            if (!process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError("still running after " + time.toSeconds() + " s: " + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /** The class path of the tests themselves. */
    public static String ownClassPath() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                .replace("\n", File.pathSeparator);
    }
}

package io.slipway.universe.sparkmanager.benchmark;

import io.slipway.testing.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.spark.launcher.JavaModuleOptions;

/** Starts programs with their output in a folder, and ends them in reverse order. */
final class Processes implements AutoCloseable {
    private static final long LIMIT_SECONDS = 180;

    private final Path folder;
    private final Deque<Process> started = new ArrayDeque<>();

    Processes(Path folder) {
        this.folder = folder;
    }

    /** The command for a main class on this program's class path. */
    static List<String> java(String heap, Map<String, String> properties, String... classAndArguments) {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(List.of(JavaModuleOptions.defaultModuleOptionArray()));
        command.add(heap);
        properties.forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(Arrays.asList(classAndArguments));
        return command;
    }

    /** Starts a program that runs until the end. */
    Process start(String name, Map<String, String> environment, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(output(name))
                .redirectError(folder.resolve(name + ".err").toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        started.push(process);
        return process;
    }

    private File output(String name) {
        return folder.resolve(name + ".out").toFile();
    }

    /** Runs a program and returns its output. */
    String run(String name, Map<String, String> environment, List<String> command)
            throws IOException, InterruptedException {
        Process process = start(name, environment, command);
        if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new IllegalStateException(name + " has failed:\n" + errors(name));
        }
        return Files.readString(output(name).toPath());
    }

    private String errors(String name) throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve(name + ".err"));
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
    }

    /** Waits until {@code condition} is true while the program runs. */
    void await(String name, Process process, BooleanSupplier condition) throws IOException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        while (!condition.getAsBoolean()) {
            if (!process.isAlive() || System.nanoTime() > end) {
                throw new IllegalStateException(name + " did not start:\n" + errors(name));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    /** Whether the program has written this text to standard error. */
    boolean wrote(String name, String text) {
        try {
            return Files.readString(folder.resolve(name + ".err")).contains(text);
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        while (!started.isEmpty()) {
            Process process = started.pop();
            process.destroy();
            try {
                if (!process.waitFor(Await.seconds(), TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

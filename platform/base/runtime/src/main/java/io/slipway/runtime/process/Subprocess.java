package io.slipway.runtime.process;

import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.text.Format;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program and waits for it. Its input ends at once unless one is given, and its outputs are read while it runs,
 * so no full pipe blocks it. A timeout or an interrupt ends the program and its descendants.
 */
public final class Subprocess {
    /** A child that the program leaves behind may keep the pipes open, so their end is awaited only this long. */
    private static final long DRAIN_SECONDS = 5;

    private final ProcessBuilder builder;
    private InputStream input = InputStream.nullInputStream();
    private Duration timeout = Duration.ofMillis(Long.MAX_VALUE);
    private int outputLimit = Integer.MAX_VALUE;

    /** This is what a program has left when it ends. Its outputs are read as UTF-8. */
    public record Result(int exitCode, String output, String errors) {
        /** Returns whether the exit code is 0. */
        public boolean ok() {
            return exitCode == 0;
        }
    }

    /** The program has not ended in time, and was stopped. */
    public static final class TimedOutException extends IOException {
        private static final long serialVersionUID = 1;

        private TimedOutException(String message) {
            super(message);
        }
    }

    /** Reads the standard output of a program while that runs. */
    @FunctionalInterface
    public interface OutputReader {
        void read(InputStream output) throws IOException;
    }

    /** Takes a builder from a caller that also starts daemons with it. */
    public Subprocess(ProcessBuilder builder) {
        this.builder = builder;
    }

    public static Subprocess of(String... command) {
        return of(List.of(command));
    }

    public static Subprocess of(List<String> command) {
        return new Subprocess(new ProcessBuilder(command));
    }

    public Subprocess directory(Path folder) {
        builder.directory(folder.toFile());
        return this;
    }

    /** Changes the variables, which begin as those of this process. */
    public Subprocess environment(Consumer<Map<String, String>> change) {
        change.accept(builder.environment());
        return this;
    }

    public Subprocess input(String text) {
        return input(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    public Subprocess input(InputStream bytes) {
        input = bytes;
        return this;
    }

    /** Gives the program the standard input of this process, such as its terminal. */
    public Subprocess inheritInput() {
        builder.redirectInput(ProcessBuilder.Redirect.INHERIT);
        return this;
    }

    /** Lets the program write to the standard output and error of this process. */
    public Subprocess inheritOutput() {
        builder.redirectOutput(ProcessBuilder.Redirect.INHERIT).redirectError(ProcessBuilder.Redirect.INHERIT);
        return this;
    }

    /** Makes the standard error a part of the output. */
    public Subprocess mergeErrors() {
        builder.redirectErrorStream(true);
        return this;
    }

    public Subprocess timeout(Duration limit) {
        timeout = limit;
        return this;
    }

    /** Keeps only the first bytes of each output. */
    public Subprocess outputLimit(int bytes) {
        outputLimit = bytes;
        return this;
    }

    /**
     * Runs the program to its end.
     *
     * @throws TimedOutException if it takes too long
     * @throws InterruptedIOException if the thread is interrupted, which it then stays
     * @throws IOException if it cannot be started
     */
    public Result run() throws IOException {
        return execute(null);
    }

    /** Runs it like {@link #run()}, but this thread reads the output. The timeout begins when the reader returns. */
    public Result run(OutputReader reader) throws IOException {
        return execute(reader);
    }

    private Result execute(@Nullable OutputReader reader) throws IOException {
        String name = builder.command().get(0);
        Process process = builder.start();
        try {
            Blocking.THREADS.execute(() -> feed(process));
            var output = new ByteArrayOutputStream();
            var errors = new ByteArrayOutputStream();
            var drained = new CountDownLatch(reader == null ? 2 : 1);
            Blocking.THREADS.execute(() -> collect(process.getErrorStream(), errors, drained));
            if (reader == null) {
                Blocking.THREADS.execute(() -> collect(process.getInputStream(), output, drained));
            } else {
                reader.read(process.getInputStream());
            }
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new TimedOutException(name + " has not ended after " + Format.duration(timeout));
            }
            boolean unused = drained.await(DRAIN_SECONDS, TimeUnit.SECONDS);
            return new Result(
                    process.exitValue(),
                    output.toString(StandardCharsets.UTF_8),
                    errors.toString(StandardCharsets.UTF_8));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + name);
        } finally {
            stop(process);
        }
    }

    private void feed(Process process) {
        try (OutputStream out = process.getOutputStream()) {
            input.transferTo(out);
        } catch (IOException e) {
            // The program has not read all of its input. Its exit code tells whether that is a failure.
        }
    }

    private void collect(InputStream stream, ByteArrayOutputStream kept, CountDownLatch drained) {
        byte[] buffer = new byte[8192];
        try (stream) {
            for (int count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
                kept.write(buffer, 0, Math.min(count, outputLimit - kept.size()));
            }
        } catch (IOException e) {
            // The pipe was closed, so the output so far is all there is.
        } finally {
            drained.countDown();
        }
    }

    /** SIGTERM comes first, so that the program can clean up and sudo can pass the signal on. */
    private static void stop(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.toHandle().destroy();
            awaitExit(process);
            process.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            awaitExit(process);
        }
    }

    private static void awaitExit(Process process) {
        process.onExit().completeOnTimeout(process, 1, TimeUnit.SECONDS).join();
    }
}

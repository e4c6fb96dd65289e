package io.slipway.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Programs that run to their end, and waiting for what they bring about. */
public final class Commands {
    /** An emulated host needs several times as long. */
    private static final Duration LIMIT = Duration.ofMinutes(System.getProperty("slipway.emulated") == null ? 8 : 24);

    private Commands() {}

    /** What a program said, and its exit code. */
    public record Outcome(List<String> command, int exitCode, String out, String err) {
        /** What it printed; it must have succeeded. */
        public String orFail() {
            if (exitCode != 0) {
                throw new AssertionError(String.join(" ", command) + " ended with " + exitCode + ":\n" + out + err);
            }
            return out;
        }

        /** All that it said. */
        public String said() {
            return out + err;
        }
    }

    /** Runs one that must succeed, without input; what it printed is the answer. */
    public static String run(String... command) {
        return attempt(List.of(command), "", Map.of()).orFail();
    }

    /** The same with input. */
    public static String run(List<String> command, String input) {
        return attempt(command, input, Map.of()).orFail();
    }

    /** Runs one to its end with this input and these variables more. */
    public static Outcome attempt(List<String> command, String input, Map<String, String> environment) {
        return attempt(command, input, environment, LIMIT);
    }

    /** The same for a program that may take longer than most. */
    public static Outcome attempt(List<String> command, String input, Map<String, String> environment, Duration limit) {
        try {
            Path out = Files.createTempFile("command", ".out");
            Path err = Files.createTempFile("command", ".err");
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
            builder.environment().putAll(environment);
            Process process = builder.start();
            try (OutputStream to = process.getOutputStream()) {
                to.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // It has ended without reading: its exit code tells.
            }
            if (!Await.end(process, limit)) {
                process.destroyForcibly();
                throw new AssertionError(String.join(" ", command) + " does not end:\n" + text(out) + text(err));
            }
            Outcome outcome = new Outcome(List.copyOf(command), process.exitValue(), text(out), text(err));
            Files.delete(out);
            Files.delete(err);
            return outcome;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /** Waits for a value that is not null. A probe that starts a program gets at most half of the time. */
    public static <T> T await(String what, Duration limit, Supplier<T> probe) {
        return Await.value(what, limit, probe::get);
    }
}

package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs commands in a shell that has {@code slipway} on its path, as a user types them. */
record TypedCommands(Path folder, Map<String, String> environment) {
    private static final Pattern BLOCK = Pattern.compile("^```sh\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Duration LIMIT = Duration.ofMinutes(8);

    /** The blocks of commands on a page. */
    static List<String> of(Path page) throws IOException {
        return of(Files.readString(page));
    }

    /** The blocks of commands in a part of a page. */
    static List<String> of(String text) {
        return BLOCK.matcher(text).results().map(block -> block.group(1)).toList();
    }

    /** Their output and errors. All must succeed. */
    String run(String commands) {
        return run(0, commands);
    }

    String run(int exitCode, String commands) {
        try {
            Path output = folder.resolve("output");
            ProcessBuilder builder = new ProcessBuilder(
                            "sh",
                            "-e",
                            Files.writeString(folder.resolve("commands"), commands)
                                    .toString())
                    .directory(Files.createDirectories(folder.resolve("work")).toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().putAll(environment);
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            builder.environment().merge("PATH", Slipway.LAUNCHER.getParent().toString(), (old, bin) -> bin + ":" + old);
            Process shell = builder.start();
            shell.getOutputStream().close();
            boolean ended = Await.end(shell, LIMIT);
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
            String said = Files.readString(output);
            assertThat(ended)
                    .as("ends within %s:\n%s\n%s", LIMIT, commands, said)
                    .isTrue();
            assertThat(shell.exitValue()).as("%s\n%s", commands, said).isEqualTo(exitCode);
            return said;
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Repeats a command until it prints a text. */
    void await(String command, String text) {
        Slipway.await(
                "'" + text + "' from " + command,
                Duration.ofMinutes(3),
                () -> run(command + " || true").contains(text) ? true : null);
    }

    /** A failure with the end of an app's output. */
    AssertionError withLog(String app, AssertionError failure) {
        return new AssertionError(
                failure.getMessage() + "\n" + run("slipway app log " + app + " --lines 80 || true"), failure);
    }
}

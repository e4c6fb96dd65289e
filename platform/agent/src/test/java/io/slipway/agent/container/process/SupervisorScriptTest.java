package io.slipway.agent.container.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.ShellTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The supervisor with several implementations of the commands that it calls. */
class SupervisorScriptTest {
    private static final Path SCRIPT =
            Checkout.path("platform/agent/src/main/resources/io/slipway/agent/container/process/supervisor.sh");

    @TempDir
    Path folder;

    @Test
    void keepsAllOutputWithTheToolsOfThisMachine() throws IOException {
        supervise(ShellTools.own());
    }

    @Test
    @Needs(Need.BUSYBOX)
    void keepsAllOutputWithBusyBox() throws IOException {
        supervise(ShellTools.busybox(folder));
    }

    @Test
    @Needs(Need.UUTILS)
    void keepsAllOutputWithUutils() throws IOException {
        supervise(ShellTools.uutils());
    }

    private void supervise(String path) throws IOException {
        String output =
                IntStream.range(0, 100_000).mapToObj(line -> line + "\n").collect(Collectors.joining());
        Files.writeString(folder.resolve("text"), output);
        Files.writeString(folder.resolve("stderr"), "from the fetcher\n");
        Files.writeString(folder.resolve("environment"), "");
        Files.writeString(
                folder.resolve("settings"), "sandbox='" + folder + "' log_bytes=200000 log_files=5 new_session=env\n");

        Commands.Outcome outcome = Commands.attempt(
                List.of("env", "sh", SCRIPT.toString(), "supervise", folder.toString(), "sh", "-c", "cat text; exit 7"),
                "",
                Map.of("PATH", path));

        assertThat(outcome.out()).as(outcome.err()).startsWith("started ");
        assertThat(folder.resolve("exit")).hasContent("7");
        assertThat(folder.resolve("stderr")).hasContent("from the fetcher");
        StringBuilder kept = new StringBuilder();
        for (String name : List.of("stdout.3", "stdout.2", "stdout.1", "stdout")) {
            if (Files.exists(folder.resolve(name))) {
                assertThat(Files.size(folder.resolve(name))).isLessThanOrEqualTo(200_000);
                kept.append(Files.readString(folder.resolve(name)));
            }
        }
        assertThat(kept.length()).isEqualTo(output.length());
        assertThat(kept.toString()).isEqualTo(output);
    }
}

package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The daily commands of apps, on a real pod and a real job. */
@SystemTest
@LongTest(guards = "cli")
class SharedCommandsSystemTest {
    private static final String POD = """
            id: /cart
            scaling: {kind: fixed, instances: 2}
            containers:
              - {name: web, resources: {cpus: 0.1, mem: 32}, exec: {command: {shell: "echo web; sleep 900"}}}
              - {name: side, resources: {cpus: 0.1, mem: 32}, exec: {command: {shell: "echo side; sleep 900"}}}
            """;

    private static String type(Slipway slipway, String command) {
        Slipway.Outcome outcome = slipway.cli(command.split(" ", -1));
        assertThat(outcome.exitCode()).as(command + ": " + outcome.err()).isZero();
        return outcome.out();
    }

    @Test
    void workForPodsAndJobs(@TempDir Path folder) throws IOException {
        try (Slipway slipway =
                Slipway.withTeam(folder.resolve("home"), "--agents", "1", "--resources", "cpus:4;mem:1024")) {
            type(slipway, "pod add --wait -f " + Files.writeString(folder.resolve("pod.yaml"), POD));
            String task = type(slipway, "pod exec cart --instance 1 -c side -- printenv MESOS_TASK_ID")
                    .strip();
            assertThat(task).endsWith(".side.1");
            assertThat(type(slipway, "pod tasks cart").lines())
                    .hasSize(5)
                    .anyMatch(line -> line.startsWith(task) && line.endsWith(" 1"));
            assertThat(type(slipway, "pod log cart --instance 1 -c side")).isEqualTo("side\n");

            type(slipway, "pod restart cart --wait");
            assertThat(type(slipway, "pod top cart")).doesNotContain(task).contains(".web.");
            type(slipway, "pod stop cart --wait");
            assertThat(type(slipway, "pod status cart")).contains("State: stopped");
            assertThat(type(slipway, "pod resume cart --wait")).contains("with 2 instances");

            assertThat(slipway.cli("job", "add", "/bank/backup", "--cmd", "touch began; sleep 900")
                            .out())
                    .contains("bank.backup");
            type(slipway, "job run /bank/backup");
            Slipway.await(
                    "its file",
                    Duration.ofMinutes(1),
                    () -> slipway.cli("job", "exec", "bank.backup", "--", "ls", "began")
                                            .exitCode()
                                    == 0
                            ? true
                            : null);
            assertThat(type(slipway, "job files bank.backup")).contains("began");
            assertThat(type(slipway, "node show")).contains("BOOKED", "USED", "bank.backup_", ".side.");
        }
    }
}

package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.host.HostException;
import io.slipway.installer.plan.Item;
import io.slipway.installer.plan.Reason;
import io.slipway.installer.plan.Step;
import io.slipway.installer.preflight.Probes;
import io.slipway.installer.probe.FileTransfer;
import io.slipway.installer.steps.HostSteps;
import io.slipway.installer.testing.FolderMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a killed installer has left running on a host does not disturb the next one. */
class InterruptedRolloutTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private FolderCluster cluster;
    private FolderMachine host;

    @BeforeEach
    void start() throws IOException {
        cluster = new FolderCluster(
                folder, new ScriptedMaster().members("m-10-0-0-1").with("10.0.0.1", "slaves"), "10.0.0.1");
        host = cluster.machine("10.0.0.1");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void write(String file, Duration timeout) {
        Item item = new Item.TextFile(file, "root", "600", "text", false, false);
        new HostSteps(host, "", timeout)
                .perform(List.of(new Step(item, new Reason(Reason.Kind.MISSING, "missing"))), step -> {});
    }

    @Test
    void noStepRunsBesideOneOfAnEarlierInstaller() throws Exception {
        Path gate = folder.resolve("gate");
        assertThat(host.run("mkfifo " + gate, LIMIT).ok()).isTrue();
        host.replaceTool("sync", "case $1 in */slow.*) cat " + gate + " ;; esac");
        FutureTask<Boolean> earlier = new FutureTask<>(() -> write("/etc/slow", LIMIT), true);
        new Thread(earlier).start();

        try (OutputStream holdsTheStep = Files.newOutputStream(gate)) {
            assertThatThrownBy(() -> write("/etc/next", Duration.ofSeconds(10)))
                    .isInstanceOf(HostException.class)
                    .hasMessageContaining("an interrupted installer still runs after 5 s");
            assertThat(host.root().resolve("etc/next")).doesNotExist();
            holdsTheStep.write('\n');
        }

        write("/etc/next", LIMIT);
        assertThat(host.read("/etc/slow")).isEqualTo("text");
        assertThat(earlier.get()).isTrue();
    }

    @Test
    void aRolloutRemovesTheArchiveServerOfAnEarlierOne() throws IOException {
        String name = "interrupted" + ProcessHandle.current().pid();
        Path server = Path.of(Probes.place(host, name, FileTransfer.class));

        cluster.deploy("cluster-name: " + name + "\nmasters: [10.0.0.1]\nagents: [10.0.0.1]\n");

        assertThat(server).doesNotExist();
    }
}

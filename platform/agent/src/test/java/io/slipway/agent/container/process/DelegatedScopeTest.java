package io.slipway.agent.container.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.container.ContainerLimits;
import io.slipway.mesosapi.ContainerId;
import io.slipway.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is asked of systemd, on plain folders. The part {@code systemd} of installer/full-check has the real one. */
class DelegatedScopeTest {
    private static final ContainerId ID = new ContainerId("c1");
    private static final String SCOPE = "slipway_processes.slice/slipway-me.scope";

    @TempDir
    Path root;

    private Cgroups cgroups;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }

    private void program(String name, String script) throws IOException {
        Files.setPosixFilePermissions(
                write(name, "#!/bin/sh\ncd \"${0%/*}\"; echo \"$*\" >>asked\n" + script),
                PosixFilePermissions.fromString("rwx------"));
    }

    private void discover() throws IOException {
        cgroups = new CgroupDiscovery(
                        write("own", "0::/system.slice/mine.service\n"), "me", Optional.of(new Systemd(root, false)))
                .discover(write("mounts", "30 23 0:26 / " + root + " rw - cgroup2 cgroup rw\n"));
    }

    @BeforeEach
    void systemd() throws IOException {
        program("systemctl", "case $* in *=idle) exit 1 ;; esac"); // as before 252
        program("systemd-run", """
            for word; do case $word in --unit=*) unit=${word#*=} ;; --slice=*) slice=${word#*=} ;; esac; done
            mkdir -p $slice/$unit/keeper && : >$slice/$unit/keeper/cgroup.procs && exec sh
            """);
    }

    @AfterEach
    void theKeeperEndsWithAnAgentThatHasNoTasks() throws IOException {
        List<Long> keepers = CgroupFiles.processes(root.resolve(SCOPE + "/keeper"));
        cgroups.removeOrphans(Set.of());
        cgroups.removeIfUnused();
        Await.until(
                "no keeper",
                () -> keepers.stream().allMatch(pid -> ProcessHandle.of(pid).isEmpty()));
    }

    @Test
    void newTasksAreInTheScopeAndOldOnesStayUntilTheyEnd() throws IOException {
        Path old = Files.createDirectories(root.resolve("slipway_lent/me/old"));
        discover();

        assertThat(cgroups.create(ID, new ContainerLimits(500, 0), false, 9).joinFiles())
                .containsExactly(root.resolve(SCOPE + "/c1/cgroup.procs"));
        assertThat(root.resolve("asked")).content().contains("Delegate=yes", "Before=mine.service");
        Cgroup adopted = cgroups.of(new ContainerId("old"));
        assertThat(adopted.joinFiles()).containsExactly(old.resolve("cgroup.procs"));
        adopted.remove();
        assertThat(cgroups.leaveFormerPlaces()).isTrue();
        assertThat(Cgroups.below(root)).allMatch(Systemd::isSlice);
    }

    @Test
    void systemdSetsTheWeightsOfSlices() throws IOException {
        Path weight = write("slipway.slice/slipway-me.slice/cpu.weight", "100");
        Path idle = write("slipway_lent.slice/cpu.idle", "0");
        discover();

        cgroups.cpuWeights(2).orElseThrow().balance(2500);

        assertThat(root.resolve("asked"))
                .content()
                .contains("--runtime slipway-me.slice CPUWeight=250", "slipway_lent.slice CPUWeight=1\n");
        assertThat(weight).hasContent("100");
        assertThat(idle).hasContent("0");
    }

    @Test
    void tasksKeepTheirLimitsWhenSystemdRefuses() throws IOException {
        program("systemd-run", "echo Access denied; exit 1");
        discover();

        assertThat(cgroups.describe())
                .contains("v2 in " + root.resolve("slipway/me"), "not delegated", "Access denied");
    }
}

package io.slipway.agent.container.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.container.CommandOutcome;
import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerExit;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Exec;
import io.slipway.agent.container.LaunchException;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessContainerizerTest {
    @TempDir
    Path work;

    private ContainerFixture fixture;

    @BeforeEach
    void open() throws Exception {
        fixture = new ContainerFixture(work, true, 1 << 20);
    }

    @AfterEach
    void close() throws Exception {
        fixture.close();
    }

    @Test
    void givesTheTaskItsEnvironmentAndNothingElse() throws Exception {
        Map<String, String> environment = new TreeMap<>(Map.of(
                "PATH", "/usr/bin:/bin",
                "QUOTES", "it's \"$HOME\" `id`\nsecond line",
                "odd.name", "a b",
                "UID", "77",
                "IFS", ":"));
        ContainerSpec spec = fixture.spec(List.of("/usr/bin/env", "-0"), environment, null, 0);
        assertThat(Await.get(fixture.launch(spec).exited()).code()).isZero();
        environment.put("SLIPWAY_CONTAINER_ID", spec.id().value());
        assertThat(fixture.stdout(spec).split("\0"))
                .containsExactlyInAnyOrderElementsOf(
                        environment.entrySet().stream().map(Object::toString).toList());
    }

    @Test
    void reportsExitCodesAndSignals() throws Exception {
        assertThat(Await.get(fixture.launch(fixture.shell("exit 7")).exited())).isEqualTo(ContainerExit.of(7));
        assertThat(Await.get(fixture.launch(fixture.shell("kill -9 $$")).exited()))
                .isEqualTo(ContainerExit.of(137));
        ContainerSpec missing = fixture.spec(List.of("no-such-program"), Map.of("PATH", "/usr/bin:/bin"), null, 0);
        assertThat(Await.get(fixture.launch(missing).exited()).code()).isEqualTo(127);
        assertThat(Files.readString(missing.sandbox().resolve("stderr"))).contains("no-such-program");
    }

    @Test
    @Needs(Need.LINUX)
    void runsTheTaskInItsSandboxAsLeaderOfASessionWithoutTheSupervisor() throws Exception {
        ContainerSpec spec = fixture.shell("pwd; echo pid $$; cat /proc/$$/stat; sleep 1000");
        Container container = fixture.launch(spec);
        fixture.printed(spec, "(sh)");
        ProcessTable table = new ProcessTable();
        assertThat(fixture.stdout(spec)).startsWith(spec.sandbox() + "\npid " + container.pid() + "\n");
        ProcessTable.Entry task = table.find(container.pid()).orElseThrow();
        ProcessTable.Entry supervisor = table.find(fixture.supervisor(spec)).orElseThrow();
        assertThat(task.session()).isEqualTo(container.pid());
        assertThat(supervisor.session()).isEqualTo(supervisor.pid());
        Await.until("shell and sleep", () -> Await.get(container.usage()).processes() == 2);
    }

    @Test
    @Needs(Need.LINUX)
    void doesNotPassOnIgnoredSignals() throws Exception {
        ContainerSpec spec = fixture.shell("grep SigIgn /proc/$$/status");
        Await.get(fixture.launch(spec).exited());
        assertThat(Supervisor.ignoresSignals(fixture.stdout(spec))).isFalse();
        assertThat(Supervisor.ignoresSignals("SigIgn:\t0000000000000003\n")).isTrue();
    }

    @Test
    void letsATaskEndWithinItsGrace() throws Exception {
        ContainerSpec spec = fixture.shell("trap 'echo bye; exit 3' TERM; echo ready; while :; do sleep 0.05; done");
        Container container = fixture.launch(spec);
        fixture.printed(spec, "ready");
        container.stop(Duration.ofSeconds(30));
        assertThat(Await.get(container.exited())).isEqualTo(ContainerExit.of(3));
        assertThat(fixture.stdout(spec)).isEqualTo("ready\nbye\n");
    }

    @Test
    void keepsTheGraceWhenTheShellEndsFirst() throws Exception {
        // The outer shell dies of SIGTERM at once, the inner one ends its work first.
        ContainerSpec spec = fixture.shell(
                "sh -c 'trap \"sleep 0.5; echo finished; exit\" TERM; echo ready; while :; do sleep 0.05; done'; true");
        Container container = fixture.launch(spec);
        fixture.printed(spec, "ready");
        container.stop(Duration.ofSeconds(30));
        assertThat(Await.get(container.exited()).code()).isEqualTo(143);
        assertThat(fixture.stdout(spec)).isEqualTo("ready\nfinished\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void killsGrandchildrenThatIgnoreSigtermInSessionsOfTheirOwn(boolean controlGroups) throws Exception {
        fixture.close();
        fixture = new ContainerFixture(work, controlGroups, 1 << 20);
        ContainerSpec spec = fixture.shell("trap '' TERM\n"
                + "setsid sh -c 'trap \"\" TERM; echo grandchild $$; while :; do sleep 1; done' &\n"
                + "while :; do sleep 1; done");
        Container container = fixture.launch(spec);
        fixture.printed(spec, "grandchild");
        long grandchild = Long.parseLong(fixture.stdout(spec).split("\\s+")[1]);
        container.stop(Duration.ofMillis(200));
        assertThat(Await.get(container.exited()).code()).isEqualTo(137);
        assertThat(new ProcessTable().find(grandchild)).isEmpty();
        assertThat(new ProcessTable().find(container.pid())).isEmpty();
    }

    @Test
    void killsProcessesThatATaskLeavesRunning() throws Exception {
        ContainerSpec spec = fixture.shell("setsid sleep 1000 & echo $!; exit 0");
        Container container = fixture.launch(spec);
        assertThat(Await.get(container.exited())).isEqualTo(ContainerExit.of(0));
        assertThat(new ProcessTable().belonging(container.pid(), ProcessContainerizer.marker(spec)))
                .isEmpty();
    }

    @Test
    void shortensTheGraceWithASecondKill() throws Exception {
        ContainerSpec spec = fixture.shell("trap '' TERM; echo ready; while :; do sleep 1; done");
        Container container = fixture.launch(spec);
        fixture.printed(spec, "ready");
        container.stop(Duration.ofHours(1));
        container.stop(Duration.ZERO);
        assertThat(Await.get(container.exited()).code()).isEqualTo(137);
    }

    @Test
    void findsARunningContainerAgain() throws Exception {
        Path go = work.resolve("go");
        ContainerSpec spec = fixture.shell("while [ ! -e " + go + " ]; do sleep 0.02; done; exit 5");
        Container before = fixture.launch(spec);
        fixture.restart();
        Container after = Await.get(fixture.containers.recover(spec)).orElseThrow();
        fixture.launched.set(0, after);
        assertThat(after.pid()).isEqualTo(before.pid());
        assertThat(after.exited()).isNotDone();
        Files.createFile(go);
        assertThat(Await.get(after.exited()).code()).isEqualTo(5);
    }

    @Test
    void findsTheExitCodeOfAContainerThatEndedInTheMeantime() throws Exception {
        Path go = work.resolve("go");
        ContainerSpec spec = fixture.shell("while [ ! -e " + go + " ]; do sleep 0.02; done; exit 9");
        fixture.launch(spec);
        fixture.restart();
        Files.createFile(go);
        Await.until("exit record", () -> Files.exists(spec.records().resolve("exit")));
        Container after = Await.get(fixture.containers.recover(spec)).orElseThrow();
        fixture.launched.set(0, after);
        assertThat(Await.get(after.exited())).isEqualTo(ContainerExit.of(9));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leavesALaterProcessWithTheSameIdAlone(boolean machineRestarted) throws Exception {
        ContainerSpec spec = fixture.shell("true");
        Await.get(fixture.launch(spec).exited());
        fixture.launched.clear();
        ContainerSpec strangerSpec = fixture.shell("echo ready; sleep 1000");
        long stranger = fixture.launch(strangerSpec).pid(); // it leads a session, as daemons do
        fixture.printed(strangerSpec, "ready");
        String boot = machineRestarted ? "another-boot" : new ProcessTable().bootId();
        Files.delete(spec.records().resolve("exit"));
        Files.writeString(spec.records().resolve("process"), stranger + " 1 " + stranger + " 1 " + boot + "\n");
        fixture.restart();
        fixture.launched.set(
                0, Await.get(fixture.containers.recover(strangerSpec)).orElseThrow());

        ContainerExit exit = Await.get(
                Await.get(fixture.containers.recover(spec)).orElseThrow().exited());

        assertThat(exit.code()).isNull();
        assertThat(exit.problem())
                .contains(
                        machineRestarted
                                ? "the machine was restarted while the task ran"
                                : "supervisor (process " + stranger + ")");
        assertThat(new ProcessTable().find(stranger)).isPresent();
    }

    @Test
    void killsAContainerWithADamagedRecord() throws Exception {
        ContainerSpec spec = fixture.shell("echo ready; sleep 1000");
        Container before = fixture.launch(spec);
        fixture.printed(spec, "ready");
        fixture.restart();
        Files.writeString(spec.records().resolve("process"), "12 nonsense");
        Container after = Await.get(fixture.containers.recover(spec)).orElseThrow();
        assertThat(Await.get(after.exited()).problem()).startsWith("ended by the agent: the record ");
        Await.until("end", () -> new ProcessTable().find(before.pid()).isEmpty());
        fixture.launched.clear();
    }

    @Test
    void keepsATaskWhoseSupervisorWasKilledAndReportsIt() throws Exception {
        ContainerSpec spec = fixture.shell("echo ready; sleep 1000");
        Container container = fixture.launch(spec);
        fixture.printed(spec, "ready");
        ProcessHandle.of(fixture.supervisor(spec)).orElseThrow().destroyForcibly();
        assertThat(Await.get(container.warning())).contains("was killed");
        assertThat(container.exited()).isNotDone();
        container.stop(Duration.ofSeconds(30));
        ContainerExit exit = Await.get(container.exited());
        assertThat(exit.code()).isNull();
        assertThat(exit.problem()).contains("exit code is not known");
        assertThat(new ProcessTable().find(container.pid())).isEmpty();
    }

    @Test
    @Needs(Need.CGROUPS)
    void reportsOutOfMemory() throws Exception {
        assertThat(fixture.containers.isolation()).startsWith("control groups");
        ContainerSpec spec = fixture.spec(
                List.of("/bin/sh", "-c", "tail /dev/zero; sleep 1000"),
                Map.of("PATH", "/usr/bin:/bin"),
                null,
                32 << 20);
        ContainerExit exit = Await.get(fixture.launch(spec).exited());
        assertThat(exit.code()).isEqualTo(137);
        assertThat(exit.outOfMemory()).isNotNull();
        assertThat(exit.outOfMemory().limitBytes()).isEqualTo(32 << 20);
        assertThat(exit.outOfMemory().kills()).isPositive();
        assertThat(exit.outOfMemory().ofMachine()).isFalse();
    }

    @Test
    void rotatesLogFilesWithoutLosingAByte() throws Exception {
        ContainerSpec spec = fixture.shell("seq 1 400000; echo end >&2");
        Await.get(fixture.launch(spec).exited());
        StringBuilder all = new StringBuilder();
        for (String name : List.of("stdout.2", "stdout.1", "stdout")) {
            Path file = spec.sandbox().resolve(name);
            assertThat(Files.size(file)).isLessThanOrEqualTo(1 << 20);
            all.append(Files.readString(file));
        }
        assertThat(all.toString().lines().count()).isEqualTo(400_000);
        assertThat(all.toString()).startsWith("1\n2\n").endsWith("\n399999\n400000\n");
        assertThat(Files.readString(spec.sandbox().resolve("stderr"))).isEqualTo("end\n");
    }

    @Test
    void boundsTheLogsOfANoisyTask() throws Exception {
        ContainerSpec spec = fixture.shell("head -c 20000000 /dev/zero");
        Await.get(fixture.launch(spec).exited());
        long total = 0;
        for (Path file : Files.list(spec.sandbox()).toList()) {
            total += Files.size(file);
        }
        assertThat(total).isBetween(3L << 20, 4L << 20);
    }

    @Test
    @Needs(Need.ROOT)
    void runsTheTaskAsAnotherUser() throws Exception {
        Files.createDirectories(work.resolve("sandboxes"));
        ContainerSpec spec = fixture.spec(
                List.of("/bin/sh", "-c", "id -un; echo $SECRET; echo hi >made; echo again >/dev/stderr"),
                Map.of("PATH", "/usr/bin:/bin", "SECRET", "s3"),
                "nobody",
                0);
        assertThat(Await.get(fixture.launch(spec).exited()).code()).isZero();
        assertThat(fixture.stdout(spec)).isEqualTo("nobody\ns3\n");
        assertThat(Files.readString(spec.sandbox().resolve("stderr"))).isEqualTo("again\n");
        assertThat(Files.getOwner(spec.sandbox().resolve("made")).getName()).isEqualTo("nobody");
        assertThat(Files.getOwner(spec.sandbox().resolve("stdout")).getName()).isEqualTo("nobody");
    }

    @Test
    @Needs(Need.ROOT)
    void returnsTheCommandToRunAProgramAsTheTasksUser() throws Exception {
        assertThat(fixture.containers.asUser(null, null)).isEmpty();
        assertThat(fixture.containers.asUser(System.getProperty("user.name"), null))
                .isEmpty();
        List<String> command = new ArrayList<>(fixture.containers.asUser("nobody", null));
        command.addAll(List.of("id", "-un"));
        Process process = new ProcessBuilder(command).start();
        assertThat(process.getInputStream()).hasContent("nobody");
    }

    private static String outputAs(Container container, String user) throws IOException, InterruptedException {
        StringBuffer output = new StringBuffer();
        int code = container.exec(new Exec(
                List.of("sh", "-c", "echo $(id -un) ${COLOUR:-none} $PWD"),
                user,
                null,
                (bytes, sizes) -> {},
                (error, bytes) -> output.append(new String(bytes, StandardCharsets.UTF_8))));
        return code + " " + output.toString().strip();
    }

    @Test
    @Needs(Need.ROOT)
    void aCommandOfAnotherUserDoesNotGetTheVariablesOfTheTask() throws Exception {
        Files.createDirectories(work.resolve("sandboxes"));
        ContainerSpec spec =
                fixture.spec(List.of("sleep", "1000"), Map.of("PATH", "/usr/bin:/bin", "COLOUR", "red"), "nobody", 0);
        Container container = fixture.launch(spec);

        assertThat(outputAs(container, "nobody")).isEqualTo("0 nobody red " + spec.sandbox());
        assertThat(outputAs(container, "root")).isEqualTo("0 root none " + spec.sandbox());
        assertThat(outputAs(container, "daemon")).startsWith("0 daemon none");
        assertThatThrownBy(() -> outputAs(container, "no-such-user"))
                .hasMessage("the agent has no user 'no-such-user'");
    }

    @Test
    @Needs(Need.ROOT)
    void refusesAUserThatDoesNotExist() throws Exception {
        ContainerSpec spec = fixture.spec(List.of("true"), Map.of(), "no-such-user", 0);
        assertThatThrownBy(() -> Await.get(fixture.containers.launch(spec)))
                .hasCauseInstanceOf(LaunchException.class)
                .hasMessageContaining("user 'no-such-user' does not exist on this agent");
    }

    @Test
    void runsCommandsInsideAContainer() throws Exception {
        ContainerSpec spec =
                fixture.spec(List.of("sleep", "1000"), Map.of("PATH", "/usr/bin:/bin", "COLOUR", "red"), null, 0);
        Container container = fixture.launch(spec);
        assertThat(Await.get(container.execute("echo $COLOUR; pwd; exit 4", Duration.ofSeconds(30))))
                .isEqualTo(new CommandOutcome(4, "red\n" + spec.sandbox()));
        // On a busy machine, the time can be up before the shell has started.
        CommandOutcome late = Await.value("a command that prints in time", Duration.ZERO, () -> {
            CommandOutcome outcome = Await.get(container.execute("echo slow; sleep 1000", Duration.ofMillis(300)));
            assertThat(outcome.code()).isNull();
            return outcome.output().contains("slow") ? outcome : null;
        });
        assertThat(late.output()).isEqualTo("did not end within 300 ms; it printed: slow");
    }

    @Test
    void reportsATaskWhoseLaunchAnEarlierAgentDidNotFinish() throws Exception {
        ContainerSpec spec = fixture.shell("true");
        assertThat(Await.get(fixture.containers.recover(spec))).isEmpty();
        new SupervisorFiles(spec.records())
                .prepare(
                        new SupervisorFiles.Settings(spec.sandbox(), 1 << 20, 1, "", "", null, false, false), Map.of());
        Container container = Await.get(fixture.containers.recover(spec)).orElseThrow();
        assertThat(Await.get(container.exited()).problem()).isEqualTo("the agent ended while it started the task");
        Path trace = work.resolve("ran");
        new ProcessBuilder(
                        "/bin/sh",
                        work.resolve("bin/supervisor.sh").toString(),
                        "supervise",
                        spec.records().toString(),
                        "touch",
                        trace.toString())
                .start()
                .waitFor();
        assertThat(trace).doesNotExist();
    }

    @Test
    @Needs(Need.NAMESPACES)
    void reportsAFullDisk() throws Exception {
        Path small = Files.createDirectories(work.resolve("small"));
        Commands.run("mount", "-t", "tmpfs", "-o", "size=64k", "none", small.toString());
        ContainerFixture full = new ContainerFixture(small, false, 1 << 20);
        try {
            ContainerSpec spec = full.spec(List.of("true"), Map.of("BIG", "x".repeat(100_000)), null, 0);
            assertThatThrownBy(() -> Await.get(full.containers.launch(spec)))
                    .hasMessageContaining("no space left on the disk of " + small);
            ContainerSpec next = full.spec(
                    List.of("/bin/sh", "-c", "head -c 500000 /dev/zero; exit 6"),
                    Map.of("PATH", "/usr/bin:/bin"),
                    null,
                    0);
            Files.delete(spec.records().resolve("environment"));
            assertThat(Await.get(full.launch(next).exited()).code())
                    .as("the exit code has its room")
                    .isEqualTo(6);
        } finally {
            full.close();
            new ProcessBuilder("umount", small.toString()).start().waitFor();
        }
    }

    @Test
    @Needs(Need.CGROUPS)
    void aBorrowerRunsBelowAnIdleCgroupAndIsFoundThereAfterARestart() throws Exception {
        ContainerSpec spec = borrower();
        Path process = Path.of("/proc/" + fixture.launch(spec).pid());
        Path v1 = Path.of("/sys/fs/cgroup/cpu", Cgroups.LENT);
        boolean scoped = fixture.containers.isolation().contains(".scope");
        Path top = Files.isDirectory(v1)
                ? v1
                : Path.of("/sys/fs/cgroup", scoped ? Cgroups.slice(Cgroups.LENT) : Cgroups.LENT);
        String name = fixture.settings.name();
        Path own = top.resolve(scoped ? Cgroups.LENT + "-" + name + ".scope" : name)
                .resolve(spec.id().value());
        Await.until("it has joined", () -> !CgroupFiles.processes(own).isEmpty());

        assertThat(process.resolve("oom_score_adj")).hasContent("1000");
        assertThat(CgroupFiles.number(top.resolve(top.equals(v1) ? "cpu.shares" : "cpu.weight")))
                .isLessThan(4);

        fixture.restart();
        fixture.launched.clear();
        Container found = Await.get(fixture.containers.recover(spec)).orElseThrow();
        fixture.launched.add(found);
        found.stop(Duration.ZERO);
        Await.get(found.exited());
        assertThat(own).doesNotExist();
    }

    @Test
    @Needs(Need.LINUX)
    void withoutCgroupsABorrowerHasTheIdlePolicy() throws Exception {
        fixture.close();
        fixture = new ContainerFixture(work, false, 1 << 20);
        Path process = Path.of("/proc/" + fixture.launch(borrower()).pid());

        Await.until(
                "SCHED_IDLE",
                () -> Files.readString(process.resolve("stat"))
                        .split(" ", -1)[40]
                        .equals("5"));
        assertThat(process.resolve("oom_score_adj")).hasContent("1000");
    }

    private ContainerSpec borrower() throws Exception {
        ContainerSpec plain = fixture.shell("exec sleep 1000");
        return new ContainerSpec(
                plain.id(),
                plain.records(),
                plain.sandbox(),
                List.of(),
                plain.command(),
                plain.environment(),
                null,
                new ContainerLimits(500, 64 << 20, null, true));
    }
}

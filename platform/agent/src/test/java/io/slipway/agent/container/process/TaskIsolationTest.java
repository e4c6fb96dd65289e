package io.slipway.agent.container.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Owner;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.mesosapi.Confinement;
import io.slipway.resources.Attributes;
import io.slipway.resources.Value;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real confined processes, on an agent whose folder is behind a link in one that only root can enter. */
@Needs({Need.ROOT, Need.NAMESPACES})
class TaskIsolationTest {
    private static final Confinement SHOP = new Confinement("team-shop", 99_901, false);
    private static final Confinement BANK = new Confinement("team-bank", 99_902, false);

    @TempDir
    Path folder;

    private ContainerFixture fixture;

    @BeforeEach
    void open() throws IOException {
        Path closed = Files.createDirectory(folder.resolve("it's closed"));
        Path link = Files.createSymbolicLink(closed.resolve("link"), Files.createDirectory(closed.resolve("work")));
        fixture = new ContainerFixture(link, false, 1 << 20);
        Sandboxes.keepToAgent(closed);
    }

    @AfterEach
    void close() throws Exception {
        fixture.close();
    }

    private ContainerSpec spec(Confinement confinement, String text, Path... volumes) throws IOException {
        ContainerSpec plain = fixture.shell(text);
        return new ContainerSpec(
                plain.id(),
                plain.records(),
                plain.sandbox(),
                List.of(volumes),
                plain.command(),
                Map.of("PATH", "/usr/bin:/bin", "KEY", "key of " + confinement.user()),
                confinement.user(),
                plain.limits(),
                Set.of("KEY"),
                null,
                false,
                confinement,
                null);
    }

    private String output(ContainerSpec spec) throws Exception {
        Await.get(fixture.launch(spec).exited());
        return fixture.stdout(spec);
    }

    private static String check(Container container, String command) throws Exception {
        return Await.get(container.execute(command, Duration.ofMinutes(1))).output();
    }

    @Test
    void runsTasksAndChecksAsAUserThatTheMachineDoesNotHave() throws Exception {
        String facts = "echo $(id) ~team-shop $(umask) $(grep NoNewPrivs /proc/self/status) $KEY";
        ContainerSpec spec = spec(SHOP, facts + " >/dev/stdout; exec sleep 600");
        String expected = "uid=99901(team-shop) gid=99901(team-shop) groups=99901(team-shop) " + spec.sandbox()
                + " 0027 NoNewPrivs: 1 key of team-shop";
        fixture.launch(spec);
        fixture.printed(spec, expected);

        fixture.restart();
        Container recovered = Await.get(fixture.containers.recover(spec)).orElseThrow();
        fixture.launched.set(0, recovered);

        assertThat(check(recovered, facts)).isEqualTo(expected);
        assertThat(Path.of("/etc/passwd")).content().doesNotContain("99901");
    }

    @Test
    void hidesOtherTasksAndTheAgentWhateverTheirPermissions() throws Exception {
        Path volume = Files.createDirectory(fixture.work.resolve("volume"));
        Files.writeString(fixture.work.resolve("m"), "marker of the agent\n");
        Files.writeString(fixture.work.resolveSibling("m"), "marker of root\n");
        ContainerSpec bank = spec(
                BANK,
                "echo marker | tee m ../../volume/m; chmod -R a+rwX . ../../volume; echo ready; sleep 600",
                volume);
        long pid = fixture.launch(bank).pid();
        fixture.printed(bank, "ready");

        String seen = output(spec(SHOP, """
                echo own >m
                for start in /proc/[0-9]*/cwd/../..; do
                  cat $start/sandboxes/*/m $start/volume/m $start/m $start/../m
                done | sort -u
                cat /proc/%1$d/environ /proc/%1$d/cmdline ../../meta/*/settings
                kill -0 %1$d && echo signalled""".formatted(pid)));

        assertThat(volume.resolve("m")).hasContent("marker");
        assertThat(seen).isEqualTo("own\n");
    }

    @Test
    void readsLocalFilesWithTheSameView() throws Exception {
        List<String> command = new ArrayList<>(fixture.containers.asUser(SHOP.user(), SHOP));
        Files.writeString(fixture.work.resolve("m"), "marker");
        command.addAll(List.of("sh", "-c", "id -u; ls \"$0\"/", fixture.work.toString()));

        assertThat(Commands.run(command, "")).isEqualTo("99901\nbin\n");
    }

    @Test
    void handsOverWhatRootWroteToAVolumeButNothingOutside() throws Exception {
        Path volume = Files.createDirectory(fixture.work.resolve("volume"));
        new Owner(SHOP.uid(), SHOP.uid()).give(volume);
        Path table =
                Files.writeString(Files.createDirectory(volume.resolve("data")).resolve("table"), "old\n");
        Files.createLink(volume.resolve("snapshot"), table);
        Path cached = Files.writeString(fixture.work.resolve("cached"), "");
        Files.createLink(volume.resolve("hard"), cached);
        Files.createSymbolicLink(volume.resolve("soft"), fixture.work);

        assertThat(output(spec(SHOP, "cd ../../volume; echo new >>data/table; cat snapshot", volume)))
                .isEqualTo("old\nnew\n");
        assertThat(Files.getAttribute(cached, "unix:uid")).isEqualTo(0);
        assertThat(Files.getAttribute(fixture.work, "unix:uid")).isEqualTo(0);
    }

    @Test
    void restoresTheAccountWhenTheKernelHasDroppedIt() throws Exception {
        ContainerSpec spec = spec(SHOP, "until [ -e dropped ] && id -un; do sleep 0.1; done");
        fixture.launch(spec);

        Commands.run("nsenter", "--mount", "--target=" + fixture.supervisor(spec), "umount", "-nl", "/etc/passwd");
        Files.createFile(spec.sandbox().resolve("dropped"));

        fixture.printed(spec, "team-shop");
    }

    @Test
    void takesANameThatTheMachineHasButNotANumber() throws Exception {
        assertThat(output(spec(new Confinement("daemon", 99_903, false), "id -u; id -u daemon")))
                .isEqualTo("99903\n99903\n");
        assertThatThrownBy(() -> fixture.launch(spec(new Confinement("team-x", 65_534, false), "true")))
                .hasStackTraceContaining("its id 65534 belongs to 'nobody'");
    }

    @Test
    void givesTheCapabilityForLowPortsOnlyOnRequest() throws Exception {
        String capabilities = "grep CapEff /proc/self/status";
        assertThat(output(spec(SHOP, capabilities))).endsWith("0000000000000000\n");
        assertThat(output(spec(new Confinement("edge", 99_904, true), capabilities)))
                .endsWith("0000000000000400\n");
    }

    @Test
    void anAgentThatIsNotRootRunsTheTaskAndSaysThatItIsNotIsolated() throws Exception {
        TaskIsolation none = new TaskIsolation(
                new TaskUsers(1000), NodeFolders.NONE, TaskIsolation.Level.NONE, fixture.work.resolve("bin"));
        fixture.containers.close();
        fixture.containers = new ProcessContainerizer(fixture.settings, none, fixture.loop, fixture.blocking);
        ContainerSpec spec = spec(SHOP, "echo ran");

        assertThat(output(spec)).isEqualTo("ran\n");
        assertThat(spec.sandbox().resolve("stderr")).content().contains("teams are not isolated");
        assertThat(none.describe(Attributes.NONE).values()).containsEntry("task-isolation", new Value.Text("none"));
    }

    @Test
    void aRestartedTaskIsConfinedAsBeforeAndGainsNothingByItsLinks() throws Exception {
        Path file = Files.writeString(fixture.work.resolve("of-root"), "");
        ContainerSpec spec = spec(SHOP, "echo $(id -un) $(umask) $KEY; ln -sf ../../of-root stderr");
        String first = output(spec);

        Await.get(Await.get(fixture.containers.relaunch(spec)).exited());

        assertThat(fixture.stdout(spec)).isEqualTo(first + "team-shop 0027 key of team-shop\n");
        assertThat(file).isEmptyFile();
        assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(0);
    }

    @Test
    void mountsAVolumeFromAClosedFolderForTheTaskAndItsChecks() throws Exception {
        Path storage =
                Files.createDirectory(fixture.work.resolveSibling("storage")).toRealPath();
        Path point = Files.createDirectory(ProcessMounts.points(fixture.work)).resolve("0");
        ContainerSpec spec = spec(SHOP, "echo kept >../../mounts/0/file; echo ready; sleep 600");
        new ProcessMounts(spec.records())
                .write(List.of(new ProcessMounts.Bind(storage, point, false, true)), spec.sandbox());
        Container container = fixture.launch(spec);
        fixture.printed(spec, "ready");
        assertThat(check(container, "cat ../../mounts/0/file")).isEqualTo("kept");
        assertThat(storage.resolve("file")).hasContent("kept");
        assertThat(output(spec(BANK, "ls ../../mounts/0"))).isEmpty();
    }
}

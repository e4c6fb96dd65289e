package io.slipway.agent.container.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.ImageBuilds;
import io.slipway.mesosapi.Confinement;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.ShellTools;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes in the namespaces of a task that builds images. */
@Needs({Need.ROOT, Need.NAMESPACES, Need.BUILDAH})
@SlowTest
class ImageBuilderTest {
    private static final Confinement SHOP = new Confinement("team-shop", 99_911, false);
    private static final Confinement BANK = new Confinement("team-bank", 99_912, false);
    private static final ImageBuilds WITH_CACHE = new ImageBuilds(10);
    private static final String STORE = "cache/.buildah/99911";

    @TempDir
    Path folder;

    private ContainerFixture fixture;
    private Path volume;

    @BeforeEach
    void open() throws IOException {
        fixture = new ContainerFixture(Files.createDirectory(folder.resolve("it's work")), false, 1 << 20);
        volume = Files.createDirectory(fixture.work.resolve("volume"));
    }

    @AfterEach
    void close() throws Exception {
        fixture.close();
    }

    private ContainerSpec spec(String user, Confinement confinement, ImageBuilds builds, String text)
            throws IOException {
        ContainerSpec plain = fixture.shell(text);
        Files.createSymbolicLink(plain.sandbox().resolve("cache"), volume);
        return new ContainerSpec(
                plain.id(),
                plain.records(),
                plain.sandbox(),
                List.of(volume),
                plain.command(),
                Map.of("PATH", Programs.PATH, "HOME", plain.sandbox().toString(), "KEY", "secret"),
                user,
                plain.limits(),
                Set.of("KEY"),
                null,
                false,
                confinement,
                builds);
    }

    private ContainerSpec builder(Confinement team, String text) throws IOException {
        return spec(team.user(), team, WITH_CACHE, text);
    }

    private String output(ContainerSpec spec) throws Exception {
        Await.get(fixture.launch(spec).exited());
        return fixture.stdout(spec) + Files.readString(spec.sandbox().resolve("stderr"));
    }

    @Test
    void taskAndChecksHaveTheTeamsIdsAlsoAfterARestartOfTheAgent() throws Exception {
        String facts = "echo $(id -u) $(cat /proc/self/uid_map /proc/self/gid_map) ~root $(umask) $KEY"
                + " $(grep NoNewPrivs /proc/self/status)";
        ContainerSpec spec = builder(SHOP, facts + "; exec sleep 600");
        String expected =
                "0 " + "0 99911 1 1 3839295488 65536 ".repeat(2) + spec.sandbox() + " 0022 secret NoNewPrivs: 1";
        fixture.launch(spec);
        fixture.printed(spec, expected);

        fixture.restart();
        Container recovered = Await.get(fixture.containers.recover(spec)).orElseThrow();
        fixture.launched.set(0, recovered);

        assertThat(Await.get(recovered.execute(facts, Duration.ofMinutes(1))).output())
                .isEqualTo(expected);
    }

    @Test
    void buildsADockerfileAsDockerDoes() throws Exception {
        String said = output(builder(SHOP, """
                mkdir base && cp /bin/busybox base/sh && printf 'FROM scratch\\nCOPY sh /bin/\\n' >base/Dockerfile
                printf 'SHELL ["/bin/sh", "-o", "pipefail", "-c"]\\nRUN exit 3 | true\\n' >>base/Dockerfile
                buildah build base >log 2>&1 || grep -o 'exit status 3' log | head -n 1
                cat .config/containers/registries.conf.d/*
                """));

        assertThat(said).contains("exit status 3", "unqualified-search-registries = [\"docker.io\"]");
    }

    @Test
    @Needs(Need.UUTILS)
    void getsItsIdsWithUutilsToo() throws Exception {
        String script = Supervisor.install(folder, "image-builds.sh").toString();

        assertThat(TaskUsers.run(
                        "env",
                        "PATH=" + ShellTools.uutils() + ":" + Programs.PATH,
                        "/bin/sh",
                        script,
                        "enter",
                        "99911",
                        "3839295488",
                        "65536",
                        "cat",
                        "/proc/self/uid_map"))
                .hasValueSatisfying(map -> assertThat(map).contains("3839295488"));
    }

    @Test
    void seesNoMoreThanAnyConfinedTaskAndKeepsItsTemporaryFilesToItself() throws Exception {
        Files.writeString(fixture.work.resolve("marker"), "of the agent");
        Path temporary = Path.of("/var/tmp", UUID.randomUUID().toString());

        assertThat(output(builder(SHOP, """
                umount -l "$(cd ../.. && pwd)" 2>/dev/null || echo covered
                ls ../..
                [ -r /etc/shadow ] || echo closed
                echo own >%1$s && cat %1$s""".formatted(temporary))))
                .isEqualTo("covered\nbin\nmeta\nsandboxes\nvolume\nclosed\nown\n");
        assertThat(temporary).doesNotExist();
    }

    @Test
    void stoppingItEndsProcessesWithFurtherIds() throws Exception {
        ContainerSpec spec = builder(
                SHOP, "setsid setpriv --reuid=1000 sh -c 'trap \"\" TERM; echo $$ ready; exec sleep 600' & wait");
        Container container = fixture.launch(spec);
        fixture.printed(spec, "ready");
        long step = Long.parseLong(fixture.stdout(spec).split(" ")[0]);
        assertThat(Path.of("/proc/" + step + "/status")).content().contains("Uid:\t3839296487");

        container.stop(Duration.ZERO);

        Await.until("the end of the step", () -> new ProcessTable().find(step).isEmpty());
    }

    @Test
    void restoresItsAccountsInItsOwnNamespace() throws Exception {
        ContainerSpec spec = builder(SHOP, "echo ready; until [ -e dropped ] && id -u team-shop; do sleep 0.1; done");
        fixture.launch(spec);
        fixture.printed(spec, "ready");

        Commands.run("nsenter", "--mount", "--target=" + fixture.supervisor(spec), "umount", "-nl", "/etc/passwd");
        Files.createFile(spec.sandbox().resolve("dropped"));

        fixture.printed(spec, "99911");
    }

    @Test
    void layersKeepOwnersAndModesWhenTheVolumeIsHandedOverAgain() throws Exception {
        assertThat(output(builder(
                        SHOP,
                        "cd " + STORE
                                + "; touch app shadow su; chown 1000:1000 app; chown 0:42 shadow; chmod 4755 su")))
                .isEmpty();
        Files.writeString(volume.resolve("of-root"), "");
        assertThat(output(spec(SHOP.user(), SHOP, null, "stat -c %u cache/of-root")))
                .isEqualTo("99911\n");

        assertThat(output(builder(SHOP, "cd " + STORE + "; stat -c '%u:%g %a' app shadow su")))
                .isEqualTo("1000:1000 644\n0:42 644\n0:0 4755\n");
    }

    @Test
    void anotherTeamStartsWithoutTheImagesOfAVolume() throws Exception {
        output(builder(SHOP, "touch " + STORE + "/layer"));

        assertThat(output(builder(BANK, "ls cache/.buildah cache/.buildah/99912")))
                .isEqualTo("cache/.buildah:\n99912\nlock\n\ncache/.buildah/99912:\n");
    }

    @Test
    void aCopyOfTheVolumeStartsWithoutImages() throws Exception {
        output(builder(SHOP, "touch " + STORE + "/layer"));
        Path original = volume;
        volume = fixture.work.resolve("copy");
        Commands.run("cp", "-a", original.toString(), volume.toString());

        assertThat(output(builder(SHOP, "ls " + STORE))).startsWith("slipway: the cache was copied");
        assertThat(original.resolve(".buildah/99911/layer")).exists();
    }

    @Test
    void aFullCacheLosesOnlyItsImagesAndOnlyWhileNoOtherTaskUsesThem() throws Exception {
        String list = "ls cache " + STORE + " | xargs";
        ContainerSpec first = builder(
                SHOP, "touch cache/m2; head -c 9M /dev/urandom >" + STORE + "/layer; echo ready; exec sleep 600");
        Container running = fixture.launch(first);
        fixture.printed(first, "ready");
        assertThat(output(builder(SHOP, list))).isEqualTo("cache: m2 " + STORE + ": layer\n");

        running.stop(Duration.ZERO);
        Await.get(running.exited());

        assertThat(output(builder(SHOP, list)))
                .startsWith("cache: m2 " + STORE + ":\nslipway: the cache has 10 of 10 MiB");
    }

    @Test
    @Needs(Need.BUSYBOX)
    void anUnconfinedTaskOfRootBuildsWithTheSameStorageAndLeavesNoMounts() throws Exception {
        String printed = output(spec(null, null, WITH_CACHE, """
                mkdir app; cp "$(command -v busybox)" app
                printf 'FROM scratch\\nCOPY busybox /\\nUSER 1000\\nRUN ["/busybox", "id", "-u"]\\n' >app/Dockerfile
                buildah build --layers -t app app && buildah mount $(buildah from app)"""));

        assertThat(printed).contains("\n1000\n", "/volume/.buildah/0/");
        assertThat(Path.of("/proc/self/mountinfo")).content().doesNotContain(folder.toString());
    }

    @Test
    void mapsTheIdsAlsoWhereTheShellIsBash() {
        String script = fixture.work.resolve("bin/image-builds.sh").toString();

        assertThat(Commands.run(
                        "bash",
                        "--posix",
                        script,
                        "enter",
                        "99911",
                        "3839295488",
                        "65536",
                        "cat",
                        "/proc/self/gid_map"))
                .containsIgnoringWhitespaces("0 99911 1 1 3839295488 65536");
    }

    @Test
    void refusesAnotherUserAndAnAgentThatCannotMount() throws Exception {
        assertThatThrownBy(() -> fixture.launch(spec("daemon", SHOP, WITH_CACHE, "true")))
                .hasStackTraceContaining("cannot build images as the user 'daemon'");

        TaskIsolation users = new TaskIsolation(
                new TaskUsers(), NodeFolders.NONE, TaskIsolation.Level.USERS, fixture.work.resolve("bin"));
        fixture.containers.close();
        fixture.containers = new ProcessContainerizer(fixture.settings, users, fixture.loop, fixture.blocking);

        assertThat(users.canBuildImages()).isFalse();
        assertThatThrownBy(() -> fixture.launch(builder(SHOP, "true")))
                .hasStackTraceContaining("cannot build images on this agent: the agent is not root, or may not mount");
    }
}

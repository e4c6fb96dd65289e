package io.slipway.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.resources.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumesTest {
    private static final FrameworkId FRAMEWORK = new FrameworkId("f");

    @TempDir
    private Path work;

    private Path link(String agent) throws IOException {
        Path sandbox = Files.createDirectories(work.resolve("sandboxes/" + UUID.randomUUID()));
        return new Volumes(work)
                .link(
                        new AgentId(agent),
                        new Volumes.Place(FRAMEWORK, "app#data#0", null),
                        new PersistentVolume("app#data#0", "data", 1),
                        sandbox);
    }

    @Test
    void staysWithTheAgentThatItWasCreatedFor() throws IOException {
        Files.writeString(link("a1").resolve("kept"), "1");
        assertThat(link("a1").resolve("kept")).hasContent("1");
    }

    @Test
    void acceptsIdsThatAreLongerThanAFileName() throws IOException {
        for (int length : new int[] {248, 249, 255, 256, 300}) {
            PersistentVolume volume = new PersistentVolume("v".repeat(length), "data", 1);
            Volumes volumes = new Volumes(work);
            Path first = Files.createDirectories(work.resolve("sandboxes/" + length));
            Path second = Files.createDirectories(work.resolve("sandboxes/again-" + length));
            Files.writeString(
                    volumes.link(new AgentId("a1"), Volumes.Place.of(FRAMEWORK, volume, Resources.EMPTY), volume, first)
                            .resolve("kept"),
                    "1");
            assertThat(volumes.link(
                                    new AgentId("a1"),
                                    Volumes.Place.of(FRAMEWORK, volume, Resources.EMPTY),
                                    volume,
                                    second)
                            .resolve("kept"))
                    .hasContent("1");
            assertThat(volumes.link(
                            new AgentId("a2"),
                            Volumes.Place.of(FRAMEWORK, volume, Resources.EMPTY),
                            volume,
                            Files.createDirectories(work.resolve("x" + length))))
                    .isEmptyDirectory();
        }
    }

    @Test
    void keepsTheModeThatATaskHasSet() throws IOException {
        Path folder = link("a1");
        assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        link("a1");
        assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    /** Its data is old: while the agent was given up the instance went on elsewhere. */
    @Test
    void isMovedAwayWhenTheMachineHasANewAgentId() throws IOException {
        Files.writeString(link("a1").resolve("kept"), "1");

        Path fresh = link("a2");

        assertThat(fresh).isEmptyDirectory();
        assertThat(work.resolve("volumes-lost/a1/f/app#data#0/kept")).hasContent("1");
        Files.writeString(fresh.resolve("kept"), "2");
        assertThat(link("a2").resolve("kept")).hasContent("2");
        assertThat(link("a3")).isEmptyDirectory();
    }

    @Test
    void keepsAVolumeOfAnEarlierVersionWithoutAgentId() throws IOException {
        Path old = Files.createDirectories(new Volumes(work).folder(new Volumes.Place(FRAMEWORK, "app#data#0", null)));
        Files.writeString(old.resolve("kept"), "1");
        assertThat(link("a1").resolve("kept")).hasContent("1");
        assertThat(link("a2")).isEmptyDirectory();
    }

    @Test
    void isDeletedCompletely() throws IOException {
        Path folder = link("a1");
        new Volumes(work).destroy(FRAMEWORK, "app#data#0");
        assertThat(folder.getParent()).isEmptyDirectory();
    }

    @Test
    void aMissingDiskIsNotReplacedByAnEmptyFolder() throws IOException {
        Path disk = work.resolve("mnt");
        Volumes volumes = Volumes.of(work, Resources.parse("disk[MOUNT:" + disk + "]:10"));
        Volumes.Place place = new Volumes.Place(FRAMEWORK, "v", disk.toString());
        AgentId agent = new AgentId("a1");
        assertThatThrownBy(() -> volumes.provide(agent, place)).hasMessageContaining("mount or create it");
        Files.createDirectory(disk);
        assertThatThrownBy(() -> new Volumes(work).provide(agent, place))
                .hasMessageContaining("not in this agent's setting");

        Path folder = volumes.provide(agent, place);
        assertThat(folder).isDirectory().startsWith(disk);
        volumes.destroy(FRAMEWORK, "v");
        assertThat(folder).doesNotExist();
    }

    @Test
    void aVolumeWhoseFolderHasGoneIsNotCreatedAgain() throws IOException {
        Volumes volumes = new Volumes(work);
        AgentId agent = new AgentId("a");
        Volumes.Place own = new Volumes.Place(FRAMEWORK, "app#data#0-0123abcd", null);
        Volumes.Place foreign = new Volumes.Place(FRAMEWORK, "of-a-framework", null);
        volumes.provide(agent, own);
        volumes.provide(agent, foreign);
        volumes.files().delete(work.resolve("volumes"));

        assertThatThrownBy(() -> volumes.provide(agent, own))
                .hasMessageContainingAll("is missing", "slipway volume remove");
        assertThat(volumes.folder(own)).doesNotExist();
        assertThat(volumes.provide(agent, foreign)).isEmptyDirectory();
    }
}

package io.slipway.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.staging.DumpMark;
import io.slipway.agent.staging.FileTools;
import io.slipway.agent.staging.ForeignFiles;
import io.slipway.agent.staging.StagedVolume;
import io.slipway.agent.staging.Tar;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Archives of volumes, with the machine's tar. */
@Needs(Need.LINUX)
class StagedVolumeTest {
    private static final String LISTING = "find . -printf '%p %y %m %U:%G %n %l %T@\\n' | LC_ALL=C sort | cat -v";

    @TempDir
    Path folder;

    private Path volume;
    private Volumes volumes;
    private final Volumes.Place place = new Volumes.Place(new FrameworkId("f"), "db#" + "x".repeat(300) + "#0", null);

    @BeforeEach
    void provide() throws IOException {
        volumes = new Volumes(folder);
        volume = volumes.provide(new AgentId("a"), place);
    }

    private static String in(Path where, String script) {
        return Commands.run("sh", "-ec", "cd \"$0\"; " + script, where.toString());
    }

    private byte[] packed() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(Tar.pack(FileTools.own(), volume, out)).isTrue();
        return out.toByteArray();
    }

    @Test
    void theMarkOfADumpGoesWithItsContentAndEndsWithTheLastLoad() throws IOException {
        DumpMark mark = new DumpMark(volume);
        try (StagedVolume staged = new StagedVolume(ForeignFiles.NONE, volume)) {
            staged.hasOnly(List.of("a.sql", "b.sql"));
            assertThatThrownBy(() -> staged.replace(folder.resolve("no/such"))).isInstanceOf(IOException.class);
        }
        assertThat(mark.unloaded()).as("the content before has stayed").isEmpty();
        try (StagedVolume staged = new StagedVolume(ForeignFiles.NONE, volume)) {
            staged.hasOnly(List.of("a.sql", "b.sql"));
            staged.replace(folder.resolve("first"));
        }
        mark.loaded(List.of("a.sql"));
        assertThat(mark.unloaded(List.of("a.sql"))).isEmpty();
        assertThat(mark.unloaded(List.of("other"))).containsExactly("b.sql");

        DumpMark aside = new DumpMark(restore(packed()));
        assertThat(mark.unloaded()).isEmpty();
        assertThat(aside.unloaded()).containsExactly("b.sql");
        aside.loaded(List.of("b.sql"));
        assertThat(StagedVolume.beside(aside.volume(), "dump")).doesNotExist();
    }

    private Path restore(byte[] archive) throws IOException {
        Path aside = StoredVolumes.replaced(volume, "20260101T000000.000Z");
        try (StagedVolume staged = new StagedVolume(ForeignFiles.NONE, volume)) {
            staged.unpack(new ByteArrayInputStream(archive), false, false);
            staged.replace(aside);
        }
        return aside;
    }

    @Test
    void keepsOwnersModesLinksPipesHolesAndAnyName() throws IOException {
        in(
                volume,
                "mkdir -m 2770 d; echo x >d/a; ln d/a b; ln -s ../../.. up; mkfifo pipe; truncate -s 1G holes;"
                        + " touch \"$(printf 'caf\\351')\"; chmod 400 b; chmod 700 .; chown -h 999:998 . b up 2>/dev/null || :");
        String before = in(volume, LISTING);
        byte[] archive = packed();
        assertThat(archive.length).isLessThan(1 << 20);
        in(volume, "echo later >new");
        assertThat(restore(archive).resolve("new")).hasContent("later");
        assertThat(in(volume, LISTING)).isEqualTo(before);
        volumes.destroy(place.owner(), place.id());
        assertThat(new StoredVolumes(volumes).of("f", List.of())).isEmpty();
    }

    @Test
    void anUploadBringsNoSetuidProgramAndNoDevice() throws IOException {
        in(
                folder,
                "touch program; chmod 6755 program; tar -cf a.tar program -C /dev $([ $(id -u) != 0 ] || echo null) -C \"$0\" program");
        restore(Files.readAllBytes(folder.resolve("a.tar")));
        assertThat(in(volume, "stat -c '%n %a' *").strip()).isEqualTo("program 755");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ": >a.tar",
                "head -c 10240 /dev/zero >a.tar",
                "tar -cf b.tar x; head -c 1024 b.tar >a.tar",
                "tar -Pcf a.tar --transform s,x,../../../../../outside/x, x",
                "ln -s $PWD/outside l; tar -cf a.tar --transform 's,^x$,l/x,' l x"
            })
    void aBadArchiveChangesNothing(String making) throws IOException {
        in(folder, "mkdir outside; echo x >x; " + making);
        in(volume, "echo mine >data");
        assertThatThrownBy(() -> restore(Files.readAllBytes(folder.resolve("a.tar"))))
                .isInstanceOf(IOException.class);
        assertThat(volume.resolve("data")).hasContent("mine");
        assertThat(folder.resolve("outside")).isEmptyDirectory();
        assertThat(new StoredVolumes(volumes).unfinished()).isEmpty();
    }

    @Test
    void theNextTaskCompletesWhatACrashHasInterrupted() throws IOException {
        Files.writeString(
                Files.createDirectory(StagedVolume.beside(volume, "next")).resolve("restored"), "");
        Files.delete(volume);
        provide();
        Files.writeString(
                Files.createDirectory(StagedVolume.beside(volume, "seed")).resolve("seeded"), "");
        provide();
        assertThat(volume.toFile().list()).containsExactlyInAnyOrder("restored", "seeded");
    }

    @Test
    void listsTheVolumesOfAFormerAgent() throws IOException {
        Volumes.Place small = new Volumes.Place(place.owner(), "a#b#0", null);
        volumes.provide(new AgentId("old"), small);
        volumes.provide(new AgentId("new"), small);
        assertThat(new StoredVolumes(volumes).of("f", List.of(place.id())))
                .containsOnlyKeys(place.id(), "a#b#0", "a#b#0@old");
    }

    @Test
    @Needs(Need.ROOT)
    void aSecondContainerOfAPodDoesNotTakeAnEmptyVolumeFromTheFirst() throws IOException {
        in(volume, "chown 101:102 .");
        try (StagedVolume staged = new StagedVolume(ForeignFiles.NONE, volume)) {
            staged.fill();
        }
        assertThat(in(volume, "stat -c %u:%g:%a .").strip()).isEqualTo("101:102:750");
    }
}

package io.slipway.runtime.jdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkCopiesTest {
    private static final JdkUser DAEMON =
            new JdkUser(String.valueOf(ProcessHandle.current().pid()));

    @TempDir
    Path folder;

    private Path jdk;
    private JdkCopies copies;

    @BeforeEach
    void install() throws IOException {
        folder = folder.toRealPath();
        jdk = folder.resolve("jdk");
        copies = new JdkCopies(folder.resolve("copies"));
        assertThat(write("jdk/bin/java", "#!/bin/sh\n").toFile().setExecutable(true))
                .isTrue();
        write("jdk/lib/modules", "1");
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void aCopyOutlivesTheJdkAndItsLinkedFilesButFollowsTheAuthoritiesOfTheSystem() throws IOException {
        Files.createSymbolicLink(
                jdk.resolve("conf"), write("etc/java.security", "policy").getParent());
        Files.createSymbolicLink(jdk.resolve("lib/cacerts"), write("ssl/cacerts", "one"));
        Files.createSymbolicLink(jdk.resolve("lib/src.zip"), Path.of("nowhere"));
        Files.createSymbolicLink(jdk.resolve("lib/loop"), jdk);
        Path home = copies.provide(jdk, DAEMON);
        write("ssl/cacerts", "one more");
        assertThat(copies.provide(jdk, DAEMON)).isEqualTo(home);
        assertThat(JdkCopy.at(home).orElseThrow().isReplaced()).isFalse();

        write("jdk/lib/modules", "written in place");
        FileTree.delete(jdk);
        FileTree.delete(folder.resolve("etc"));

        assertThat(home.resolve("lib/modules")).hasContent("1");
        assertThat(home.resolve("conf/java.security")).hasContent("policy");
        assertThat(home.resolve("lib/cacerts")).hasContent("one more");
        assertThat(JdkCopy.at(home).orElseThrow().isReplaced()).isTrue();
        assertThat(copies.provide(home, DAEMON)).isEqualTo(home);
    }

    @Test
    void eachChangeGivesANewCopyAndOnlyThoseWithoutUsersAreDeleted() throws IOException {
        Path ofDaemon = copies.provide(jdk, DAEMON);
        write("jdk/conf/java.security", "stricter");
        Path records = write("task", "");
        Path ofTask = copies.provide(jdk, JdkUser.of(records));
        write("jdk/lib/modules", "22");
        Path third = copies.provide(jdk, new JdkUser("999999999"));
        assertThat(copies.all()).extracting(JdkCopy::home).containsExactlyInAnyOrder(ofDaemon, ofTask, third);

        Files.delete(records);
        write("copies/copy.partial/home/lib/modules", "of a process that was killed");
        Path moved = copies.provide(Files.move(jdk, folder.resolve("moved")), DAEMON);

        assertThat(copies.all()).extracting(JdkCopy::home).containsExactlyInAnyOrder(ofDaemon, moved);
    }

    @Test
    void keepsNoCopyThatDoesNotStartOrWasMadeDuringAnUpdate() throws IOException {
        write("jdk/bin/java", "#!/bin/sh\nexit 1");
        assertThatThrownBy(() -> copies.provide(jdk, DAEMON)).hasMessage("its copy does not start");
        write("jdk/bin/java", "#!/bin/sh\necho more >>'" + jdk + "/lib/modules'");
        assertThatThrownBy(() -> copies.provide(jdk, DAEMON)).hasMessage("it is being updated");
        assertThat(copies.folder().toFile().list()).containsExactly("lock");
    }

    @Test
    void aVariableMovesThemOrSwitchesThemOff() {
        assertThat(JdkCopies.of(Map.of(JdkCopies.VARIABLE, folder + "/copies"))).contains(copies);
        assertThat(JdkCopies.of(Map.of(JdkCopies.VARIABLE, "none"))).isEmpty();
    }
}

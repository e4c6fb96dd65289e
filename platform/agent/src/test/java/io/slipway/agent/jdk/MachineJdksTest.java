package io.slipway.agent.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.jdk.JdkCopies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineJdksTest {
    @TempDir
    Path folder;

    private Path first;
    private MachineJdks jdks;

    @BeforeEach
    void search() throws IOException {
        folder = folder.toRealPath();
        first = install("own/jdk", "17.0.9");
        jdks = new MachineJdks(
                new JdkSearch(Map.of("JAVA_HOME", first.toString()), List.of(folder.resolve("usual")), null),
                Optional.of(new JdkCopies(folder.resolve("copies"))),
                List.of());
    }

    private Path install(String name, String version) throws IOException {
        Path home = folder.resolve(name);
        Files.writeString(Files.createDirectories(home.resolve("lib")).resolve("modules"), version);
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        Path java =
                Files.writeString(Files.createDirectories(home.resolve("bin")).resolve("java"), "#!/bin/sh\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        return home;
    }

    private Jdk start(String task, String label) throws IOException {
        return jdks.provide(label, Files.createDirectory(folder.resolve(task))).orElseThrow();
    }

    @Test
    void theNextTaskGetsAMovedOrANewerJdk() throws IOException {
        Path moved = Files.move(first, first.resolveSibling("moved"));
        assertThat(start("a", null).home()).isEqualTo(moved);
        install("usual/newer", "17.0.21");
        assertThat(start("b", "17").home().resolve("lib/modules"))
                .startsWith(folder.resolve("copies"))
                .hasContent("17.0.21");
    }

    @Test
    void aMovedJdkIsNotSoughtWhereEveryUserMayWrite() throws IOException {
        Files.setPosixFilePermissions(first.getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.move(first, first.resolveSibling("moved"));
        assertThat(jdks.provide(null, folder)).isEmpty();
    }

    @Test
    void theCopyOfARemovedJdkServesOnlyWhereNoOtherFits() throws IOException {
        Jdk copy = start("a", "17");
        FileTree.delete(first);
        install("usual/older", "11.0.2");
        assertThat(start("b", "17")).isEqualTo(copy);
        assertThat(jdks.usable().toFetch("17")).isEmpty();
        assertThat(start("c", "11-").major()).isEqualTo(11);
    }

    @Test
    void aTaskStartsWithoutACopyIfNoneCanBeMade() throws IOException {
        Files.createFile(folder.resolve("copies"));
        assertThat(start("a", "17").home()).isEqualTo(first);
        assertThat(jdks.describe()).contains("cannot be copied", JdkCopies.VARIABLE);
    }

    @Test
    void anAgentWhoseOwnJdkWasDeletedIsUnhealthy() {
        JdkWatch watch = new JdkWatch(jdks, "node-1", Runnable::run);

        assertThat(watch.health(folder).healthy()).isTrue();
        assertThat(watch.health(folder.resolve("gone")).healthy()).isFalse();
    }

    @Test
    void aProblemNamesTheTasksFromBeforeAnUpdateUntilTheyEnd() throws IOException {
        JdkWatch watch = new JdkWatch(jdks, "node-1", Runnable::run);
        JdkWatch.Task before = new JdkWatch.Task("shop_web.instance-a._app.1", folder.resolve("a"), true);
        JdkWatch.Task after = new JdkWatch.Task("shop_web.instance-b._app.1", folder.resolve("b"), true);
        start("a", "17");
        watch.check(List.of(before));
        assertThat(watch.health().problems()).isEmpty();

        install("own/jdk", "17.0.21");
        start("b", "17");
        watch.check(List.of(before, after));
        assertThat(watch.health().problems()).singleElement().satisfies(problem -> {
            assertThat(problem.path()).isEqualTo("/shop/web");
            assertThat(problem.next()).isEqualTo("slipway service shop/web restart");
            assertThat(problem.cause()).contains(first + " on node-1").endsWith(": " + before.id());
        });

        watch.check(List.of(after));
        assertThat(watch.health().problems()).isEmpty();
    }
}

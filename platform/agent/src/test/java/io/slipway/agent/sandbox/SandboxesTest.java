package io.slipway.agent.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxesTest {
    private static final Instant NOW = Instant.parse("2026-01-08T00:00:00Z");

    @TempDir
    Path work;

    private Path sandbox(String task, String container, Duration age) throws Exception {
        Sandboxes sandboxes = new Sandboxes(work);
        Path sandbox =
                sandboxes.of(new AgentId("a"), new FrameworkId("f"), new TaskId(task), new ContainerId(container));
        sandboxes.create(sandbox, task.equals("shared") ? System.getProperty("user.name") : "somebody");
        Path log = Files.writeString(sandbox.resolve("stdout"), "x");
        FileTime changed = FileTime.from(NOW.minus(age));
        Files.setLastModifiedTime(log, changed);
        Files.setLastModifiedTime(sandbox, changed);
        return sandbox;
    }

    @Test
    void hasTheSamePathsAsMesos() throws Exception {
        Path sandbox = sandbox("t.1", "c", Duration.ZERO);
        assertThat(sandbox).isEqualTo(work.resolve("slaves/a/frameworks/f/executors/t.1/runs/c"));
        Path second = sandbox("t.1", "c2", Duration.ZERO);
        assertThat(sandbox.resolveSibling("latest").toRealPath()).isEqualTo(second.toRealPath());
    }

    @Test
    void deniesOtherUsersToListASandbox() throws Exception {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(sandbox("own", "c", Duration.ZERO))))
                .isEqualTo("rwxr-x---");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(sandbox("shared", "c", Duration.ZERO))))
                .as("a task that changes its user itself passes through")
                .isEqualTo("rwx--x--x");
    }

    @Test
    void encodesNamesThatWouldLeaveTheFolder() {
        assertThat(PathNames.encode("../x")).isEqualTo("%2E.%2Fx");
        assertThat(PathNames.encode("..")).isEqualTo("%2E.");
        assertThat(PathNames.encode("app#data#0")).isEqualTo("app#data#0");
        assertThat(PathNames.encode("a%2Fb")).isEqualTo("a%252Fb");
        assertThat(PathNames.encode("é\0")).isEqualTo("%C3%A9%00");
        assertThatThrownBy(() -> PathNames.encode("x".repeat(256))).hasMessageContaining("cannot name a folder");
        assertThatThrownBy(() -> PathNames.encode("")).hasMessageContaining("cannot name a folder");
    }

    /** Marathon's ids of tasks grow with each task of an instance. */
    @Test
    void shortensIdsThatAreLongerThanAFileName() throws Exception {
        String instance = "a".repeat(202) + ".instance-00000000-0000-0000-0000-000000000000._app.";
        Path ninth = sandbox(instance + 9, "c", Duration.ZERO);
        assertThat(ninth.getParent().getParent().getFileName()).hasToString(instance + 9);
        Path tenth = sandbox(instance + 10, "c", Duration.ZERO);
        Path eleventh = sandbox(instance + 11, "c", Duration.ZERO);
        assertThat(Set.of(ninth, tenth, eleventh)).hasSize(3).allMatch(Files::isDirectory);
        assertThat(new Sandboxes(work)
                        .latest(new AgentId("a"), "f", instance + 10)
                        .toRealPath())
                .isEqualTo(tenth.toRealPath());
    }

    @Test
    @Needs(Need.ROOT)
    void takesBackTheOwnershipOfASandbox() throws Exception {
        Path sandbox = sandbox("early", "c", Duration.ZERO);
        Files.setAttribute(sandbox, "unix:uid", 65534);
        sandbox("early", "c", Duration.ZERO);
        assertThat(Files.getAttribute(sandbox, "unix:uid")).isEqualTo(0);
    }

    @Test
    void deletesLinksAndNotTheirTargets() throws Exception {
        Path outside = Files.createDirectories(work.resolve("outside/deep"));
        Path folder = Files.createDirectories(work.resolve("tree/a/b"));
        Files.writeString(folder.resolve("file"), "x");
        Files.createSymbolicLink(folder.resolve("link"), outside.getParent());
        Files.createSymbolicLink(folder.resolve("dangling"), Path.of("/nowhere"));
        SandboxCollector.deleteTree(work.resolve("tree"));
        assertThat(work.resolve("tree")).doesNotExist();
        assertThat(outside).exists();
    }

    @Test
    void deletesOldSandboxesButNotThoseInUse() throws Exception {
        Path old = sandbox("old", "c1", Duration.ofDays(8));
        Path used = sandbox("used", "c2", Duration.ofDays(8));
        Path young = sandbox("young", "c3", Duration.ofDays(6));
        Path outside = Files.writeString(work.resolve("outside"), "x");
        Files.createSymbolicLink(old.resolve("link"), outside);
        Files.setLastModifiedTime(old, FileTime.from(NOW.minus(Duration.ofDays(8))));
        SandboxCollector collector = new SandboxCollector(work.resolve("slaves"), Duration.ofDays(7), 100);
        assertThat(collector.collect(Set.of(used), NOW, () -> 0)).isEqualTo(1);
        assertThat(old.getParent().getParent()).doesNotExist();
        assertThat(used).exists();
        assertThat(young).exists();
        assertThat(outside).exists();
    }

    @Test
    void keepsTheNewestOfManySandboxes() throws Exception {
        Path first = sandbox("t", "c1", Duration.ofDays(3));
        Path second = sandbox("t", "c2", Duration.ofDays(2));
        Path third = sandbox("t", "c3", Duration.ofDays(1));
        SandboxCollector collector = new SandboxCollector(work.resolve("slaves"), Duration.ofDays(7), 1);
        assertThat(collector.collect(Set.of(), NOW, () -> 0)).isEqualTo(2);
        assertThat(first).doesNotExist();
        assertThat(second).doesNotExist();
        assertThat(third).exists();
        assertThat(third.resolveSibling("latest")).exists();
    }

    @Test
    void deletesTheOldestWhileTheDiskIsNearlyFullButNothingInUseOrYoung() throws Exception {
        Path used = sandbox("used", "c0", Duration.ofDays(5));
        Path first = sandbox("t", "c1", Duration.ofDays(3));
        Path second = sandbox("t", "c2", Duration.ofDays(2));
        Path third = sandbox("t", "c3", Duration.ofDays(1));
        Path young = sandbox("begun", "c4", Duration.ofSeconds(59));
        Path data = Files.createDirectories(work.resolve("volumes/f/data"));
        Files.createSymbolicLink(first.resolve("data"), data);
        Files.writeString(data.resolve("kept"), "kept");
        Files.setLastModifiedTime(first, FileTime.from(NOW.minus(Duration.ofDays(3))));
        SandboxCollector collector = new SandboxCollector(work.resolve("slaves"), Duration.ofDays(7), 100);
        assertThat(collector.collect(Set.of(used), NOW, () -> Files.exists(second) ? 1 : 0))
                .isEqualTo(2);
        assertThat(first).doesNotExist();
        assertThat(third).exists();
        assertThat(collector.collect(Set.of(used), NOW, () -> 1)).isEqualTo(1);
        assertThat(List.of(used, young, data.resolve("kept")))
                .allSatisfy(path -> assertThat(path).exists());
    }
}

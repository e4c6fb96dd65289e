package io.slipway.agent.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxPurgeTest {
    private static final Instant REMOVED = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir
    Path root;

    private Path sandbox(String task, int seconds) throws IOException {
        Path run = Files.createDirectories(root.resolve("a/frameworks/f/executors/" + PathNames.fit(task) + "/runs/c"));
        Files.setLastModifiedTime(run.getParent(), FileTime.from(REMOVED.plusSeconds(seconds)));
        return run;
    }

    @Test
    void deletesOnlyWhatTheRemovedTeamHasLeft() throws IOException {
        List<Path> old = List.of(
                sandbox("shop_db.instance-1._app.1", -1),
                sandbox("shop_pod.instance-1", -1),
                sandbox("shop.report_20251231000000abcde.1", -1),
                sandbox("shop_spark@driver-1", -1),
                sandbox("shop_" + "x".repeat(300) + ".instance-1._app.1", -1));
        Path used = sandbox("shop_db.instance-2._app.1", -1);
        List<Path> others = List.of(
                used,
                sandbox("shop_db.instance-3._app.1", 1),
                sandbox("shopping_db.instance-1._app.1", -1),
                sandbox("any", -1));
        assertThat(new SandboxCollector(root, Duration.ofDays(1), 100).purge(Map.of("shop", REMOVED), Set.of(used)))
                .isEqualTo(1);
        assertThat(old).noneMatch(Files::exists);
        assertThat(others).allMatch(Files::exists);
    }
}

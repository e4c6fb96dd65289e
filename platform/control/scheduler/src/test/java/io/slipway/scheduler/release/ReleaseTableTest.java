package io.slipway.scheduler.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleasePolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReleaseTableTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final PathId WEB = PathId.absolute("/web");
    private static final ReleasePolicy OPTIONS =
            new ReleasePolicy(ReleasePolicy.Strategy.ROLLING, false, Duration.ofSeconds(60), 3, Duration.ofSeconds(5));

    private final ReleaseTable table = new ReleaseTable();

    private Release begin(String id, PathId... apps) {
        TreeMap<PathId, Release.AppChange> changes = new TreeMap<>();
        for (PathId app : apps) {
            changes.put(app, new Release.AppChange(null, NOW, NOW, 1));
        }
        Release release = Release.started(id, new Release.Plan(OPTIONS, NOW, changes, new TreeMap<>()), "d-" + id);
        table.put(release);
        return release;
    }

    private void end(Release release) {
        table.updateStatus(release.id(), release.status().succeeded(NOW));
    }

    @Test
    void forgetsTheOldestOfEachApp() {
        end(begin("other", PathId.absolute("/other")));
        for (int i = 0; i < ReleaseTable.PER_APP_MAX + 3; i++) {
            end(begin("r" + i, WEB));
        }

        assertThat(table.all()).hasSize(ReleaseTable.PER_APP_MAX + 1);
        assertThat(table.get("other")).isPresent();
        assertThat(table.get("r2")).isEmpty();
        assertThat(table.get("r3")).isPresent();
        assertThat(table.startedBy("d-r3")).isEqualTo(table.get("r3"));
    }

    @Test
    void keepsNoMoreThanSoManyAppsButAllThatIsUnderWay() {
        PathId[] many = IntStream.range(0, 600)
                .mapToObj(i -> PathId.absolute("/app" + i))
                .toArray(PathId[]::new);
        begin("active", many);
        end(begin("first", many));
        end(begin("second", many));

        assertThat(table.all()).extracting(Release::id).containsExactly("active", "second");
        assertThat(table.active()).extracting(Release::id).containsExactly("active");
    }

    @Test
    void countsFailuresOfTheVersionThatIsReleased() {
        Release release = begin("r", WEB);
        table.failed(WEB, NOW.minusMillis(1));
        table.failed(PathId.absolute("/other"), NOW);
        table.failed(WEB, NOW);

        assertThat(table.get("r").orElseThrow().status().failures()).isEqualTo(1);
        for (int i = 0; i < 5; i++) {
            table.failed(WEB, NOW);
        }
        assertThat(table.get("r").orElseThrow().status().failures())
                .as("no more than decide")
                .isEqualTo(3);
        end(release);
        table.failed(WEB, NOW);
        assertThat(table.get("r").orElseThrow().status().failures()).isZero();
    }

    @Test
    void keepsFewerFailedReleasesWithLargeJobs() {
        end(begin("plain", PathId.absolute("/other")));
        PlannedJob job = new PlannedJob(
                AppDefinition.of(WEB.child("job")).cmd("x".repeat(2_000_000)).build(), List.of(), List.of(), 1);
        for (int i = 0; i < 5; i++) {
            Release.Plan plan = new Release.Plan(
                    OPTIONS,
                    NOW,
                    new TreeMap<>(Map.of(WEB, new Release.AppChange(null, NOW, NOW, 1))),
                    new TreeMap<>(),
                    List.of(job, job, job));
            Release release = Release.started("r" + i, plan, "d" + i);
            table.put(release);
            table.updateStatus(release.id(), ReleaseMachine.aborted(release, false, NOW));
        }

        assertThat(table.all()).extracting(Release::id).containsExactly("plain", "r3", "r4");
    }
}

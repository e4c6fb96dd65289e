package io.slipway.overview.rows;

import io.slipway.json.Json;
import io.slipway.marathonapi.PathId;
import io.slipway.overview.list.Row;
import io.slipway.scheduler.release.JobStatus;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.Stage;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.util.List;
import java.util.Map;

/** Releases that are under way, and the last ones that have ended. */
public final class ReleaseRows {
    private ReleaseRows() {}

    /** @param service only the releases of this app; the root for all */
    public static List<Row> of(SchedulerSnapshot snapshot, PathId service) {
        return snapshot.releases().stream()
                .filter(release -> service.isRoot() || release.plan().apps().containsKey(service))
                .map(ReleaseRows::row)
                .toList();
    }

    private static Row row(Release release) {
        ReleaseStatus status = release.status();
        List<String> apps =
                release.plan().apps().keySet().stream().map(PathId::toString).toList();
        return new Row(
                release.id(),
                status.state().text(),
                String.join(" ", apps),
                Map.of("started", release.plan().startedAt()),
                json -> {
                    Stage stage = status.stage();
                    ReleaseStatus.Problem problem = status.problem();
                    json.put(
                                    "strategy",
                                    release.plan()
                                            .policy()
                                            .write()
                                            .path("strategy")
                                            .asText())
                            .put(
                                    "note",
                                    problem != null
                                            ? problem.message()
                                            : status.pendingJob()
                                                    .map(JobStatus::describe)
                                                    .orElse(stage != null && status.isStaged() ? stage.describe() : ""))
                            .put("serviceCount", apps.size())
                            .set("services", Json.texts(apps.stream().limit(5).toList()));
                });
    }
}

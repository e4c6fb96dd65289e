package io.slipway.scheduler.http;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.paths.Tree;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseJob;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.release.Stage;
import io.slipway.scheduler.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A release in the API. */
record ReleaseView(
        String id,
        String state,
        String startedAt,
        String since,
        boolean ended,
        int failedTasks,
        Optional<Problem> problem,
        Optional<Problem> rollbackProblem,
        Optional<Progress> stage,
        Optional<List<Job>> jobs,
        List<String> deployments,
        List<App> apps,
        Optional<List<ChangeView>> changes,
        Optional<List<String>> warnings,
        Optional<List<WarningView>> codedWarnings,
        @JsonAnyGetter @Tree("ReleasePolicy") Map<String, JsonNode> policy) {
    record Problem(String kind, String message) {
        static Optional<Problem> of(ReleaseStatus.@Nullable Problem problem) {
            return Optional.ofNullable(problem)
                    .map(one -> new Problem(one.kind().text(), one.message()));
        }
    }

    /** @param step counted from 1 */
    record Progress(String phase, int step, int weight, String since, String note, List<Result> results) {
        static Progress of(Stage stage) {
            return new Progress(
                    stage.phase().text(),
                    stage.step() + 1,
                    stage.weight(),
                    Timestamps.format(stage.since()),
                    stage.note(),
                    stage.results().stream()
                            .map(one -> new Result(one.check(), one.verdict().text(), one.message()))
                            .toList());
        }
    }

    record Result(String check, String verdict, String message) {}

    record Job(String id, String run, String state, String since, String note) {}

    /** @param settled only while it runs two versions: whether each serves with the instances that it should have */
    record App(
            String id,
            String version,
            Optional<String> versionBefore,
            Optional<List<String>> urls,
            Optional<Boolean> settled) {}

    private static <T> Optional<List<T>> unlessEmpty(List<T> list) {
        return list.isEmpty() ? Optional.empty() : Optional.of(list);
    }

    static ReleaseView of(Snapshot snapshot, Release release) {
        return of(snapshot, release, app -> List.of(), List.of(), List.of(), List.of());
    }

    /** @param urls those of an app; only a live release shows them */
    static ReleaseView of(
            Snapshot snapshot,
            Release release,
            Function<PathId, List<String>> urls,
            List<ChangeView> changes,
            List<String> warnings,
            List<WarningView> coded) {
        ReleaseStatus status = release.status();
        List<Job> jobs = status.jobs().stream()
                .map(job -> new Job(
                        ReleaseJob.jobId(job.id()),
                        release.runId(),
                        job.phase().text(),
                        Timestamps.format(job.since()),
                        job.note()))
                .toList();
        List<App> apps = new ArrayList<>();
        Set<PathId> divided = status.state() == ReleaseStatus.State.DEPLOYING
                ? Split.of(release).keySet()
                : Set.of();
        release.plan()
                .apps()
                .forEach((id, change) -> apps.add(new App(
                        id.toString(),
                        Timestamps.format(change.version()),
                        Optional.ofNullable(change.versionBefore()).map(Timestamps::format),
                        unlessEmpty(status.state() == ReleaseStatus.State.LIVE ? urls.apply(id) : List.of()),
                        Optional.of(id).filter(divided::contains).map(app -> snapshot.isSettled(release, app)))));
        Map<String, JsonNode> policy = new LinkedHashMap<>();
        release.plan().policy().write().forEachEntry(policy::put);
        return new ReleaseView(
                release.id(),
                status.state().text(),
                Timestamps.format(release.plan().startedAt()),
                Timestamps.format(status.since()),
                status.state().isEnd(),
                status.failures(),
                Problem.of(status.problem()),
                Problem.of(status.rollbackProblem()),
                Optional.ofNullable(status.stage()).map(Progress::of),
                unlessEmpty(jobs),
                List.copyOf(status.deployments()),
                apps,
                unlessEmpty(changes),
                unlessEmpty(warnings),
                unlessEmpty(coded),
                policy);
    }
}

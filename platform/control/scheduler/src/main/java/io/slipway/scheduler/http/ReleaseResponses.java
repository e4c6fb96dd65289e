package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.Release;
import io.slipway.client.ReleasePlan;
import io.slipway.client.ReleasePlan.AppChange;
import io.slipway.client.ReleasePlan.CodedWarning;
import io.slipway.client.json.Json;
import io.slipway.marathonapi.DeploymentJson;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseJob;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.marathonapi.Timestamps;
import io.slipway.runtime.codes.Warning;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.operations.ReleaseChange;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.release.Stage;
import io.slipway.scheduler.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes releases and their plans for the API. */
final class ReleaseResponses {
    private ReleaseResponses() {}

    /**
     * @param urls those of an app; only a live release shows them
     * @param plan only that of a release which has just started has content
     */
    static Release of(
            Snapshot snapshot,
            io.slipway.scheduler.release.Release release,
            Function<PathId, List<String>> urls,
            Optional<ReleasePlan> plan) {
        ReleaseStatus status = release.status();
        List<Release.JobStatus> jobs = status.jobs().stream()
                .map(job -> new Release.JobStatus(
                        ReleaseJob.jobId(job.id()),
                        release.runId(),
                        job.phase().text(),
                        Timestamps.format(job.since()),
                        job.note()))
                .toList();
        List<Release.AppStatus> apps = new ArrayList<>();
        Set<PathId> divided = status.state() == ReleaseStatus.State.DEPLOYING
                ? Split.of(release).keySet()
                : Set.of();
        release.plan()
                .apps()
                .forEach((id, change) -> apps.add(new Release.AppStatus(
                        id.toString(),
                        Timestamps.format(change.version()),
                        Optional.ofNullable(change.versionBefore()).map(Timestamps::format),
                        status.state() == ReleaseStatus.State.LIVE ? urls.apply(id) : List.of(),
                        Optional.of(id).filter(divided::contains).map(app -> snapshot.isSettled(release, app)))));
        return new Release(
                release.id(),
                status.state().text(),
                Timestamps.format(release.plan().startedAt()),
                Timestamps.format(status.since()),
                status.state().isEnd(),
                status.failures(),
                Optional.ofNullable(status.problem()).map(ReleaseResponses::problem),
                Optional.ofNullable(status.rollbackProblem()).map(ReleaseResponses::problem),
                Optional.ofNullable(status.stage()).map(ReleaseResponses::stage),
                jobs,
                List.copyOf(status.deployments()),
                apps,
                plan.map(ReleasePlan::changes).orElse(List.of()),
                plan.map(ReleasePlan::warnings).orElse(List.of()),
                plan.map(ReleasePlan::codedWarnings).orElse(List.of()),
                tree(release.plan().policy().write()).fields());
    }

    private static Release.Problem problem(ReleaseStatus.Problem problem) {
        return new Release.Problem(problem.kind().text(), problem.message());
    }

    private static Release.Stage stage(Stage stage) {
        return new Release.Stage(
                stage.phase().text(),
                stage.step() + 1,
                stage.weight(),
                Timestamps.format(stage.since()),
                stage.note(),
                stage.results().stream()
                        .map(one -> new Release.CheckResult(
                                one.check(), one.verdict().text(), one.message()))
                        .toList());
    }

    /** @param ofFields the warnings that are also in header fields */
    static ReleasePlan plan(SchedulerApi.StartedRelease started, List<Warning> ofFields) {
        return new ReleasePlan(
                true,
                started.release() == null
                        ? tree(DeploymentJson.steps(started.deployment().steps()))
                                .items()
                        : List.of(),
                started.changes().stream().map(ReleaseResponses::change).toList(),
                started.warnings(),
                Stream.concat(ofFields.stream(), started.coded().stream())
                        .map(one -> new CodedWarning(one.code().text(), one.message(), one.app(), one.subject()))
                        .toList());
    }

    private static AppChange change(ReleaseChange change) {
        Optional<RunSpec> before = Optional.ofNullable(change.before())
                .filter(old -> change.restarts() || Versions.between(old, change.after()) == Versions.Change.SCALING);
        String action = change.before() == null
                ? "create"
                : change.restarts() ? "restart" : before.isPresent() ? "update" : "none";
        return new AppChange(
                change.after().id().toString(),
                action,
                change.reasons(),
                before.map(old -> tree(RunSpecJson.write(old))).orElse(Json.MISSING),
                before.isEmpty() ? Json.MISSING : tree(RunSpecJson.write(change.after())));
    }

    private static Json tree(JsonNode node) {
        return Json.parse(node.toString());
    }
}

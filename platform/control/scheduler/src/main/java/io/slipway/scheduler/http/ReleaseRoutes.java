package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.DeploymentJson;
import io.slipway.marathonapi.ReleaseJob;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.Steering;
import io.slipway.scheduler.release.JobStatus;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.Stage;
import io.slipway.scheduler.snapshot.Snapshot;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** {@code /slipway/v1/releases}: an API of Slipway's own, with the errors of Marathon's. */
final class ReleaseRoutes {
    static final String RESOURCE = "/slipway/v1/releases";
    private static final Set<String> ACTIONS = Set.of("abort", "promote", "hold", "retry");

    private final SchedulerApi scheduler;

    ReleaseRoutes(SchedulerApi scheduler) {
        this.scheduler = scheduler;
    }

    CompletableFuture<HttpResponse> handle(Route route) {
        if (route.isEmpty()) {
            route.allow(Set.of("GET", "POST"));
            return route.method().equals("GET") ? list(route) : create(route);
        }
        if (route.parts().size() == 2 && ACTIONS.contains(route.part(0))) {
            return route.only("POST", () -> act(route, route.part(0), route.part(1)));
        }
        return route.only(
                "GET", () -> AppRoutes.done(answer(route.seen(scheduler), 200, String.join("/", route.parts()))));
    }

    private CompletableFuture<HttpResponse> list(Route route) {
        ObjectNode body = Json.object();
        ArrayNode list = body.putArray("releases");
        route.seen(scheduler).releases().forEach(release -> list.insert(0, write(release)));
        return AppRoutes.done(Answers.json(200, body));
    }

    private CompletableFuture<HttpResponse> create(Route route) {
        AppRequests requests = new AppRequests(route.additions(scheduler));
        ReleaseRequest wanted = requests.release(requests.read(route.request().body()), UnsupportedPods::check);
        Unsupported.check(wanted.jobs().stream().map(ReleaseJob::given).toList());
        Warnings warnings = Warnings.of(
                        requests, wanted.apps(), scheduler.snapshot().root())
                .and(wanted.pods(), scheduler.snapshot().root());
        return scheduler
                .release(wanted, route.options())
                .thenApply(started -> warnings.on(answer(started), started.deployment()));
    }

    private HttpResponse.Full answer(SchedulerApi.StartedRelease started) {
        String id = started.release();
        return id == null
                ? Answers.json(
                        200,
                        Json.object()
                                .put("runsJobs", true)
                                .set(
                                        "steps",
                                        DeploymentJson.steps(
                                                started.deployment().steps())))
                : Answers.with(answer(201, id), "Location", RESOURCE + "/" + id);
    }

    private CompletableFuture<HttpResponse> act(Route route, String action, String id) {
        if (action.equals("retry")) {
            return scheduler.retryRelease(id, route.options()).thenApply(this::answer);
        }
        Steering promote = route.flag("full", false) ? Steering.PROMOTE_FULLY : Steering.PROMOTE;
        CompletableFuture<Void> decided = action.equals("abort")
                ? scheduler.abortRelease(id, route.flag("rollback", true), route.options())
                : scheduler.steerRelease(
                        id, action.equals("hold") ? Steering.HOLD : promote, step(route), route.options());
        return decided.thenApply(done -> answer(200, id));
    }

    private static OptionalInt step(Route route) {
        Optional<String> step = route.request().query().first("step");
        if (step.filter(text -> !text.matches("\\d{1,4}")).isPresent()) {
            throw new ApiError(400, "The parameter step is '" + step.get() + "'; expected the number of a step.");
        }
        return step.stream().mapToInt(Integer::parseInt).findFirst();
    }

    private HttpResponse.Full answer(int status, String id) {
        return answer(scheduler.snapshot(), status, id);
    }

    private static HttpResponse.Full answer(Snapshot snapshot, int status, String id) {
        return snapshot.releases().stream()
                .filter(release -> release.id().equals(id))
                .findFirst()
                .map(release -> Answers.json(status, write(release)))
                .orElseThrow(() -> ApiError.unknownRelease(id));
    }

    private static ObjectNode write(Release release) {
        ReleaseStatus status = release.status();
        ObjectNode json = Json.object()
                .put("id", release.id())
                .put("state", status.state().text())
                .put("startedAt", Timestamps.format(release.plan().startedAt()))
                .put("since", Timestamps.format(status.since()))
                .put("ended", status.state().isEnd())
                .put("failedTasks", status.failures());
        put(json, "problem", status.problem());
        put(json, "rollbackProblem", status.rollbackProblem());
        if (status.stage() != null) {
            json.set("stage", write(status.stage()));
        }
        for (JobStatus job : status.jobs()) {
            json.withArrayProperty("jobs")
                    .addObject()
                    .put("id", ReleaseJob.jobId(job.id()))
                    .put("run", release.runId())
                    .put("state", job.phase().text())
                    .put("since", Timestamps.format(job.since()))
                    .put("note", job.note());
        }
        ArrayNode deployments = json.putArray("deployments");
        status.deployments().forEach(deployments::add);
        ArrayNode apps = json.putArray("apps");
        release.plan().apps().forEach((id, change) -> {
            ObjectNode app =
                    apps.addObject().put("id", id.toString()).put("version", Timestamps.format(change.version()));
            if (change.versionBefore() != null) {
                app.put("versionBefore", Timestamps.format(change.versionBefore()));
            }
        });
        return json.setAll(release.plan().policy().write());
    }

    private static ObjectNode write(Stage stage) {
        return Json.object()
                .put("phase", stage.phase().text())
                .put("step", stage.step() + 1)
                .put("weight", stage.weight())
                .put("since", Timestamps.format(stage.since()))
                .put("note", stage.note())
                .set(
                        "results",
                        Json.array(
                                stage.results(),
                                result -> Json.object()
                                        .put("check", result.check())
                                        .put("verdict", result.verdict().text())
                                        .put("message", result.message())));
    }

    private static void put(ObjectNode json, String field, ReleaseStatus.@Nullable Problem problem) {
        if (problem != null) {
            json.putObject(field).put("kind", problem.kind().text()).put("message", problem.message());
        }
    }
}

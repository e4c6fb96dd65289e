package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Sight;
import io.slipway.http.paths.Target;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.NodeCoverage;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodJson;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.marathonapi.PodStatusJson;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.Deployment;
import io.slipway.scheduler.snapshot.Snapshot;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v2/pods}. Sub-resources follow the pod's id after two colons: {@code /v2/pods/shop/cart::status}.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 pods</a>
 */
final class PodRoutes {
    private static final String PODS = "/v2/pods";
    private static final String POD = PODS + "/{id...}";
    private static final Target IN_PATH =
            (request, path) -> List.of(PathId.absolute(path.get("id")).toString());

    static final Routes<PodRoutes> ROUTES = Routes.of(
            Call.reading("listPods", PODS, "Lists the pods.")
                    .returns(200, "[Pod]")
                    .by(Call.to(PodRoutes::all)),
            Call.deploying("createPod", "POST", PODS, "Creates a pod.")
                    .about(BodyTargets::definitions)
                    .reads("Pod")
                    .returns(201, "Pod")
                    .by(Call.to(PodRoutes::create)),
            Call.reading("getPod", POD, "Returns a pod.")
                    .returns(200, "Pod")
                    .by(Call.to((api, call) -> show(api.pod(seen(call))))),
            Call.deploying("putPod", "PUT", POD, "Replaces a pod.")
                    .about(IN_PATH)
                    .reads("Pod")
                    .returns(200, "Pod")
                    .by(Call.to((api, call) -> api.update(call, seen(call)))),
            Call.deploying("deletePod", "DELETE", POD, "Stops and deletes a pod.")
                    .about(IN_PATH)
                    .query(Call.WIPE)
                    .returns(202, "Started")
                    .by(Call.to(PodRoutes::delete)),
            Call.reading("listPodStatus", PODS + "/::status", "Lists the pods with their instances.")
                    .returns(200, "[PodStatus]")
                    .by(Call.to(PodRoutes::allStatus)),
            Call.reading("getPodStatus", POD + "/::status", "Returns a pod with its instances.")
                    .returns(200, "PodStatus")
                    .by(Call.to((api, call) -> api.status(call, seen(call)))),
            Call.reading("listPodVersions", POD + "/::versions", "Lists the versions of a pod.")
                    .returns(200, "[text]")
                    .by(Call.to((api, call) -> api.versions(seen(call)))),
            Call.reading("getPodVersion", POD + "/::versions/{time}", "Returns a version of a pod.")
                    .returns(200, "Pod")
                    .by(Call.to(PodRoutes::version)),
            Route.of("killPodInstances", "DELETE", POD + "/::instances", Need.CHANGE, "Kills instances of a pod.")
                    .about(IN_PATH)
                    .reads("[text]")
                    .returns(200, "[object]")
                    .by(Call.to((api, call) -> api.kill(call, ""))),
            Route.of("killPodInstance", "DELETE", POD + "/::instances/{task}", Need.CHANGE, "Kills an instance.")
                    .about(IN_PATH)
                    .returns(200, "object")
                    .by(Call.to((api, call) -> api.kill(call, call.path().get("task")))));

    private final SchedulerApi scheduler;

    PodRoutes(SchedulerApi scheduler) {
        this.scheduler = scheduler;
    }

    /** The pod in the path. One that is hidden from the caller does not exist. */
    private static PathId seen(Call call) {
        PathId id = PathId.absolute(call.path().get("id"));
        if (id.isRoot() || id.toString().contains("::")) {
            throw new ApiError(404, "URI not found: " + call.request().path());
        }
        if (!Sight.of(call.request()).sees(id.toString())) {
            throw unknown(id);
        }
        return id;
    }

    private CompletableFuture<HttpResponse> all(Call call) {
        ArrayNode pods = JsonNodeFactory.instance.arrayNode();
        call.seen(scheduler).root().allPods().values().forEach(pod -> pods.add(PodJson.write(pod)));
        return AppRoutes.done(Answers.json(200, pods));
    }

    private CompletableFuture<HttpResponse> delete(Call call) {
        return scheduler
                .deletePod(seen(call), call.flag("wipe", false), ExpectedVersion.options(call, seen(call)))
                .thenApply(deployment ->
                        Answers.with(Answers.deployment(202, deployment), "Location", String.valueOf(deployment.id())));
    }

    private PodDefinition pod(PathId id) {
        return scheduler.snapshot().root().pod(id).orElseThrow(() -> unknown(id));
    }

    static ApiError unknown(PathId id) {
        return new ApiError(404, "pod with " + id + " does not exist");
    }

    private CompletableFuture<HttpResponse> create(Call call) {
        JsonNode body = call.body();
        PodSpecs.Parsed parsed = parse(body, null);
        Warnings warnings = Warnings.of(body, parsed, scheduler.snapshot().root());
        return scheduler
                .updatePod(parsed.pod(), true, call.options().with(warnings.checks(call)))
                .thenApply(deployment -> Answers.with(
                        warnings.on(changed(parsed, deployment, 201), deployment),
                        "Location",
                        parsed.pod().id().toString()));
    }

    private CompletableFuture<HttpResponse> update(Call call, PathId id) {
        JsonNode body = call.body();
        List<String> kept = call.additions(scheduler).keepInPod(id, body);
        PodSpecs.Parsed parsed = parse(body, id);
        Warnings warnings = Warnings.of(body, parsed, scheduler.snapshot().root());
        return scheduler
                .updatePod(
                        parsed.pod(), false, ExpectedVersion.options(call, id).with(warnings.checks(call)))
                .thenApply(deployment ->
                        warnings.on(changed(parsed, deployment, 200).withWarnings(kept), deployment));
    }

    private static PodSpecs.Parsed parse(JsonNode body, @Nullable PathId id) {
        PodSpecs.Parsed parsed = PodSpecs.read(body, id);
        UnsupportedPods.check(parsed.pod());
        return parsed;
    }

    /** The new version of the pod, or the plan for a dry run. */
    private HttpResponse.Full changed(PodSpecs.Parsed parsed, Deployment deployment, int status) {
        if (deployment.id() == null) {
            return Answers.deployment(200, deployment);
        }
        return Answers.with(
                Answers.json(status, PodJson.write(pod(parsed.pod().id()))),
                "Marathon-Deployment-Id",
                String.valueOf(deployment.id()));
    }

    private CompletableFuture<HttpResponse> allStatus(Call call) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        Snapshot snapshot = call.seen(scheduler);
        snapshot.root().allPods().values().forEach(pod -> all.add(status(snapshot, pod)));
        return AppRoutes.done(Answers.json(200, all));
    }

    private CompletableFuture<HttpResponse> status(Call call, PathId id) {
        Snapshot snapshot = scheduler.snapshot();
        PodDefinition pod = snapshot.root().pod(id).orElseThrow(() -> unknown(id));
        ObjectNode json = status(snapshot, pod);
        Embeds embeds = Embeds.of(call.request());
        if (embeds.tasks()) {
            ObjectNode progress = json.putObject("progress");
            progress.set("versionInfo", RunSpecJson.stored(pod).get("versionInfo"));
            new AppInfoJson(snapshot).embed(progress, pod, embeds.single());
        }
        return AppRoutes.done(Answers.json(200, json));
    }

    private static ObjectNode status(Snapshot snapshot, PodDefinition pod) {
        ObjectNode json = PodStatusJson.write(
                pod,
                snapshot.podInstances(pod.id()),
                snapshot.lastFailure(pod.id()).map(List::of).orElse(List.of()),
                snapshot.takenAt());
        snapshot.coverage(pod).ifPresent(coverage -> json.set(NodeCoverage.FIELD, coverage.json()));
        return json;
    }

    private CompletableFuture<HttpResponse> versions(PathId id) {
        PodDefinition _ = pod(id);
        ArrayNode versions = JsonNodeFactory.instance.arrayNode();
        scheduler.snapshot().appVersions(id).forEach(version -> versions.add(Timestamps.format(version)));
        return AppRoutes.done(Answers.json(200, versions));
    }

    private CompletableFuture<HttpResponse> version(Call call) {
        PathId id = seen(call);
        RunSpec found = scheduler
                .snapshot()
                .specAt(id, call.time())
                .filter(PodDefinition.class::isInstance)
                .orElseThrow(() -> new ApiError(
                        404,
                        "pod with " + id + " does not exist in version "
                                + call.path().get("time")));
        return AppRoutes.done(Answers.json(200, PodJson.write((PodDefinition) found)));
    }

    /** Kills instances; new ones replace them. */
    private CompletableFuture<HttpResponse> kill(Call call, String inPath) {
        PodDefinition pod = pod(seen(call));
        Set<String> ids = new TreeSet<>();
        if (inPath.isEmpty()) {
            call.body().forEach(id -> ids.add(id.asText()));
        } else {
            ids.add(inPath);
        }
        Snapshot before = scheduler.snapshot();
        List<JsonNode> killed = before.podInstances(pod.id()).stream()
                .filter(instance -> ids.contains(instance.id()))
                .<JsonNode>map(instance -> PodStatusJson.instance(pod, instance, before.takenAt()))
                .toList();
        if (killed.isEmpty()) {
            throw new ApiError(404, "the pod " + pod.id() + " has no instance " + String.join(", ", ids));
        }
        return scheduler
                .killPodInstances(pod.id(), ids, call.options())
                .thenApply(done -> Answers.json(
                        200,
                        inPath.isEmpty() ? JsonNodeFactory.instance.arrayNode().addAll(killed) : killed.get(0)));
    }

    private static CompletableFuture<HttpResponse> show(PodDefinition pod) {
        return AppRoutes.done(ExpectedVersion.tagged(Answers.json(200, PodJson.write(pod)), pod.version()));
    }
}

package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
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
import java.time.Instant;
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
    private final SchedulerApi scheduler;

    PodRoutes(SchedulerApi scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * The parsed path of a request.
     *
     * @param id the pod; the root for all pods
     * @param aspect the sub-resource, without colons; empty for the pod itself
     * @param detail the rest of the path after the sub-resource
     */
    private record Target(PathId id, String aspect, String detail) {
        static Target of(Route route) {
            String path = String.join("/", route.parts());
            int colons = path.indexOf("::");
            String id = colons < 0 ? path : path.substring(0, colons);
            String rest = colons < 0 ? "" : path.substring(colons + 2);
            int slash = rest.indexOf('/');
            return new Target(
                    PathId.absolute("/" + id),
                    slash < 0 ? rest : rest.substring(0, slash),
                    slash < 0 ? "" : rest.substring(slash + 1));
        }
    }

    CompletableFuture<HttpResponse> handle(Route route) {
        Target target = Target.of(route);
        if (!target.id.isRoot() && !Sight.of(route.request()).sees(target.id.toString())) {
            throw unknown(target.id);
        }
        return switch (target.aspect) {
            case "" -> target.id.isRoot() ? all(route) : one(route, target.id);
            case "status" -> route.only("GET", () -> target.id.isRoot() ? allStatus(route) : status(route, target.id));
            case "versions" ->
                route.only(
                        "GET", () -> target.detail.isEmpty() ? versions(target.id) : version(target.id, target.detail));
            case "instances" -> route.only("DELETE", () -> kill(route, target));
            default ->
                throw new ApiError(404, "URI not found: " + route.request().path());
        };
    }

    private CompletableFuture<HttpResponse> all(Route route) {
        route.allow(Set.of("GET", "POST"));
        if (route.method().equals("POST")) {
            return create(route);
        }
        ArrayNode pods = JsonNodeFactory.instance.arrayNode();
        route.seen(scheduler).root().allPods().values().forEach(pod -> pods.add(PodJson.write(pod)));
        return AppRoutes.done(Answers.json(200, pods));
    }

    private CompletableFuture<HttpResponse> one(Route route, PathId id) {
        route.allow(Set.of("GET", "PUT", "DELETE"));
        return switch (route.method()) {
            case "GET" -> AppRoutes.done(Answers.json(200, PodJson.write(pod(id))));
            case "PUT" -> update(route, id);
            default ->
                scheduler
                        .deletePod(id, route.flag("wipe", false), route.options())
                        .thenApply(deployment -> Answers.with(
                                Answers.deployment(202, deployment), "Location", String.valueOf(deployment.id())));
        };
    }

    private PodDefinition pod(PathId id) {
        return scheduler.snapshot().root().pod(id).orElseThrow(() -> unknown(id));
    }

    static ApiError unknown(PathId id) {
        return new ApiError(404, "pod with " + id + " does not exist");
    }

    private CompletableFuture<HttpResponse> create(Route route) {
        PodSpecs.Parsed parsed = parse(AppRequests.parse(route.request().body()), null);
        List<String> warnings = Warnings.of(parsed.pod(), scheduler.snapshot().root());
        return scheduler
                .updatePod(parsed.pod(), true, route.options())
                .thenApply(deployment -> Answers.with(
                        changed(parsed, deployment, 201).withWarnings(warnings),
                        "Location",
                        parsed.pod().id().toString()));
    }

    private CompletableFuture<HttpResponse> update(Route route, PathId id) {
        JsonNode body = AppRequests.parse(route.request().body());
        List<String> kept = route.additions(scheduler).keepInPod(id, body);
        PodSpecs.Parsed parsed = parse(body, id);
        List<String> warnings = Warnings.of(parsed.pod(), scheduler.snapshot().root());
        return scheduler
                .updatePod(parsed.pod(), false, ExpectedVersion.options(route, id))
                .thenApply(deployment ->
                        changed(parsed, deployment, 200).withWarnings(kept).withWarnings(warnings));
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
        HttpResponse.Full response = Answers.with(
                Answers.json(status, PodJson.write(pod(parsed.pod().id()))),
                "Marathon-Deployment-Id",
                String.valueOf(deployment.id()));
        return response.withWarnings(deployment.remarks())
                .withWarnings(parsed.unknown().stream()
                        .map(field -> "the field " + field.path() + " is unknown and was ignored")
                        .toList());
    }

    private CompletableFuture<HttpResponse> allStatus(Route route) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        Snapshot snapshot = route.seen(scheduler);
        snapshot.root().allPods().values().forEach(pod -> all.add(status(snapshot, pod)));
        return AppRoutes.done(Answers.json(200, all));
    }

    private CompletableFuture<HttpResponse> status(Route route, PathId id) {
        Snapshot snapshot = scheduler.snapshot();
        PodDefinition pod = snapshot.root().pod(id).orElseThrow(() -> unknown(id));
        ObjectNode json = status(snapshot, pod);
        Embeds embeds = Embeds.of(route.request());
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
        PodDefinition unused = pod(id);
        ArrayNode versions = JsonNodeFactory.instance.arrayNode();
        scheduler.snapshot().appVersions(id).forEach(version -> versions.add(Timestamps.format(version)));
        return AppRoutes.done(Answers.json(200, versions));
    }

    private CompletableFuture<HttpResponse> version(PathId id, String text) {
        Instant version;
        try {
            version = Timestamps.parse(text);
        } catch (IllegalArgumentException e) {
            throw ApiError.unprocessable(String.valueOf(e.getMessage()));
        }
        RunSpec found = scheduler
                .snapshot()
                .specAt(id, version)
                .filter(PodDefinition.class::isInstance)
                .orElseThrow(() -> new ApiError(404, "pod with " + id + " does not exist in version " + text));
        return AppRoutes.done(Answers.json(200, PodJson.write((PodDefinition) found)));
    }

    /** Kills instances; new ones replace them. */
    private CompletableFuture<HttpResponse> kill(Route route, Target target) {
        PodDefinition pod = pod(target.id);
        Set<String> ids = new TreeSet<>();
        if (target.detail.isEmpty()) {
            AppRequests.parse(route.request().body()).forEach(id -> ids.add(id.asText()));
        } else {
            ids.add(target.detail);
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
                .killPodInstances(pod.id(), ids, route.options())
                .thenApply(done -> Answers.json(
                        200,
                        target.detail.isEmpty()
                                ? JsonNodeFactory.instance.arrayNode().addAll(killed)
                                : killed.get(0)));
    }
}

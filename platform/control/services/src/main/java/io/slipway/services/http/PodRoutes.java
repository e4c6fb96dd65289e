package io.slipway.services.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.ServiceReports;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.TaskJson;
import io.slipway.services.plan.Planner;
import io.slipway.services.plan.ServiceState;
import io.slipway.services.run.PlanEngine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The nodes of a service: {@code /pod}. */
final class PodRoutes {
    private final PlanEngine engine;

    PodRoutes(PlanEngine engine) {
        this.engine = engine;
    }

    CompletionStage<HttpResponse> all(Service service) {
        return engine.lostNodes(service.state())
                .thenApply(lost -> ServicesApi.json(200, ServiceJson.status(service.spec(), service.state(), lost)));
    }

    CompletionStage<HttpResponse> one(Service service, String name) {
        Optional<ServiceState.Node> node = service.node(name);
        return node.isEmpty()
                ? ServicesApi.done(ServicesApi.notFound())
                : engine.lostNodes(service.state())
                        .thenApply(lost -> ServicesApi.json(200, ServiceJson.status(service.spec(), node.get(), lost)));
    }

    CompletionStage<HttpResponse> info(Service service, String name) {
        return ServicesApi.done(service.view().tasks().stream()
                .filter(task -> service.spec().instance(name).equals(Optional.of(task.instanceIndex())))
                .findFirst()
                .map(task -> {
                    ObjectNode json = Json.object().set("info", TaskJson.write(task));
                    json.putObject("status").put("state", task.state());
                    return ServicesApi.json(200, Json.array().add(json));
                })
                .orElseGet(ServicesApi::notFound));
    }

    CompletionStage<HttpResponse> mayStop(Service service, String host, HttpRequest request) {
        boolean allowUnavailable = request.query().flag(Planner.ALLOW_UNAVAILABLE, false);
        return engine.active(service.state().app())
                .thenCompose(plans -> engine.gates().mayStop(service.state(), plans, host, allowUnavailable))
                .thenApply(PodRoutes::verdict);
    }

    CompletionStage<HttpResponse> inSync(Service service, String host) {
        return engine.gates().inSync(service.state(), host).thenApply(PodRoutes::verdict);
    }

    /** Whether other nodes have all data of this one, which need not run or exist any more. */
    CompletionStage<HttpResponse> copies(Service service, String index) {
        return service.spec()
                .instance(service.spec().pod() + "-" + index)
                .<CompletionStage<HttpResponse>>map(instance -> engine.deletions()
                        .onlyCopy(service.state(), instance)
                        .thenApply(doubt -> verdict(doubt.stream().toList())))
                .orElseGet(() -> ServicesApi.done(ServicesApi.notFound()));
    }

    private static HttpResponse verdict(List<String> obstacles) {
        return ServicesApi.json(200, new ServiceReports.Verdict(obstacles.isEmpty(), obstacles));
    }

    /** Starts a plan for one node. */
    CompletionStage<HttpResponse> start(Service service, String plan, String name) {
        Optional<Integer> instance = service.spec().instance(name);
        return instance.isEmpty()
                ? ServicesApi.done(ServicesApi.notFound())
                : engine.start(service.state(), plan, Map.of(Planner.POD, name))
                        .thenApply(view -> ServicesApi.json(200, ServiceJson.accepted(service.spec(), instance.get())));
    }

    /**
     * Pauses a node or resumes it. A healthy node is asked whether it may stop, unless the request has {@code
     * force=true}.
     */
    CompletionStage<HttpResponse> pause(Service service, String name, boolean pause, HttpRequest request) {
        Optional<Integer> instance = service.spec().instance(name);
        if (instance.isEmpty() || !isWhole(service, instance.get(), request)) {
            return ServicesApi.done(ServicesApi.notFound());
        }
        boolean asks = pause && !request.query().flag("force", false);
        return engine.pauses()
                .pause(service.state(), instance.get(), pause, asks)
                .thenApply(changed ->
                        ServicesApi.json(changed ? 200 : 208, ServiceJson.accepted(service.spec(), instance.get())));
    }

    /** Whether the request names the only task of the node, or none, which means all. */
    private static boolean isWhole(Service service, int instance, HttpRequest request) {
        if (request.body().length == 0) {
            return true;
        }
        JsonNode tasks = Json.parse(request.body());
        if (!tasks.isArray()) {
            throw new JsonException("", "expected a list of tasks, such as [] for all");
        }
        for (JsonNode task : tasks) {
            if (!task.asText().equals(ServiceJson.TASK)
                    && !task.asText().equals(ServiceJson.taskName(service.spec(), instance))) {
                return false;
            }
        }
        return true;
    }
}

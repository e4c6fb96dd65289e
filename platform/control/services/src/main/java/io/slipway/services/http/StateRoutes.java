package io.slipway.services.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.services.plan.ServiceState;
import io.slipway.services.run.PlanEngine;
import io.slipway.services.run.SchedulerCalls;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** What the cluster stores about a service: {@code /state}. Its properties are the last runs of its plans. */
final class StateRoutes {
    private static final String PLAN = "plan-";

    private final PlanEngine engine;
    private final SchedulerCalls scheduler;

    StateRoutes(PlanEngine engine, SchedulerCalls scheduler) {
        this.engine = engine;
        this.scheduler = scheduler;
    }

    /** {@code ["ID"]}: the framework that runs the tasks of all apps. */
    CompletionStage<HttpResponse> frameworkId() {
        return scheduler.get("/v2/info").thenApply(response -> {
            String id = Json.parse(response.body()).path("frameworkId").asText();
            return id.isEmpty()
                    ? ServicesApi.notFound()
                    : ServicesApi.json(200, Json.array().add(id));
        });
    }

    CompletionStage<HttpResponse> properties(Service service) {
        return engine.runs(service.state().app()).thenApply(runs -> {
            ArrayNode names = Json.array();
            runs.stream().map(view -> PLAN + view.run().plan()).sorted().forEach(names::add);
            return ServicesApi.json(200, names);
        });
    }

    CompletionStage<HttpResponse> property(Service service, String name) {
        return engine.runs(service.state().app())
                .thenApply(runs -> runs.stream()
                        .filter(view -> name.equals(PLAN + view.run().plan()))
                        .findFirst()
                        .map(view -> ServicesApi.json(200, PlanJson.write(view)))
                        .orElseGet(ServicesApi::notFound));
    }

    /** {@code {"kafka-0-node":"zone-a"}}, without nodes whose agent has no zone. */
    CompletionStage<HttpResponse> zones(Service service) {
        return zonesOf(service).thenApply(zones -> {
            ObjectNode json = Json.object();
            zones.forEach(json::put);
            return ServicesApi.json(200, json);
        });
    }

    CompletionStage<HttpResponse> zone(Service service, String task) {
        return zonesOf(service).thenApply(zones -> text(Optional.ofNullable(zones.get(task))));
    }

    /** The zone of the node with this address. */
    CompletionStage<HttpResponse> zoneAt(Service service, String pod, String address) {
        Optional<ServiceState.Node> node = service.state().nodes().stream()
                .filter(each -> pod.equals(service.spec().pod()) && each.host().equals(address))
                .findFirst();
        return node.isEmpty()
                ? ServicesApi.done(ServicesApi.notFound())
                : zone(service, ServiceJson.taskName(service.spec(), node.get().index()));
    }

    private CompletionStage<Map<String, String>> zonesOf(Service service) {
        return scheduler.tasks(service.state().app()).thenApply(tasks -> {
            Map<String, String> zones = new TreeMap<>();
            for (JsonNode task : tasks) {
                if (task.hasNonNull("zone")) {
                    int index = task.path("instanceIndex").asInt();
                    zones.put(
                            ServiceJson.taskName(service.spec(), index),
                            task.path("zone").asText());
                }
            }
            return zones;
        });
    }

    private static HttpResponse text(Optional<String> text) {
        return text.map(value -> (HttpResponse) HttpResponse.text(200, value)).orElseGet(ServicesApi::notFound);
    }
}

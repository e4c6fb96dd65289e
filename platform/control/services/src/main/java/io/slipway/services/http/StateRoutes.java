package io.slipway.services.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.marathonapi.Task;
import io.slipway.services.plan.ServiceState;
import io.slipway.services.run.PlanEngine;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** What the cluster stores about a service: {@code /state}. Its properties are the last runs of its plans. */
final class StateRoutes {
    private static final String PLAN = "plan-";

    private final PlanEngine engine;

    StateRoutes(PlanEngine engine) {
        this.engine = engine;
    }

    /** {@code ["ID"]}: the framework that runs the tasks of all apps. */
    CompletionStage<HttpResponse> frameworkId(Service service) {
        String id = service.view().framework();
        return ServicesApi.done(
                id.isEmpty()
                        ? ServicesApi.notFound()
                        : ServicesApi.json(200, Json.array().add(id)));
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
        ObjectNode json = Json.object();
        zonesOf(service).forEach(json::put);
        return ServicesApi.done(ServicesApi.json(200, json));
    }

    CompletionStage<HttpResponse> zone(Service service, String task) {
        return ServicesApi.done(text(Optional.ofNullable(zonesOf(service).get(task))));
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

    private static Map<String, String> zonesOf(Service service) {
        Map<String, String> zones = new TreeMap<>();
        for (Task task : service.view().tasks()) {
            if (task.zone() != null) {
                zones.put(ServiceJson.taskName(service.spec(), task.instanceIndex()), task.zone());
            }
        }
        return zones;
    }

    private static HttpResponse text(Optional<String> text) {
        return text.map(value -> (HttpResponse) HttpResponse.text(200, value)).orElseGet(ServicesApi::notFound);
    }
}

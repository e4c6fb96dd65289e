package io.slipway.master.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Precondition;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.json.JsonPart;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.mesosapi.json.OperatorJson;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.mesoswire.Refusal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The operator API v1: the response to {@code {"type":"GET_X"}} is {@code {"type":"GET_X","get_x":{...}}}.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/operator-http-api/">Mesos: operator HTTP API</a>
 */
final class OperatorApi {
    private final MasterAccess access;
    private final QuotaApi quotas;
    private final WeightsApi weights;
    private final MaintenanceApi maintenance;
    private final Map<String, Handler> calls = new TreeMap<>();

    /** Answers one type of call. */
    private interface Handler {
        CompletionStage<HttpResponse> answer(JsonNode call, Format format, Precondition expected);
    }

    OperatorApi(MasterAccess access, Endpoint endpoint, Answers answers) {
        this.access = access;
        this.quotas = new QuotaApi(access, answers);
        this.weights = new WeightsApi(access, answers);
        this.maintenance = new MaintenanceApi(access, answers);
        OperatorViews views = new OperatorViews(access, endpoint);
        view("GET_STATE", views::state);
        view("GET_AGENTS", views::agents);
        view("GET_FRAMEWORKS", views::frameworks);
        view("GET_TASKS", views::tasks);
        view("GET_EXECUTORS", OperatorViews::executors);
        view("GET_OPERATIONS", (view, member) -> member.putArray("operations"));
        view("GET_ROLES", views::roles);
        view("GET_METRICS", OperatorViews::metrics);
        view("GET_MASTER", views::master);
        view("GET_QUOTA", (view, member) -> QuotaApi.status(view, member.putObject("status")));
        view("GET_WEIGHTS", (view, member) -> member.set("weight_infos", WeightsApi.list(view)));
        view("GET_MAINTENANCE_SCHEDULE", (view, member) -> member.set("schedule", MaintenanceApi.schedule(view)));
        view("GET_MAINTENANCE_STATUS", (view, member) -> member.set("status", MaintenanceApi.status(view)));
        own("GET_HEALTH", member -> member.put("healthy", true));
        own("GET_VERSION", member -> member.set("version_info", new LegacyState(endpoint).apiVersion()));
        own(
                "GET_FLAGS",
                member -> member.set(
                        "flags",
                        Json.array(
                                new TreeMap<>(endpoint.flags()).entrySet(),
                                flag -> Json.object().put("name", flag.getKey()).put("value", flag.getValue()))));
        change("UPDATE_WEIGHTS", member -> weights.update(member.get("weight_infos")));
        change("UPDATE_MAINTENANCE_SCHEDULE", member -> maintenance.update(member.get("schedule")));
        change("START_MAINTENANCE", member -> maintenance.setDown(member.get("machines"), true));
        change("STOP_MAINTENANCE", member -> maintenance.setDown(member.get("machines"), false));
        ReservationApi.CALLS.forEach(
                (call, type) -> change(call, member -> new ReservationApi(access).convert(type, member)));
        calls.put("TEARDOWN", (call, format, expected) -> teardown(call));
        calls.put("SUBSCRIBE", (call, format, expected) -> OperatorStream.open(access, views, format));
        AgentCalls agents = new AgentCalls(access);
        AgentCalls.TYPES.forEach(type -> calls.put(type, (call, format, expected) -> agents.handle(type, call)));
        QuotaApi.TYPES.forEach(
                type -> calls.put(type, (call, format, expected) -> quotas.handle(type, call, expected)));
    }

    private void view(String type, BiConsumer<MasterView, ObjectNode> content) {
        calls.put(
                type,
                (call, format, expected) -> Answers.answer(
                        access.view(),
                        state -> format.response(
                                MessageType.MASTER_RESPONSE,
                                OperatorJson.typed(type, member -> content.accept(state, member)))));
    }

    /** A call that does not need the state of the cluster. */
    private void own(String type, Consumer<ObjectNode> content) {
        calls.put(
                type,
                (call, format, expected) -> CompletableFuture.completedStage(
                        format.response(MessageType.MASTER_RESPONSE, OperatorJson.typed(type, content))));
    }

    private void change(String type, Function<JsonPart, CompletionStage<HttpResponse>> change) {
        calls.put(
                type,
                (call, format, expected) -> change.apply(JsonPart.root(call).get(type.toLowerCase(Locale.ROOT))));
    }

    void register(Router router) {
        quotas.register(router);
        for (String prefix : List.of("", "/master")) {
            weights.register(router, prefix);
            new ReservationApi(access).register(router, prefix);
            maintenance.register(router, prefix);
            router.on("POST", prefix + "/api/v1", (request, parameters) -> Answers.guarded(() -> handle(request)));
        }
    }

    private CompletionStage<HttpResponse> handle(HttpRequest request) {
        JsonNode body = Format.body(request, MessageType.MASTER_CALL);
        try {
            String type = MesosJson.type(body);
            Format format = Format.accepted(request);
            Handler handler = calls.get(type);
            if (handler == null) {
                throw new Refusal(
                        400,
                        "Failed to validate master::Call: unknown type '" + type + "'; supported are "
                                + calls.keySet());
            }
            return handler.answer(body, format, Precondition.of(request));
        } catch (JsonException e) {
            throw new Refusal(400, "Failed to validate master::Call: " + e.getMessage());
        }
    }

    private CompletionStage<HttpResponse> teardown(JsonNode body) {
        String id = body.path("teardown").path("framework_id").path("value").asText();
        if (id.isEmpty()) {
            throw new Refusal(400, "Expecting 'teardown.framework_id.value' to be present");
        }
        return Answers.answer(
                access.teardown(new FrameworkId(id)),
                done -> done
                        ? HttpResponse.empty(200)
                        : HttpResponse.text(400, "No framework found with specified ID '" + id + "'"));
    }
}

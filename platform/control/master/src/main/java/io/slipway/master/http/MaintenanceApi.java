package io.slipway.master.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.master.journal.Maintenance;
import io.slipway.master.journal.ScheduleJson;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.InverseAnswer;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.json.OperatorJson;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Maintenance: {@code /maintenance/*} and {@code /machine/*}, and the parts of the calls for it. */
record MaintenanceApi(MasterAccess access, Answers answers) {
    void register(Router router, String prefix) {
        String schedule = prefix + "/maintenance/schedule";
        router.on("GET", schedule, (request, path) -> page(MaintenanceApi::schedule))
                .on("GET", prefix + "/maintenance/status", (request, path) -> page(MaintenanceApi::status))
                .on("POST", schedule, (request, path) -> Answers.guarded(() -> update(body(request))))
                .on(
                        "POST",
                        prefix + "/machine/down",
                        (request, path) -> Answers.guarded(() -> setDown(body(request), true)))
                .on(
                        "POST",
                        prefix + "/machine/up",
                        (request, path) -> Answers.guarded(() -> setDown(body(request), false)));
    }

    private CompletionStage<HttpResponse> page(Function<MasterView, JsonNode> content) {
        return Answers.answer(access.view(), view -> answers.json(content.apply(view)));
    }

    private static JsonPart body(HttpRequest request) {
        return JsonPart.root(Json.parse(request.body()));
    }

    CompletionStage<HttpResponse> update(JsonPart schedule) {
        return Answers.changed(access.scheduleMaintenance(ScheduleJson.readSchedule(schedule)));
    }

    CompletionStage<HttpResponse> setDown(JsonPart machines, boolean down) {
        return Answers.changed(access.setMachinesDown(ScheduleJson.machines(machines), down));
    }

    static ObjectNode schedule(MasterView view) {
        return ScheduleJson.schedule(view.maintenance().windows());
    }

    static ObjectNode status(MasterView view) {
        Maintenance maintenance = view.maintenance();
        ObjectNode status = Json.object();
        ArrayNode draining = status.putArray("draining_machines");
        for (Maintenance.Machine machine :
                maintenance.without(maintenance.down()).scheduled()) {
            List<AgentId> agents = view.agents().stream()
                    .filter(agent -> machine.runs(agent.info()))
                    .map(AgentView::id)
                    .toList();
            ObjectNode entry = draining.addObject();
            entry.set("id", ScheduleJson.machine(machine));
            entry.set(
                    "statuses",
                    Json.array(
                            view.inverseAnswers().stream()
                                    .filter(answer -> agents.contains(answer.agent()))
                                    .toList(),
                            MaintenanceApi::answer));
        }
        return status.set("down_machines", Json.array(maintenance.down(), ScheduleJson::machine));
    }

    private static ObjectNode answer(InverseAnswer answer) {
        Boolean accepted = answer.accepted();
        ObjectNode json = Json.object().put("status", accepted == null ? "UNKNOWN" : accepted ? "ACCEPT" : "DECLINE");
        json.putObject("framework_id").put("value", answer.framework().value());
        return json.set("timestamp", OperatorJson.time(answer.at()));
    }
}

package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.TaskId;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The calls about priorities. They are additions to {@code REQUEST}, which masters without priorities ignore. */
final class PriorityJson {
    private PriorityJson() {}

    static void write(Call.Waiting waiting, ObjectNode request) {
        ObjectNode body = request.putObject("waiting");
        body.set("demands", Json.array(waiting.demands(), PriorityJson::demand));
        body.set("other_roles", CommonJson.sorted(waiting.otherRoles()));
    }

    private static ObjectNode demand(Demand demand) {
        ObjectNode json = CommonJson.object()
                .put("workload", demand.workload())
                .put("role", demand.role())
                .put("priority", demand.priority())
                .put("count", demand.count())
                .put("resources", demand.resources().toString())
                .put("any_ports", demand.anyPorts());
        json.set("resource_roles", CommonJson.sorted(demand.resourceRoles()));
        if (demand.agents() != null) {
            json.set("agent_ids", ids(demand.agents()));
        }
        return json.set(
                "limits",
                Json.array(
                        demand.limits(),
                        limit -> CommonJson.object().put("most", limit.most()).set("agent_ids", ids(limit.agents()))));
    }

    static void write(Call.PreemptionTerms terms, ObjectNode request) {
        ObjectNode body = request.putObject("preemption_terms");
        body.set("idle", ids(terms.idle()));
        body.set("kept", ids(terms.kept()));
        ArrayNode working = body.putArray("working");
        new TreeMap<>(terms.workingSince())
                .forEach((task, since) ->
                        working.addObject().put("since", since.getEpochSecond()).set("task_id", CommonJson.id(task)));
        ArrayNode spare = body.putArray("spare");
        new TreeMap<>(terms.spare())
                .forEach((workload, count) ->
                        spare.addObject().put("workload", workload).put("count", count));
    }

    private static JsonNode ids(Set<?> ids) {
        return Json.array(ids.stream().map(Object::toString).sorted().toList(), CommonJson::id);
    }

    static Call read(JsonPart request) {
        JsonPart waiting = request.find("waiting");
        if (waiting != null) {
            return new Call.Waiting(
                    waiting.list("demands", PriorityJson::readDemand),
                    Set.copyOf(waiting.list("other_roles", JsonPart::text)));
        }
        JsonPart terms = request.get("preemption_terms");
        Map<TaskId, Instant> working = new HashMap<>();
        for (JsonPart one : terms.list("working", part -> part)) {
            working.put(
                    one.get("task_id").as(CommonJson.id(TaskId::new)),
                    Instant.EPOCH.plus(one.get("since").seconds()));
        }
        Map<String, Integer> spare = new HashMap<>();
        for (JsonPart one : terms.list("spare", part -> part)) {
            spare.put(one.get("workload").text(), one.get("count").wholeInt());
        }
        return new Call.PreemptionTerms(
                Set.copyOf(terms.list("idle", CommonJson.id(TaskId::new))),
                working,
                Set.copyOf(terms.list("kept", CommonJson.id(TaskId::new))),
                spare);
    }

    private static Demand readDemand(JsonPart part) {
        try {
            return new Demand(
                    part.get("workload").text(),
                    part.get("role", JsonPart::text, Resources.UNRESERVED),
                    part.get("priority").wholeInt(),
                    part.get("count", JsonPart::wholeInt, 1),
                    Resources.parse(part.get("resources").text()),
                    part.get("any_ports", JsonPart::wholeInt, 0),
                    Set.copyOf(part.list("resource_roles", JsonPart::text)),
                    part.find("agent_ids") == null ? null : agents(part),
                    part.list(
                            "limits",
                            limit -> new Demand.Limit(
                                    agents(limit), limit.get("most").wholeInt())));
        } catch (JsonException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw part.wrong(String.valueOf(e.getMessage()));
        }
    }

    private static Set<AgentId> agents(JsonPart part) {
        return Set.copyOf(part.list("agent_ids", CommonJson.id(AgentId::new)));
    }

    /** An addition to a heartbeat, so that every client can read the event. */
    static void write(Event.WaitingExplained explained, ObjectNode heartbeat) {
        ArrayNode reasons = heartbeat.putObject("waiting").putArray("reasons");
        new TreeMap<>(explained.reasons())
                .forEach((workload, reason) ->
                        reasons.addObject().put("workload", workload).put("reason", reason));
    }

    static Event readExplained(JsonPart waiting) {
        Map<String, String> reasons = new HashMap<>();
        for (JsonPart one : waiting.list("reasons", part -> part)) {
            reasons.put(one.get("workload").text(), one.get("reason").text());
        }
        return new Event.WaitingExplained(reasons);
    }
}

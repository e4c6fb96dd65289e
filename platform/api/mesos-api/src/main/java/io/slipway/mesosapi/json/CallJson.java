package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.TaskId;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The calls of {@code scheduler.proto}. {@code KEEP_CLAIMS} and {@code DESTROY_VOLUMES} are additions; the latter has
 * the format of the operator call with that name.
 */
final class CallJson {
    private CallJson() {}

    static void write(Call call, ObjectNode object) {
        if (call instanceof Call.Teardown) {
            object.put("type", "TEARDOWN");
        } else if (call instanceof Call.Accept accept) {
            writeAccept(accept, open(object, "ACCEPT", "accept"));
        } else if (call instanceof Call.Decline decline) {
            ObjectNode body = open(object, "DECLINE", "decline");
            body.set("offer_ids", Json.array(decline.offerIds(), CommonJson::id));
            body.set("filters", filters(decline.filters()));
        } else if (call instanceof Call.Revive revive) {
            open(object, "REVIVE", "revive").set("roles", CommonJson.sorted(revive.roles()));
        } else if (call instanceof Call.Suppress suppress) {
            open(object, "SUPPRESS", "suppress").set("roles", CommonJson.sorted(suppress.roles()));
        } else if (call instanceof Call.Kill kill) {
            writeKill(kill, open(object, "KILL", "kill"));
        } else if (call instanceof Call.Acknowledge acknowledge) {
            ObjectNode body = open(object, "ACKNOWLEDGE", "acknowledge");
            body.set("agent_id", CommonJson.id(acknowledge.agentId()));
            body.set("task_id", CommonJson.id(acknowledge.taskId()));
            body.put("uuid", StatusJson.uuid(acknowledge.uuid()));
        } else if (call instanceof Call.Reconcile reconcile) {
            open(object, "RECONCILE", "reconcile").set("tasks", Json.array(reconcile.tasks(), CallJson::writeTaskRef));
        } else if (call instanceof Call.UpdateFramework update) {
            writeIntroduction(
                    update.framework(), update.suppressedRoles(), open(object, "UPDATE_FRAMEWORK", "update_framework"));
        } else if (call instanceof Call.DestroyVolumes destroy) {
            ObjectNode body = open(object, "DESTROY_VOLUMES", "destroy_volumes");
            body.set("agent_id", CommonJson.id(destroy.agentId()));
            body.set("volumes", Json.array(destroy.persistenceIds(), ResourceJson::writePersistenceId));
        } else if (call instanceof Call.Shutdown shutdown) {
            ExecutorJson.address(open(object, "SHUTDOWN", "shutdown"), shutdown.agentId(), shutdown.executorId());
        } else if (call instanceof Call.Message sent) {
            ExecutorJson.address(open(object, "MESSAGE", "message"), sent.agentId(), sent.executorId())
                    .put("data", sent.data().base64());
        } else if (call instanceof Call.AnswerInverseOffers answer) {
            String type = (answer.accepted() ? "ACCEPT" : "DECLINE") + "_INVERSE_OFFERS";
            ObjectNode body = open(object, type, type.toLowerCase(Locale.ROOT));
            body.set("inverse_offer_ids", Json.array(answer.ids(), CommonJson::id));
            body.set("filters", filters(answer.filters()));
        } else if (call instanceof Call.Waiting waiting) {
            PriorityJson.write(waiting, open(object, "REQUEST", "request"));
        } else if (call instanceof Call.PreemptionTerms terms) {
            PriorityJson.write(terms, open(object, "REQUEST", "request"));
        } else {
            writeAboutClaims(call, object);
        }
    }

    private static void writeAboutClaims(Call call, ObjectNode object) {
        if (call instanceof Call.KeepClaims keep) {
            ObjectNode body = open(object, "KEEP_CLAIMS", "keep_claims");
            body.set("names", CommonJson.sorted(keep.names()));
            body.set("volumes", CommonJson.sorted(keep.volumes()));
        } else if (call instanceof Call.ReconcileOperations reconcile) {
            open(object, "RECONCILE_OPERATIONS", "reconcile_operations")
                    .set(
                            "operations",
                            Json.array(
                                    reconcile.ids(), id -> CommonJson.object().set("operation_id", CommonJson.id(id))));
        } else {
            throw new IllegalStateException("unknown call " + call);
        }
    }

    static Call read(JsonPart part) {
        String type = part.get("type").text();
        switch (type) {
            case "TEARDOWN":
                return new Call.Teardown();
            case "ACCEPT":
                return readAccept(part.get("accept"));
            case "DECLINE":
                return new Call.Decline(readOfferIds(part.get("decline")), readFilters(part.get("decline")));
            case "REVIVE":
                return new Call.Revive(new HashSet<>(readRoles(part, "revive")));
            case "SUPPRESS":
                return new Call.Suppress(new HashSet<>(readRoles(part, "suppress")));
            case "KILL":
                return readKill(part.get("kill"));
            case "ACKNOWLEDGE":
                return readAcknowledge(part.get("acknowledge"));
            case "RECONCILE":
                return new Call.Reconcile(
                        part.get("reconcile", body -> body.list("tasks", CallJson::readTaskRef), List.of()));
            case "UPDATE_FRAMEWORK":
                JsonPart update = part.get("update_framework");
                return new Call.UpdateFramework(
                        FrameworkJson.read(update.get("framework_info")), readSuppressedRoles(update));
            case "DESTROY_VOLUMES":
                JsonPart destroy = part.get("destroy_volumes");
                return new Call.DestroyVolumes(
                        destroy.get("agent_id").as(CommonJson.id(AgentId::new)),
                        ResourceJson.readPersistenceIds(destroy.get("volumes")));
            case "SHUTDOWN":
                return new Call.Shutdown(
                        CommonJson.agentId(part.get("shutdown")), ExecutorJson.id(part.get("shutdown")));
            case "MESSAGE":
                JsonPart sent = part.get("message");
                return new Call.Message(CommonJson.agentId(sent), ExecutorJson.id(sent), CommonJson.data(sent));
            case "ACCEPT_INVERSE_OFFERS", "DECLINE_INVERSE_OFFERS":
                JsonPart answer = part.get(type.toLowerCase(Locale.ROOT));
                return new Call.AnswerInverseOffers(
                        type.startsWith("ACCEPT"),
                        answer.list("inverse_offer_ids", CommonJson.id(OfferId::new)),
                        readFilters(answer));
            case "REQUEST":
                return PriorityJson.read(part.get("request"));
            case "KEEP_CLAIMS":
                JsonPart keep = part.get("keep_claims");
                return new Call.KeepClaims(
                        Set.copyOf(keep.list("names", JsonPart::text)),
                        Set.copyOf(keep.list("volumes", JsonPart::text)));
            case "RECONCILE_OPERATIONS":
                return new Call.ReconcileOperations(part.get(
                        "reconcile_operations",
                        body -> body.list(
                                "operations", one -> one.get("operation_id").as(CommonJson.id(id -> id))),
                        List.of()));
            default:
                throw part.get("type").wrong("'" + type + "' is not a supported call");
        }
    }

    /** The framework and its suppressed roles, in SUBSCRIBE and UPDATE_FRAMEWORK. */
    static void writeIntroduction(FrameworkInfo framework, Set<String> suppressedRoles, ObjectNode body) {
        body.set("framework_info", FrameworkJson.write(framework));
        if (!suppressedRoles.isEmpty()) {
            body.set("suppressed_roles", CommonJson.sorted(suppressedRoles));
        }
    }

    static Set<String> readSuppressedRoles(JsonPart body) {
        return new HashSet<>(body.list("suppressed_roles", JsonPart::text));
    }

    private static void writeAccept(Call.Accept accept, ObjectNode body) {
        body.set("offer_ids", Json.array(accept.offerIds(), CommonJson::id));
        body.set("operations", Json.array(accept.operations(), operation -> {
            if (operation instanceof Call.Operation.Launch launch) {
                ObjectNode object = CommonJson.object();
                open(object, "LAUNCH", "launch").set("task_infos", Json.array(launch.tasks(), TaskJson::write));
                return object;
            }
            if (operation instanceof Call.Operation.LaunchGroup group) {
                return launchGroup(group);
            }
            return ConversionJson.write((Conversion) operation);
        }));
        body.set("filters", filters(accept.filters()));
    }

    private static Call.Accept readAccept(JsonPart part) {
        return new Call.Accept(readOfferIds(part), part.list("operations", CallJson::readOperation), readFilters(part));
    }

    private static Call.Operation readOperation(JsonPart part) {
        String type = part.get("type").text();
        return switch (type) {
            case "LAUNCH" -> new Call.Operation.Launch(part.get("launch").list("task_infos", TaskJson::read));
            case "LAUNCH_GROUP" -> new Call.Operation.LaunchGroup(TaskGroupJson.read(part.get("launch_group")));
            case "RESERVE", "UNRESERVE", "CREATE", "DESTROY", "GROW_VOLUME", "SHRINK_VOLUME" ->
                ConversionJson.read(Conversion.Type.valueOf(type), part);
            default ->
                throw part.get("type")
                        .wrong("operation '" + type
                                + "' is not one of LAUNCH, LAUNCH_GROUP, RESERVE, UNRESERVE, CREATE,"
                                + " DESTROY, GROW_VOLUME, SHRINK_VOLUME");
        };
    }

    private static ObjectNode launchGroup(Call.Operation.LaunchGroup group) {
        ObjectNode object = CommonJson.object();
        TaskGroupJson.write(group.tasks(), open(object, "LAUNCH_GROUP", "launch_group"));
        return object;
    }

    private static void writeKill(Call.Kill kill, ObjectNode body) {
        body.set("task_id", CommonJson.id(kill.taskId()));
        if (kill.agentId() != null) {
            body.set("agent_id", CommonJson.id(kill.agentId()));
        }
        if (kill.killPolicy() != null) {
            body.set("kill_policy", TaskJson.killPolicy(kill.killPolicy()));
        }
    }

    private static Call.Kill readKill(JsonPart part) {
        return new Call.Kill(
                part.get("task_id").as(CommonJson.id(TaskId::new)),
                part.maybe("agent_id", CommonJson.id(AgentId::new)),
                part.maybe("kill_policy", TaskJson::readKillPolicy));
    }

    private static Call.Acknowledge readAcknowledge(JsonPart part) {
        return new Call.Acknowledge(
                part.get("agent_id").as(CommonJson.id(AgentId::new)),
                part.get("task_id").as(CommonJson.id(TaskId::new)),
                StatusJson.readUuid(part.get("uuid")));
    }

    private static ObjectNode writeTaskRef(Call.TaskRef ref) {
        ObjectNode object = CommonJson.object();
        object.set("task_id", CommonJson.id(ref.taskId()));
        if (ref.agentId() != null) {
            object.set("agent_id", CommonJson.id(ref.agentId()));
        }
        return object;
    }

    private static Call.TaskRef readTaskRef(JsonPart part) {
        return new Call.TaskRef(
                part.get("task_id").as(CommonJson.id(TaskId::new)),
                part.maybe("agent_id", CommonJson.id(AgentId::new)));
    }

    private static List<OfferId> readOfferIds(JsonPart part) {
        return part.list("offer_ids", CommonJson.id(OfferId::new));
    }

    /** Mesos' proto has {@code roles}, its documentation {@code role}. Both are accepted. */
    private static List<String> readRoles(JsonPart part, String member) {
        JsonPart body = part.find(member);
        if (body == null) {
            return List.of();
        }
        JsonPart single = body.find("role");
        return single == null ? body.list("roles", JsonPart::text) : List.of(single.text());
    }

    private static ObjectNode filters(Filters filters) {
        ObjectNode object = CommonJson.object();
        object.set("refuse_seconds", CommonJson.seconds(filters.refuse()));
        return object;
    }

    private static Filters readFilters(JsonPart part) {
        return part.get(
                "filters",
                filters -> new Filters(filters.get("refuse_seconds", JsonPart::seconds, Filters.DEFAULT.refuse())),
                Filters.DEFAULT);
    }

    static ObjectNode open(ObjectNode object, String type, String member) {
        return object.put("type", type).putObject(member);
    }
}

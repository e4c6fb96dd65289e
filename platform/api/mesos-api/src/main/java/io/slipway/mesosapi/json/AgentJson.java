package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.util.Arrays;
import java.util.Optional;

/**
 * {@code AgentInfo} ({@code version} is an addition; Mesos sends it separately) and the messages between master and
 * agent, in the same style as the scheduler's: a {@code type}, and a member with that name.
 */
final class AgentJson {
    private AgentJson() {}

    static ObjectNode write(AgentInfo agent) {
        ObjectNode object = CommonJson.object();
        if (agent.id() != null) {
            object.set("id", CommonJson.id(agent.id()));
        }
        object.put("hostname", agent.hostname()).put("port", agent.port());
        object.set("resources", ResourceJson.write(agent.resources(), null));
        object.set("attributes", ResourceJson.write(agent.attributes()));
        return object.put("version", agent.version());
    }

    static AgentInfo readInfo(JsonPart part) {
        return new AgentInfo(
                part.maybe("id", CommonJson.id(AgentId::new)),
                part.get("hostname").text(),
                part.get("port", JsonPart::wholeInt, 5051),
                part.get("resources", ResourceJson::read, Resources.EMPTY),
                part.get("attributes", ResourceJson::readAttributes, Attributes.NONE),
                part.get("version", JsonPart::text, ""));
    }

    static ObjectNode write(FromAgent message) {
        ObjectNode object = CommonJson.object();
        if (message instanceof FromAgent.Register register) {
            ObjectNode body = CallJson.open(object, "REGISTER", "register");
            body.set("agent_info", write(register.info()));
            body.set("tasks", Json.array(register.tasks(), AgentJson::writeTask));
            body.set("frameworks", Json.array(register.frameworks(), FrameworkJson::write));
        } else if (message instanceof FromAgent.Update update) {
            ObjectNode body = CallJson.open(object, "UPDATE", "update");
            body.set("framework_id", CommonJson.id(update.frameworkId()));
            body.set("status", StatusJson.write(update.status()));
            body.put("latest_state", update.latestState().name());
        } else if (message instanceof FromAgent.Pong) {
            object.put("type", "PONG");
        } else if (message instanceof FromAgent.Conditions conditions) {
            CallJson.open(object, "CONDITIONS", "conditions")
                    .set(
                            "pressures",
                            Json.array(
                                    conditions.pressures(),
                                    pressure -> CommonJson.object()
                                            .put("kind", pressure.kind().name())
                                            .put("words", pressure.words())));
        } else if (message instanceof FromAgent.AskSecrets ask) {
            ObjectNode body = CallJson.open(object, "ASK_SECRETS", "ask_secrets");
            body.set("framework_id", CommonJson.id(ask.frameworkId()));
            body.set("task_id", CommonJson.id(ask.taskId()));
        } else if (message instanceof FromAgent.Message sent) {
            writeMessage(object, sent.frameworkId(), sent.executorId(), sent.data());
        } else if (message instanceof FromAgent.Usage usage) {
            UsageJson.write(usage, CallJson.open(object, "USAGE", "usage"));
        } else if (message instanceof FromAgent.Unregister) {
            object.put("type", "UNREGISTER");
        } else {
            throw new IllegalStateException("unknown message " + message);
        }
        return object;
    }

    static FromAgent readFrom(JsonPart part) {
        String type = part.get("type").text();
        switch (type) {
            case "REGISTER":
                JsonPart register = part.get("register");
                return new FromAgent.Register(
                        readInfo(register.get("agent_info")),
                        register.list("tasks", AgentJson::readTask),
                        register.list("frameworks", FrameworkJson::read));
            case "UPDATE":
                JsonPart update = part.get("update");
                return new FromAgent.Update(
                        update.get("framework_id").as(CommonJson.id(FrameworkId::new)),
                        StatusJson.read(update.get("status")),
                        update.get("latest_state").choice(TaskState.class));
            case "PONG":
                return new FromAgent.Pong();
            case "CONDITIONS":
                return new FromAgent.Conditions(
                        part.get("conditions").list("pressures", AgentJson::readPressure).stream()
                                .flatMap(Optional::stream)
                                .toList());
            case "ASK_SECRETS":
                JsonPart ask = part.get("ask_secrets");
                return new FromAgent.AskSecrets(
                        frameworkId(ask), ask.get("task_id").as(CommonJson.id(TaskId::new)));
            case "MESSAGE":
                JsonPart sent = part.get("message");
                return new FromAgent.Message(frameworkId(sent), ExecutorJson.id(sent), CommonJson.data(sent));
            case "USAGE":
                return UsageJson.read(part.get("usage"));
            case "UNREGISTER":
                return new FromAgent.Unregister();
            default:
                throw new LaterMessageException(type);
        }
    }

    static ObjectNode write(ToAgent message) {
        ObjectNode object = CommonJson.object();
        if (message instanceof ToAgent.Registered registered) {
            CallJson.open(object, "REGISTERED", "registered").set("agent_id", CommonJson.id(registered.agentId()));
        } else if (message instanceof ToAgent.Refused refused) {
            CallJson.open(object, "REFUSED", "refused").put("reason", refused.reason());
        } else if (message instanceof ToAgent.Gone gone) {
            CallJson.open(object, "GONE", "gone").put("reason", gone.reason());
        } else if (message instanceof ToAgent.Spread spread) {
            CallJson.open(object, "SPREAD", "spread").set("window", CommonJson.nanoseconds(spread.window()));
        } else if (message instanceof ToAgent.Run run) {
            ObjectNode body = CallJson.open(object, "RUN", "run");
            body.set("framework", FrameworkJson.write(run.framework()));
            body.set("task", TaskJson.write(run.task()));
        } else if (message instanceof ToAgent.Kill kill) {
            writeKill(CallJson.open(object, "KILL", "kill"), kill);
        } else if (message instanceof ToAgent.Acknowledge acknowledge) {
            ObjectNode body = CallJson.open(object, "ACKNOWLEDGE", "acknowledge");
            body.set("framework_id", CommonJson.id(acknowledge.frameworkId()));
            body.set("task_id", CommonJson.id(acknowledge.taskId()));
            body.put("uuid", StatusJson.uuid(acknowledge.uuid()));
        } else if (message instanceof ToAgent.ShutdownFramework shutdown) {
            CallJson.open(object, "SHUTDOWN_FRAMEWORK", "shutdown_framework")
                    .set("framework_id", CommonJson.id(shutdown.frameworkId()));
        } else if (message instanceof ToAgent.DestroyVolumes destroy) {
            ObjectNode body = CallJson.open(object, "DESTROY_VOLUMES", "destroy_volumes");
            body.set("framework_id", CommonJson.id(destroy.frameworkId()));
            body.set("volumes", Json.array(destroy.persistenceIds(), ResourceJson::writePersistenceId));
        } else if (message instanceof ToAgent.Secrets secrets) {
            ObjectNode body = CallJson.open(object, "SECRETS", "secrets");
            body.set("framework_id", CommonJson.id(secrets.frameworkId()));
            body.set("task_id", CommonJson.id(secrets.taskId()));
            body.set("values", CommonJson.labels(secrets.values()));
        } else if (message instanceof ToAgent.Message sent) {
            writeMessage(object, sent.frameworkId(), sent.executorId(), sent.data());
        } else if (message instanceof ToAgent.Ping) {
            object.put("type", "PING");
        } else {
            throw new IllegalStateException("unknown message " + message);
        }
        return object;
    }

    static ToAgent readTo(JsonPart part) {
        String type = part.get("type").text();
        switch (type) {
            case "REGISTERED":
                return new ToAgent.Registered(
                        part.get("registered").get("agent_id").as(CommonJson.id(AgentId::new)));
            case "REFUSED":
                return new ToAgent.Refused(part.get("refused").get("reason").text());
            case "GONE":
                return new ToAgent.Gone(part.get("gone").get("reason").text());
            case "SPREAD":
                JsonPart window = part.get("spread").get("window");
                return window.checked(() -> new ToAgent.Spread(CommonJson.nanoseconds(window)));
            case "RUN":
                JsonPart run = part.get("run");
                return new ToAgent.Run(FrameworkJson.read(run.get("framework")), TaskJson.read(run.get("task")));
            case "KILL":
                JsonPart kill = part.get("kill");
                KillPolicy policy = kill.maybe("kill_policy", TaskJson::readKillPolicy);
                return new ToAgent.Kill(frameworkId(kill), kill.get("task_id").as(CommonJson.id(TaskId::new)), policy);
            case "ACKNOWLEDGE":
                JsonPart acknowledge = part.get("acknowledge");
                return new ToAgent.Acknowledge(
                        frameworkId(acknowledge),
                        acknowledge.get("task_id").as(CommonJson.id(TaskId::new)),
                        StatusJson.readUuid(acknowledge.get("uuid")));
            case "SHUTDOWN_FRAMEWORK":
                return new ToAgent.ShutdownFramework(frameworkId(part.get("shutdown_framework")));
            case "DESTROY_VOLUMES":
                JsonPart destroy = part.get("destroy_volumes");
                return new ToAgent.DestroyVolumes(
                        frameworkId(destroy), ResourceJson.readPersistenceIds(destroy.get("volumes")));
            case "SECRETS":
                JsonPart secrets = part.get("secrets");
                return new ToAgent.Secrets(
                        frameworkId(secrets),
                        secrets.get("task_id").as(CommonJson.id(TaskId::new)),
                        secrets.get("values").as(CommonJson::labels));
            case "MESSAGE":
                JsonPart sent = part.get("message");
                return new ToAgent.Message(frameworkId(sent), ExecutorJson.id(sent), CommonJson.data(sent));
            case "PING":
                return new ToAgent.Ping();
            default:
                throw new LaterMessageException(type);
        }
    }

    static ObjectNode writeTask(FromAgent.RunningTask task) {
        ObjectNode object = CommonJson.object();
        object.set("framework_id", CommonJson.id(task.frameworkId()));
        object.set("task", TaskJson.write(task.task()));
        object.set("latest", StatusJson.write(task.latest()));
        return object;
    }

    static FromAgent.RunningTask readTask(JsonPart part) {
        return new FromAgent.RunningTask(
                frameworkId(part), TaskJson.read(part.get("task")), StatusJson.read(part.get("latest")));
    }

    /** Empty for an unknown type from a later version; the agent still shows its message. */
    private static Optional<FromAgent.Pressure> readPressure(JsonPart part) {
        String kind = part.get("kind").text();
        String words = part.get("words").text();
        return Arrays.stream(FromAgent.Pressure.Kind.values())
                .filter(known -> known.name().equals(kind))
                .findFirst()
                .map(known -> new FromAgent.Pressure(known, words));
    }

    private static void writeMessage(ObjectNode object, FrameworkId framework, ExecutorId executor, Bytes data) {
        ObjectNode body = CallJson.open(object, "MESSAGE", "message").put("data", data.base64());
        body.set("framework_id", CommonJson.id(framework));
        body.set("executor_id", CommonJson.id(executor));
    }

    private static void writeKill(ObjectNode body, ToAgent.Kill kill) {
        body.set("framework_id", CommonJson.id(kill.frameworkId()));
        body.set("task_id", CommonJson.id(kill.taskId()));
        if (kill.killPolicy() != null) {
            body.set("kill_policy", TaskJson.killPolicy(kill.killPolicy()));
        }
    }

    private static FrameworkId frameworkId(JsonPart part) {
        return part.get("framework_id").as(CommonJson.id(FrameworkId::new));
    }
}

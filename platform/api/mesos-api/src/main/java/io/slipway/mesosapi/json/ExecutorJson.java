package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.resources.Resources;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code ExecutorInfo} of an executor with a command. */
final class ExecutorJson {
    private ExecutorJson() {}

    static ObjectNode write(ExecutorInfo executor, @Nullable String role) {
        ObjectNode object = CommonJson.object().put("type", "CUSTOM");
        object.set("executor_id", CommonJson.id(executor.id()));
        if (!executor.name().isEmpty()) {
            object.put("name", executor.name());
        }
        object.set("command", TaskJson.command(executor.command()));
        object.set("resources", ResourceJson.write(executor.resources(), role));
        TaskJson.writeContainer(executor.container(), executor.command().secrets(), object);
        CommonJson.putData(object, executor.data());
        if (!executor.labels().isEmpty()) {
            object.set("labels", CommonJson.labels(executor.labels()));
        }
        return object.set("shutdown_grace_period", CommonJson.nanoseconds(executor.shutdownGrace()));
    }

    /** The field {@code executor_id} of an object. */
    static ExecutorId id(JsonPart holder) {
        return holder.get("executor_id").as(CommonJson.id(ExecutorId::new));
    }

    /** Adds the ids that name an executor. */
    static ObjectNode address(ObjectNode body, AgentId agent, ExecutorId executor) {
        body.set("agent_id", CommonJson.id(agent));
        return body.set("executor_id", CommonJson.id(executor));
    }

    static ExecutorInfo read(JsonPart part) {
        if (part.get("type", JsonPart::text, "CUSTOM").equals("DEFAULT")) {
            throw part.wrong("the DEFAULT executor only runs task groups; use LAUNCH_GROUP, or leave 'executor' out");
        }
        return new ExecutorInfo(
                id(part),
                part.get("name", JsonPart::text, ""),
                TaskJson.readCommand(part),
                part.get("resources", ResourceJson::read, Resources.EMPTY),
                part.maybe("container", ContainerJson::read),
                CommonJson.data(part),
                part.get("labels", CommonJson::labels, Map.of()),
                part.get("shutdown_grace_period", CommonJson::nanoseconds, ExecutorInfo.SHUTDOWN_GRACE));
    }
}

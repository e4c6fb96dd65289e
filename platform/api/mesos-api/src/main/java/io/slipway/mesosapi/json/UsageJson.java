package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.TaskUsage;
import io.slipway.resources.Resources;

/** The body of an agent's message USAGE. */
final class UsageJson {
    private UsageJson() {}

    static void write(FromAgent.Usage usage, ObjectNode body) {
        body.set("lendable", ResourceJson.write(usage.lendable(), null));
        body.set("tasks", Json.array(usage.tasks(), UsageJson::writeTask));
    }

    static FromAgent.Usage read(JsonPart body) {
        return new FromAgent.Usage(
                body.get("lendable", ResourceJson::read, Resources.EMPTY), body.list("tasks", UsageJson::readTask));
    }

    private static ObjectNode writeTask(TaskUsage task) {
        ObjectNode json = CommonJson.object();
        json.set("framework_id", CommonJson.id(task.frameworkId()));
        json.set("task_id", CommonJson.id(task.taskId()));
        json.set("observed", CommonJson.nanoseconds(task.observed()));
        return json.put("cpus", task.cpus())
                .put("cpus_peak", task.cpusPeak())
                .put("mem", task.mem())
                .put("mem_peak", task.memPeak());
    }

    private static TaskUsage readTask(JsonPart part) {
        return new TaskUsage(
                part.get("framework_id").as(CommonJson.id(FrameworkId::new)),
                part.get("task_id").as(CommonJson.id(TaskId::new)),
                part.get("cpus").decimal().doubleValue(),
                part.get("cpus_peak").decimal().doubleValue(),
                part.get("mem").decimal().doubleValue(),
                part.get("mem_peak").decimal().doubleValue(),
                CommonJson.nanoseconds(part.get("observed")));
    }
}

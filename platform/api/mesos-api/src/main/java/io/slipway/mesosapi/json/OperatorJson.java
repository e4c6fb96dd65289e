package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;

/** The parts that the operator APIs of masters and agents have in common. */
public final class OperatorJson {
    private static final List<String> OPTIONAL =
            List.of("labels", "discovery", "health_check", "kill_policy", "limits");

    private OperatorJson() {}

    /**
     * A {@code Task}.
     *
     * @param sent the state of the last update that its framework was sent
     */
    public static ObjectNode task(
            FrameworkId framework, TaskInfo task, TaskState state, TaskState sent, List<TaskStatus> statuses) {
        ObjectNode info = TaskJson.write(task);
        ObjectNode entry = CommonJson.object().put("name", task.name());
        entry.set("task_id", info.path("task_id"));
        entry.set("framework_id", CommonJson.id(framework));
        entry.set("agent_id", info.path("agent_id"));
        if (task.executor() != null) {
            entry.set("executor_id", CommonJson.id(task.executor().id()));
        }
        entry.put("state", state.name()).set("resources", info.path("resources"));
        entry.set("statuses", Json.array(statuses, StatusJson::write));
        entry.put("status_update_state", sent.name());
        OPTIONAL.stream().filter(info::has).forEach(name -> entry.set(name, info.path(name)));
        return entry;
    }

    /** The {@code ExecutorInfo} of a task that {@link TaskInfo#runsExecutor runs an executor}. */
    public static ObjectNode executor(FrameworkId framework, TaskInfo task) {
        return ExecutorJson.write(Objects.requireNonNull(task.executor()), task.role())
                .set("framework_id", CommonJson.id(framework));
    }

    /** A {@code TimeInfo}. */
    public static ObjectNode time(Instant time) {
        return CommonJson.object().put("nanoseconds", time.toEpochMilli() * 1_000_000);
    }

    /** The response to a call: {@code {"type":"GET_X","get_x":{...}}}. Events have the same form. */
    public static ObjectNode typed(String type, Consumer<ObjectNode> content) {
        ObjectNode answer = CommonJson.object().put("type", type);
        content.accept(answer.putObject(type.toLowerCase(Locale.ROOT)));
        return answer;
    }
}

package io.slipway.agent.task;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.GroupNames;
import io.slipway.agent.container.ImageSpec;
import io.slipway.agent.jdk.Jdk;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskIdentity;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The environment variables of a task: a few of the machine, those of the framework, and those that only the agent
 * knows. Nothing else of the agent's own environment is passed on.
 */
final class TaskVariables {
    private static final String DEFAULT_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private TaskVariables() {}

    /**
     * All variables of the task. Those of the framework override those of the machine, also {@code JAVA_HOME}.
     *
     * @param secrets the variables that have secrets; they override the framework's others
     * @param agentEnvironment the agent's own variables
     * @param user the user the task runs as; null when not known
     */
    static Map<String, String> of(
            TaskRecord record,
            Map<String, String> secrets,
            AgentId agent,
            @Nullable Jdk jdk,
            Map<String, String> agentEnvironment,
            @Nullable String user) {
        Map<String, String> given = new LinkedHashMap<>(record.task().command().environment());
        given.putAll(secrets);
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("PATH", agentEnvironment.getOrDefault("PATH", DEFAULT_PATH));
        variables.put("LANG", agentEnvironment.getOrDefault("LANG", "C.UTF-8"));
        for (String name : new String[] {"LC_ALL", "TZ"}) {
            @Nullable String value = agentEnvironment.get(name);
            if (value != null) {
                variables.put(name, value);
            }
        }
        @Nullable String javaOptions = agentEnvironment.get("SLIPWAY_TASK_JAVA_OPTS");
        if (javaOptions != null) {
            variables.put("JAVA_TOOL_OPTIONS", javaOptions);
        }
        variables.put("HOME", record.sandbox().toString());
        if (user != null && !user.isEmpty()) {
            variables.put("USER", user);
            variables.put("LOGNAME", user);
        }
        variables.putAll(ProxyVariables.of(agentEnvironment, given, hasOwnNetwork(record)));
        Optional.ofNullable(agentEnvironment.get(GroupNames.SEARCH_VARIABLE))
                .flatMap(machine -> GroupNames.of(given).map(group -> group.domain() + " " + machine))
                .ifPresent(domains -> variables.put(GroupNames.SEARCH_VARIABLE, domains.strip()));
        GroupNames.of(given)
                .filter(group -> group.ndots() > 1 && variables.containsKey(GroupNames.SEARCH_VARIABLE))
                .ifPresent(group -> variables.put("RES_OPTIONS", "ndots:" + group.ndots()));
        variables.putAll(given);
        if (jdk != null && !given.containsKey("JAVA_HOME")) {
            variables.put("JAVA_HOME", jdk.home().toString());
            variables.put("PATH", jdk.home().resolve("bin") + ":" + variables.get("PATH"));
        }
        return withIdentity(variables, record, agent, record.sandbox().toString());
    }

    /** All variables of a task with an image, which brings its own {@code PATH}, home and language. */
    static Map<String, String> inImage(
            TaskRecord record, Map<String, String> secrets, AgentId agent, Map<String, String> agentEnvironment) {
        Map<String, String> variables =
                new LinkedHashMap<>(record.task().command().environment());
        variables.putAll(secrets);
        variables.remove(ContainerInfo.PULL_CONFIG_VARIABLE);
        variables.putAll(ProxyVariables.of(agentEnvironment, variables, hasOwnNetwork(record)));
        return withIdentity(variables, record, agent, ImageSpec.SANDBOX);
    }

    private static boolean hasOwnNetwork(TaskRecord record) {
        ContainerInfo container = record.task().container();
        return container != null && container.hasOwnNetwork();
    }

    private static Map<String, String> withIdentity(
            Map<String, String> variables, TaskRecord record, AgentId agent, String sandbox) {
        variables.put("MESOS_SANDBOX", sandbox);
        TaskIdentity.of(record.task())
                .ifPresent(any -> variables.put(TaskIdentity.VARIABLE, sandbox + "/" + TaskIdentity.FILE));
        variables.put("MESOS_DIRECTORY", record.sandbox().toString());
        variables.put("MESOS_AGENT_ID", agent.value());
        variables.put("MESOS_SLAVE_ID", agent.value());
        variables.put("MESOS_FRAMEWORK_ID", record.frameworkId().value());
        variables.put("MESOS_EXECUTOR_ID", record.task().taskId().value());
        if (!record.task().runsExecutor()) {
            variables.put("MESOS_TASK_ID", record.task().taskId().value());
        }
        return variables;
    }
}

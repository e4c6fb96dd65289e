package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.id.Ids;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the tasks that a master has launched from those that an agent only claims to have.
 *
 * <p>Tasks are not in the log: a new leader learns them from the agents. So each task gets a label with a keyed hash of
 * its agent, framework, id and the paths of its secrets. The key is in the log, and so in backups. A seal is no secret:
 * it includes the name in the agent's certificate, so it is of no use to another one.
 *
 * <p>A task from before the key, which the first leader with certificates creates, has no seal. It keeps running with
 * the secrets that it has, and gets none until it is restarted.
 */
final class LaunchSeals {
    private static final String LABEL = "SLIPWAY_LAUNCH";
    private static final int KEY_BYTES = 32;

    private final State state;

    LaunchSeals(State state) {
        this.state = state;
    }

    /** Creates the key if it is missing. Needs a decision of its own, before a leader's first launch. */
    void begin(Ids ids) {
        if (state.trust.certified() && state.registry.launchKey().isEmpty()) {
            state.out.record(new RegistryRecord.SealingBegan(ids.hex(KEY_BYTES), List.of()));
        }
    }

    /** Returns the task as its agent gets it. */
    TaskInfo sealed(Agent agent, FrameworkId framework, TaskInfo task) {
        return state.registry
                .launchKey()
                .map(key -> {
                    Map<String, String> labels = new HashMap<>(task.labels());
                    labels.put(LABEL, seal(key, agent, framework, task));
                    return task.withLabels(labels);
                })
                .orElse(task);
    }

    /** Whether its agent may have its secrets. */
    boolean isGenuine(Agent agent, Task task) {
        return state.registry.launchKey().isEmpty() || isSealed(agent, task);
    }

    private boolean isSealed(Agent agent, Task task) {
        String expected = seal(state.registry.launchKey().orElseThrow(), agent, task.frameworkId(), task.info());
        return MessageDigest.isEqual(
                Sha256.bytes(expected), Sha256.bytes(task.info().labels().getOrDefault(LABEL, "")));
    }

    private static String seal(String key, Agent agent, FrameworkId framework, TaskInfo task) {
        return Sha256.keyed(
                key,
                Stream.concat(
                                Stream.of(
                                        agent.id().value(),
                                        agent.info().hostname(),
                                        framework.value(),
                                        task.taskId().value()),
                                task.ownSecretPaths().stream().sorted())
                        .map(part -> part.length() + ":" + part)
                        .collect(Collectors.joining()));
    }
}

package io.slipway.master.frameworks;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What a framework has asked about tasks, and the master can only answer when their agents register. Owned by the
 * master's loop.
 */
public final class OpenReconciliation {
    /** Further questions are not kept; frameworks repeat them. */
    private static final int QUESTIONS_MAX = 100_000;

    private final Map<AgentId, Set<TaskId>> questions = new HashMap<>();
    private int size;
    private boolean askedForAll;

    /** The framework has asked for all its tasks, and got those that were known. */
    public void askForAll() {
        askedForAll = true;
    }

    /** Whether the answer to an earlier question lacks a task that the master learns of only now. */
    public boolean hasAskedForAll() {
        return askedForAll;
    }

    /** The framework has asked about a task of an agent that is not connected. */
    public void ask(AgentId agent, TaskId task) {
        if (size < QUESTIONS_MAX
                && questions
                        .computeIfAbsent(agent, any -> new LinkedHashSet<>())
                        .add(task)) {
            size++;
        }
    }

    /** Removes and returns the questions about an agent's tasks. */
    public Set<TaskId> take(AgentId agent) {
        Set<TaskId> tasks = Objects.requireNonNullElse(questions.remove(agent), Set.of());
        size -= tasks.size();
        return tasks;
    }
}

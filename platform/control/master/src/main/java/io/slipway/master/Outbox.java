package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.replication.Decision;
import java.util.ArrayList;
import java.util.List;

/** Collects the records and effects of one decision, in order. Owned by the master's loop. */
final class Outbox {
    private final List<RegistryRecord> records = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();

    void record(RegistryRecord record) {
        records.add(record);
    }

    /** Has no effect if the framework is not connected. Frameworks do not see the tasks that run executors. */
    void send(Framework framework, Event event) {
        boolean hidden = event instanceof Event.Update update
                && ExecutorId.runBy(update.status().taskId()).isPresent()
                && !isRefusal(update.status());
        if (framework.isConnected() && !hidden) {
            effects.add(new Effect.ToFramework(framework.connection(), event));
        }
    }

    /** A framework that gave its own task such an id must learn that it is invalid. */
    private static boolean isRefusal(TaskStatus status) {
        return status.source() == TaskStatus.Source.SOURCE_MASTER && status.state() == TaskState.TASK_ERROR;
    }

    /** Has no effect if the agent is not connected. */
    void send(Agent agent, ToAgent message) {
        if (agent.isConnected()) {
            effects.add(new Effect.ToAgent(agent.connection(), message));
        }
    }

    /** Adds an entry for the event log, with alternating names and values. */
    void note(String kind, String... fields) {
        effects.add(new Effect.Note(kind, List.of(fields)));
    }

    void add(Effect effect) {
        effects.add(effect);
    }

    /** Returns everything since the last call. */
    Decision<RegistryRecord, Effect, Boolean> take() {
        Decision<RegistryRecord, Effect, Boolean> decision = new Decision<>(records, effects, true);
        records.clear();
        effects.clear();
        return decision;
    }
}

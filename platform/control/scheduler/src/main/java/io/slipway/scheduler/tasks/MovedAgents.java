package io.slipway.scheduler.tasks;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.replication.Decision;
import io.slipway.scheduler.decision.ApiEvents;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.journal.Entry;
import java.util.Map;

/** Gives instances and volumes the present host names of their agents. On the owner's loop. */
public final class MovedAgents {
    /** The hosts that all instances and volumes were last found to have. */
    private Map<AgentId, String> followed = Map.of();

    /** Returns how many were changed. Visits them only when an agent has moved, because there may be a million. */
    public Decision<Entry, Effect, Integer> follow(DecisionBuilder builder, Map<AgentId, String> hosts) {
        boolean moved = followed.entrySet().stream()
                .anyMatch(
                        old -> !hosts.getOrDefault(old.getKey(), old.getValue()).equals(old.getValue()));
        if (moved || (followed.isEmpty() && !hosts.isEmpty())) {
            builder.core().instances().all().forEach(instance -> follow(builder, instance, hosts));
            for (VolumeLocation volume : builder.core().volumes()) {
                String host = hosts.getOrDefault(volume.agentId(), volume.hostname());
                if (!host.equals(volume.hostname()) && !builder.isFull()) {
                    builder.record(new Entry.VolumePut(volume.at(host)));
                }
            }
        }
        followed = builder.isFull() ? Map.of() : hosts;
        return builder.decide(builder.size());
    }

    private static void follow(DecisionBuilder builder, Instance instance, Map<AgentId, String> hosts) {
        Run run = instance.run();
        String host = run == null ? null : hosts.get(run.agentId());
        if (host == null || host.equals(instance.placed().hostname()) || builder.isFull()) {
            return;
        }
        Instance moved = instance.at(host);
        builder.put(moved);
        if (moved.condition() == Condition.RUNNING && !moved.isToBeKilled()) { // load balancers wait for such events
            TaskStatus status = TaskStatus.of(
                            moved.taskId(), TaskState.TASK_RUNNING, TaskStatus.Source.SOURCE_MASTER, builder.now())
                    .because(TaskStatus.Reason.REASON_AGENT_REREGISTERED, "Its agent is now at " + host);
            builder.publish(ApiEvents.statusUpdate(moved, moved.placed(), status, builder.now()));
            builder.publish(ApiEvents.instanceChanged(moved, moved.condition(), builder.now()));
        }
    }
}

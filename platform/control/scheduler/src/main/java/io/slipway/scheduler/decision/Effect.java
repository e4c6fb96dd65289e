package io.slipway.scheduler.decision;

import io.slipway.marathonapi.ApiEvent;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.TaskId;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An action that is performed once the records of its decision are durable. */
public sealed interface Effect {
    /** Sends a call to the master. */
    record Send(Call call) implements Effect {}

    /**
     * Kills a task, and repeats that until it has ended.
     *
     * @param reason why, as text
     */
    record Kill(TaskId task, @Nullable AgentId agent, String reason) implements Effect {}

    /** Logs that volumes are lost, because their agent was permanently removed. */
    record VolumesLost(AgentId agent, List<VolumeLocation> volumes) implements Effect {}

    /** Publishes an event of the API. */
    record PublishEvent(ApiEvent event) implements Effect {}

    /** Publishes the state at the time of this decision to readers. */
    record PublishSnapshot(SchedulerSnapshot snapshot) implements Effect {}
}

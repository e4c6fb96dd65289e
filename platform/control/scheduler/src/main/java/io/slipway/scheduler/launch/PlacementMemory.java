package io.slipway.scheduler.launch;

import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** What earlier plans and launches mean for the next plan. In memory only. Owner thread only. */
public final class PlacementMemory {
    /** How long an app waits for a better node that is not offered at the moment. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** A task that fails sooner has failed to start. */
    private static final Duration START = Duration.ofSeconds(5);

    private static final int AGENTS_MAX = 8;
    private static final int INSTANCES_MAX = 10_000;

    private final LongSupplier nanos;
    private final Map<PathId, Long> deferredSince = new HashMap<>();
    private final Map<PathId, Integer> owed = new HashMap<>();
    private final Map<InstanceId, List<AgentId>> failedOn = new LinkedHashMap<>();

    PlacementMemory(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The task of an instance has ended with this status. */
    public void ended(InstanceId instance, Run run, TaskStatus status) {
        List<AgentId> earlier = Objects.requireNonNullElse(failedOn.remove(instance), List.of());
        Instant started = run.startedAt();
        if ((status.state() == TaskState.TASK_FAILED || status.state() == TaskState.TASK_ERROR)
                && (started == null || status.timestamp().isBefore(started.plus(START)))) {
            failedOn.put(
                    instance,
                    Stream.concat(Stream.of(run.agentId()), earlier.stream())
                            .distinct()
                            .limit(AGENTS_MAX)
                            .toList());
            if (failedOn.size() > INSTANCES_MAX) {
                failedOn.remove(failedOn.keySet().iterator().next());
            }
        }
    }

    /** See {@link PendingInstance#failedOn}. */
    List<AgentId> failedOn(InstanceId instance) {
        return failedOn.getOrDefault(instance, List.of());
    }

    /** Whether an app may still wait for a better node. */
    boolean isPatient(PathId app) {
        Long since = deferredSince.get(app);
        return since == null || nanos.getAsLong() - since < PATIENCE.toNanos();
    }

    /** An instance of the app waits for a better node. */
    void deferred(PathId app) {
        deferredSince.putIfAbsent(app, nanos.getAsLong());
    }

    /** No instance of the app waits any more. */
    void placed(PathId app) {
        deferredSince.remove(app);
    }

    /** An instance of the app has stopped to make room for its own replacement. */
    public void owe(PathId app) {
        owed.merge(app, 1, Integer::sum);
    }

    /** Whether the app comes before others that wait. */
    boolean isOwed(PathId app) {
        return owed.containsKey(app);
    }

    /** An instance of the app has got an offer. */
    void assigned(PathId app) {
        owed.computeIfPresent(app, (same, count) -> count == 1 ? null : Integer.valueOf(count - 1));
    }
}

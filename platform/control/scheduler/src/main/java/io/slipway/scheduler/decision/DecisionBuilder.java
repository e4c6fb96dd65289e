package io.slipway.scheduler.decision;

import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.TaskId;
import io.slipway.replication.Decision;
import io.slipway.scheduler.everynode.EveryNode;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.inplace.InPlaceChanges;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceMachine;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.instance.StatusChange;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects the records and effects of one decision. Reads the core and never changes it. */
public final class DecisionBuilder {
    /**
     * The most instances that one decision adds, or a fifth of that where instances have tasks. This keeps the records
     * within one append to the log, and lets other work run on the event loop.
     */
    private static final int WEIGHT_MAX = 5_000;

    private static final int WEIGHT_OF_TASK = 5;

    private final SchedulerCore core;
    private final Instant now;
    private final InPlaceChanges inPlace;
    private final EveryNode everyNode;
    private final List<Entry> records = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private int weight;

    /** Starts an empty decision on the state of {@code core} at {@code now}. */
    public DecisionBuilder(SchedulerCore core, InPlaceChanges inPlace, EveryNode everyNode, Instant now) {
        this.everyNode = everyNode;
        this.inPlace = inPlace;
        this.core = core;
        this.now = now;
    }

    /** The state that is decided on. */
    public SchedulerCore core() {
        return core;
    }

    /** What instances with persistent volumes can get on their agents. */
    public InPlaceChanges inPlace() {
        return inPlace;
    }

    /** What launches have to respect about data. */
    public DataGate data() {
        return inPlace.data();
    }

    /** What apps on every node have to do. */
    public EveryNode everyNode() {
        return everyNode;
    }

    /** The time of the decision. */
    public Instant now() {
        return now;
    }

    /** The number of records so far. */
    public int size() {
        return records.size();
    }

    /** Whether work that can wait should be left to the next decision. */
    public boolean isFull() {
        return weight >= WEIGHT_MAX;
    }

    /** How many more instances fit into this decision. */
    public int remaining() {
        return Math.max(0, WEIGHT_MAX - weight);
    }

    public void record(Entry entry) {
        records.add(entry);
        weight++;
    }

    /** Records a new or changed instance. */
    public void put(Instance instance) {
        records.add(new Entry.InstancesPut(List.of(instance)));
        weight += instance.run() == null ? 1 : WEIGHT_OF_TASK;
    }

    /** Records what a status update changed of an instance that has a task. */
    public void reported(Instance before, Instance after) {
        if (after.differsByReports(before)) {
            record(new Entry.InstancesReported(List.of(StatusChange.of(after))));
        } else {
            put(after);
        }
    }

    /** Publishes an event once the decision is durable. */
    public void publish(ApiEvent event) {
        effects.add(new Effect.PublishEvent(event));
    }

    /** Sends a call to the master once the decision is durable. */
    public void send(Call call) {
        effects.add(new Effect.Send(call));
    }

    /** Kills a task once the decision is durable. */
    public void kill(TaskId task, @Nullable AgentId agent, String reason) {
        effects.add(new Effect.Kill(task, agent, reason));
    }

    /**
     * Restarts an instance: kills its task, then launches the next one. If its agent is unreachable, it waits for an
     * offer at once.
     */
    public void restart(Instance instance, String reason) {
        if (instance.condition().isUnreachable()) {
            abandon(instance);
            Instance next = InstanceMachine.withoutTask(instance, now);
            put(next);
            publish(ApiEvents.instanceChanged(instance, Condition.KILLED, now));
            publish(ApiEvents.instanceChanged(next, Condition.SCHEDULED, now));
        } else {
            put(instance.killed(reason));
        }
        kill(instance, reason);
    }

    /** Pauses an instance or ends that: kills its task, if any, and launches the other kind. */
    public void pause(Instance instance, boolean pause, String reason) {
        put(instance.paused(pause, reason));
        if (instance.run() != null) {
            kill(instance, reason);
        }
    }

    /** A task that is given up may still run, so its volumes are not copied, and get no other writer yet. */
    private void abandon(Instance instance) {
        List<String> volumes = data().users().keptOpen(instance);
        Run run = instance.placed();
        if (!volumes.isEmpty()) {
            instance.taskIds()
                    .forEach(task -> record(new Entry.WriterAbandoned(task, run.agentId(), run.hostname(), volumes)));
        }
    }

    private void kill(Instance instance, String reason) {
        instance.taskIds().forEach(task -> kill(task, instance.placed().agentId(), reason));
    }

    /** Removes an instance once its task has ended; at once if it has no task, or if its agent is unreachable. */
    public void dismiss(Instance instance, Goal goal, String reason) {
        Instance leaving = instance.wanted(goal, reason);
        Run run = instance.run();
        if (run == null || instance.condition().isUnreachable()) {
            remove(leaving);
            if (run != null) {
                kill(instance, reason);
            }
            return;
        }
        put(leaving);
        kill(instance, reason);
    }

    /** Removes an instance that has no task any more, and publishes that. */
    public void remove(Instance instance) {
        forget(instance);
        if (instance.run() != null) {
            abandon(instance);
            publish(ApiEvents.instanceChanged(instance, Condition.KILLED, now));
        }
    }

    /** Removes an instance; with the goal Decommissioned also its volumes. */
    public void forget(Instance instance) {
        record(new Entry.InstanceRemoved(instance.id()));
        if (instance.goal() == Goal.DECOMMISSIONED) {
            wipe(core.volumeTable().of(instance.app(), instance.index()), Set.of(instance.app()));
        }
    }

    /**
     * Destroys the volumes that nobody uses outside these apps and groups. An external volume stays unless a person has
     * given it a name.
     */
    public void wipe(List<VolumeLocation> volumes, Set<PathId> wiped) {
        destroy(volumes.stream()
                .filter(volume -> volume.name() == null
                        ? volume.engine() == null || volume.isOfImage()
                        : data().users().of(volume).stream()
                                .allMatch(user -> wiped.stream().anyMatch(user.id()::isWithin)))
                .toList());
    }

    /**
     * The only way in which the scheduler deletes data. Volumes stay on record until the master has certainly received
     * the call, and their agents wait until no task uses them.
     */
    public void destroy(List<VolumeLocation> volumes) {
        Map<AgentId, List<String>> byAgent = new TreeMap<>();
        for (VolumeLocation volume : volumes) {
            if (volume.lost() || volume.isHostPath()) {
                record(new Entry.VolumeRemoved(volume.persistenceId()));
            } else {
                record(new Entry.VolumePut(volume.condemned()));
                byAgent.computeIfAbsent(volume.agentId(), agent -> new ArrayList<>())
                        .add(volume.persistenceId());
            }
        }
        byAgent.forEach((agent, ids) -> send(new Call.DestroyVolumes(agent, ids)));
    }

    /** Logs that {@code volumes} are lost with their agent. */
    public void reportLost(AgentId agent, List<VolumeLocation> volumes) {
        effects.add(new Effect.VolumesLost(agent, volumes));
    }

    /** Returns the decision with everything that was added, and {@code reply}. */
    public <T> Decision<Entry, Effect, T> decide(T reply) {
        return new Decision<>(mergedRecords(), effects, reply);
    }

    /** Merges consecutive changes of instances into one record, which stores what they share only once. */
    private List<Entry> mergedRecords() {
        List<Entry> merged = new ArrayList<>();
        List<Instance> put = new ArrayList<>();
        List<StatusChange> changes = new ArrayList<>();
        for (Entry entry : records) {
            if (!(entry instanceof Entry.InstancesPut)) {
                flush(put, Entry.InstancesPut::new, merged);
            }
            if (!(entry instanceof Entry.InstancesReported)) {
                flush(changes, Entry.InstancesReported::new, merged);
            }
            if (entry instanceof Entry.InstancesPut one) {
                put.addAll(one.instances());
            } else if (entry instanceof Entry.InstancesReported one) {
                changes.addAll(one.changes());
            } else {
                merged.add(entry);
            }
        }
        flush(put, Entry.InstancesPut::new, merged);
        flush(changes, Entry.InstancesReported::new, merged);
        return merged;
    }

    private static <T> void flush(List<T> alike, Function<List<T>, Entry> record, List<Entry> merged) {
        if (!alike.isEmpty()) {
            merged.add(record.apply(alike));
            alike.clear();
        }
    }
}

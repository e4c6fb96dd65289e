package io.slipway.scheduler.tasks;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.replication.Decision;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.instance.Claims;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Repeats what the master may have missed: kills, destroyed volumes and needed claims. Also asks about tasks with
 * {@link TaskReconciler}, and about agents with {@link GoneAgents}. On the owner's loop.
 *
 * <p>Calls are sent only after all earlier decisions are durable. Otherwise a task could be killed for a decision that
 * is lost later, or a launch that is not yet recorded would be reported as an unknown task.
 */
public final class MasterResync {
    private static final Duration DESTROY_INTERVAL = Duration.ofSeconds(60);

    private static final Duration CLAIMS_INTERVAL = Duration.ofSeconds(1);

    private final EventLoop loop;
    private final SchedulerCore core;
    private final Decider decider;
    private final BooleanSupplier connected;
    private final TaskReconciler taskReconciler;
    /** The last repetition of kills. The next one starts only after it has completed. */
    private CompletableFuture<Integer> repeatedKills = CompletableFuture.completedFuture(0);

    private long subscription;

    /** Whether a launch may have made a claim since the master was told. It keeps that until it is told again. */
    private boolean mayHaveClaimed;

    /** Makes a decision; completes when its records are durable. */
    public interface Decider {
        CompletableFuture<Integer> decide(Function<DecisionBuilder, Decision<Entry, Effect, Integer>> decider);
    }

    /** @param connected whether this process leads and is connected to the master */
    public MasterResync(EventLoop loop, SchedulerCore core, Decider decider, BooleanSupplier connected) {
        this.loop = loop;
        this.core = core;
        this.decider = decider;
        this.connected = connected;

        this.taskReconciler = new TaskReconciler(loop, question -> {
            CompletableFuture<Integer> _ = send(List.of(question));
        });
    }

    /** The scheduler has subscribed: the master may have missed any earlier call. */
    public void begin() {
        taskReconciler.begin(core);
        kill();
        destroy(++subscription);
        keepClaims(subscription, null);
        reconcileAgents(GoneAgents.withVolumes(core));
    }

    /** The master reported an agent as unreachable or removed. */
    public void agentLost(AgentId agent) {
        reconcileAgents(Set.of(agent));
    }

    private void reconcileAgents(Set<AgentId> agents) {
        if (!agents.isEmpty()) {
            CompletableFuture<Integer> _ = send(List.of(GoneAgents.question(agents)));
        }
    }

    /** The subscription has ended. */
    public void end() {
        subscription++;
        taskReconciler.end();
    }

    /** The master sent a status update for this task. */
    public void statusReceived(InstanceId.Ref task) {
        taskReconciler.answered(task);
        mayHaveClaimed |= core.volumes().iterator().hasNext();
    }

    /** Repeats all kills of tasks that have not ended. {@link TaskKiller#send} leaves out those that it delays. */
    public void kill() {
        if (!connected.getAsBoolean() || !repeatedKills.isDone()) {
            return;
        }
        List<Call> kills = new ArrayList<>();
        for (Instance instance : core.instances().ending()) {
            instance.taskIds()
                    .forEach(task ->
                            kills.add(new Call.Kill(task, instance.placed().agentId(), null)));
        }
        // The answer tells that such a task has ended, or has it killed.
        core.abandonedWriters()
                .forEach(writer ->
                        kills.add(new Call.Reconcile(List.of(new Call.TaskRef(writer.task(), writer.agent())))));
        if (!kills.isEmpty()) {
            repeatedKills = send(kills);
        }
    }

    /** Tells the master whenever other claims are needed than it was last told. */
    private void keepClaims(long started, Call.@Nullable KeepClaims told) {
        EventLoop.Timer _ = loop.schedule(CLAIMS_INTERVAL, () -> {
            if (started == subscription) {
                Call.KeepClaims needed = Claims.needed(core.volumes(), core::runSpec, core::instances);
                if (mayHaveClaimed || !needed.equals(told)) {
                    mayHaveClaimed = false;
                    CompletableFuture<Integer> unusedSent = send(List.of(needed));
                }
                keepClaims(started, needed);
            }
        });
    }

    /** Asks regularly about agents with volumes to destroy. Unreachable agents keep their volumes for now. */
    private void destroy(long started) {
        EventLoop.Timer _ = loop.schedule(DESTROY_INTERVAL, () -> {
            if (started == subscription) {
                Set<AgentId> agents = new HashSet<>();
                core.volumes().forEach(volume -> {
                    if (volume.doomed()) {
                        agents.add(volume.agentId());
                    }
                });
                reconcileAgents(agents);
                destroy(started);
            }
        });
    }

    /** An agent is connected: repeats the call that destroys volumes, and forgets these a while later. */
    public void agentConnected(AgentId agent) {
        List<VolumeLocation> doomed = new ArrayList<>();
        core.volumes().forEach(volume -> {
            if (volume.doomed() && volume.agentId().equals(agent)) {
                doomed.add(volume);
            }
        });
        if (!doomed.isEmpty()) {
            List<String> ids =
                    doomed.stream().map(VolumeLocation::persistenceId).toList();
            // remove a volume only after the master got the call; otherwise it might never be destroyed
            CompletableFuture<Void> _ = send(List.of(new Call.DestroyVolumes(agent, ids)))
                    .thenRun(() -> {
                        EventLoop.Timer unusedTimer =
                                loop.schedule(DESTROY_INTERVAL.dividedBy(2), () -> forget(doomed));
                    });
        }
    }

    private void forget(List<VolumeLocation> doomed) {
        if (!connected.getAsBoolean()) {
            return;
        }
        CompletableFuture<Integer> _ = decider.decide(builder -> {
            Set<VolumeLocation> present = new HashSet<>();
            core.volumes().forEach(present::add);
            doomed.stream()
                    .filter(present::contains)
                    .forEach(volume -> builder.record(new Entry.VolumeRemoved(volume.persistenceId())));
            return builder.decide(doomed.size());
        });
    }

    private CompletableFuture<Integer> send(List<Call> calls) {
        return decider.decide(builder -> {
            calls.forEach(builder::send);
            return builder.decide(calls.size());
        });
    }
}

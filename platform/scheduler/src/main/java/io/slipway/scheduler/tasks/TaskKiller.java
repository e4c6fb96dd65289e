package io.slipway.scheduler.tasks;

import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VipLabel;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.scheduler.decision.ApiEvents;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Kills tasks. The event is published at once. If the front door, a load balancer or a virtual IP leads to the task,
 * the kill itself is delayed by {@link #NOTICE}, so that nodes can stop sending new requests.
 *
 * <p>The delays are kept in memory only. After a failover, {@link MasterResync} repeats all kills without delay. On the
 * owner's loop.
 */
public final class TaskKiller {
    /**
     * The time for front doors to react: followers read new log records every 200 ms, and computing the routes of many
     * apps takes a while.
     */
    public static final Duration NOTICE = Duration.ofSeconds(1);

    /** The label of apps that are served at the front door. */
    private static final String SERVICE_NAME = "DCOS_SERVICE_NAME";

    private final EventLoop loop;
    private final SchedulerCore core;
    private final Consumer<Call> master;
    private final Consumer<ApiEvent> events;
    /** Sorted by due time, because all delays are equal. */
    private final ArrayDeque<Later> later = new ArrayDeque<>();

    private final Set<TaskId> waiting = new HashSet<>();
    private EventLoop.@Nullable Timer timer;
    private boolean stopping;

    private record Later(Call.Kill kill, long dueNanos) {}

    /**
     * @param master receives the kill calls
     * @param events receives an event for each task that is being killed
     */
    public TaskKiller(EventLoop loop, SchedulerCore core, Consumer<Call> master, Consumer<ApiEvent> events) {
        this.loop = loop;
        this.core = core;
        this.master = master;
        this.events = events;
    }

    /** Kills a task. */
    public void end(Effect.Kill kill) {
        Call.Kill call = new Call.Kill(kill.task(), kill.agent(), null);
        Optional<Instance> instance = InstanceId.ofTask(kill.task())
                .flatMap(ref -> core.instances().get(ref.instance()))
                .filter(one -> one.isToBeKilled()
                        && one.taskIds().contains(kill.task())
                        && !one.condition().isUnreachable());
        instance.ifPresent(one -> publishKilling(one, kill.reason()));
        if (stopping || instance.filter(this::isServed).isEmpty()) {
            master.accept(call);
        } else if (waiting.add(kill.task())) {
            later.add(new Later(call, loop.clock().nanoTime() + NOTICE.toNanos()));
            if (timer == null) {
                next();
            }
        }
    }

    /** Whether the kill of this task is delayed. */
    public boolean isLater(TaskId task) {
        return waiting.contains(task);
    }

    /** Sends all delayed kills, and delays no others, because this process is about to stop. */
    public void stopDelaying() {
        stopping = true;
        later.forEach(each -> master.accept(each.kill));
        forget();
    }

    /** This process is no longer the leader; the next leader repeats the kills. */
    public void forget() {
        later.clear();
        waiting.clear();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void next() {
        Later first = later.peek();
        timer = first == null
                ? null
                : loop.schedule(
                        Duration.ofNanos(
                                Math.max(0, first.dueNanos - loop.clock().nanoTime())),
                        this::endDue);
    }

    private void endDue() {
        long now = loop.clock().nanoTime();
        for (Later first = later.peek(); first != null && first.dueNanos <= now; first = later.peek()) {
            later.remove();
            waiting.remove(first.kill.taskId());
            master.accept(first.kill);
        }
        next();
    }

    private void publishKilling(Instance instance, String reason) {
        Instant now = loop.clock().now();
        TaskStatus status = TaskStatus.of(
                        instance.taskId(), TaskState.TASK_KILLING, TaskStatus.Source.SOURCE_MASTER, now)
                .because(null, reason);
        events.accept(ApiEvents.statusUpdate(instance, instance.placed(), status, now));
        events.accept(ApiEvents.instanceChanged(instance, Condition.KILLING, now));
    }

    private boolean isServed(Instance instance) {
        return instance.condition() == Condition.RUNNING
                && definition(instance)
                        .filter(app -> app.labels().containsKey(SERVICE_NAME)
                                || (app instanceof AppDefinition one && one.isBalanced())
                                || app.portRequests().stream()
                                        .anyMatch(port ->
                                                !VipLabel.in(port.labels()).isEmpty()))
                        .isPresent();
    }

    /** The version that the instance runs, or the last known one if the app was removed. */
    private Optional<RunSpec> definition(Instance instance) {
        return core.trees().versions(instance.app()).stream()
                .filter(app -> app.version().equals(instance.version()))
                .findFirst()
                .or(() -> core.trees().trees().stream()
                        .flatMap(tree -> tree.app(instance.app()).stream())
                        .findFirst());
    }
}

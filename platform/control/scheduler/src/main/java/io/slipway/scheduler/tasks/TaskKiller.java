package io.slipway.scheduler.tasks;

import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.Watch;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.DrainLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.scheduler.decision.ApiEvents;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Kills tasks. The event is published at once, and the endpoint feed has the task as stopping. If proxies lead to it,
 * the kill itself waits, by its {@link Drain}: until all of them have acknowledged that they send no more requests,
 * and then until the open ones have ended.
 *
 * <p>The waiting is kept in memory only. A new leader begins it again. On the owner's loop.
 */
public final class TaskKiller {
    private static final Duration LOOK = Duration.ofMillis(100);

    private final EventLoop loop;
    private final SchedulerCore core;
    private final Proxies proxies;
    private final Consumer<Call> master;
    private final Consumer<ApiEvent> events;
    private final EventLog eventLog;
    private final Map<TaskId, Waiting> waiting = new LinkedHashMap<>();
    private EventLoop.@Nullable Timer timer;
    private boolean stopping;

    /** A task whose kill waits. Times are nanoseconds. */
    private static final class Waiting {
        private final Call.Kill kill;
        private final Drain drain;

        /** All tasks of its instance: the first kill ends a whole pod. */
        private final List<Watch> watches;

        private final long earliest;
        private long limit;
        private boolean acknowledged;

        Waiting(Call.Kill kill, Instance instance, Drain drain, long begin, Duration least) {
            this.kill = kill;
            this.drain = drain;
            this.watches = instance.taskIds().stream().map(drain::watch).toList();
            this.earliest = begin + Math.max(least.toNanos(), drain.notice().toNanos());
            this.limit = begin + Proxies.ACKNOWLEDGEMENT.toNanos();
        }
    }

    /**
     * @param master receives the calls
     * @param events receives an event for each task that is being killed
     * @param eventLog receives an entry when a limit ends the waiting
     */
    public TaskKiller(
            EventLoop loop,
            SchedulerCore core,
            Proxies proxies,
            Consumer<Call> master,
            Consumer<ApiEvent> events,
            EventLog eventLog) {
        this.loop = loop;
        this.core = core;
        this.proxies = proxies;
        this.master = master;
        this.events = events;
        this.eventLog = eventLog;
    }

    /** Kills a task. */
    public void end(Effect.Kill kill) {
        Call.Kill call = new Call.Kill(kill.task(), kill.agent(), null);
        Optional<Instance> instance = ending(kill.task());
        instance.ifPresent(one -> publishKilling(one, kill.reason()));
        if (instance.isEmpty() || !delay(call, instance.get(), Duration.ZERO)) {
            master.accept(call);
        }
    }

    /** This process became the leader: tasks that are to be killed wait again, at first for proxies to find it. */
    public void begin() {
        for (Instance instance : core.instances().ending()) {
            instance.taskIds()
                    .forEach(task ->
                            delay(new Call.Kill(task, instance.placed().agentId(), null), instance, Proxies.SILENCE));
        }
    }

    private Optional<Instance> ending(TaskId task) {
        return InstanceId.ofTask(task)
                .flatMap(ref -> core.instances().get(ref.instance()))
                .filter(one -> one.isToBeKilled()
                        && one.taskIds().contains(task)
                        && !one.condition().isUnreachable());
    }

    /** False if the kill need not wait. */
    private boolean delay(Call.Kill kill, Instance instance, Duration least) {
        if (stopping || instance.condition() != Condition.RUNNING) {
            return false;
        }
        Optional<Drain> drain = definition(instance).flatMap(app -> Drain.of(app, () -> following(instance)));
        drain.ifPresent(rule -> waiting.computeIfAbsent(
                kill.taskId(),
                task -> new Waiting(
                        kill,
                        instance,
                        rule,
                        loop.clock().nanoTime(),
                        rule.kinds().isEmpty() ? Duration.ZERO : least)));
        if (drain.isPresent() && timer == null) {
            timer = loop.schedule(Duration.ZERO, this::look);
        }
        return drain.isPresent();
    }

    /** Proxies keep the last tasks of an app. Those of a removed app stay only behind its virtual IPs. */
    private Set<ProxyKind> following(Instance instance) {
        RunSpec app = core.runSpec(instance.app()).orElse(null);
        if (Serving.isUnhealthy(instance)) {
            return Set.of();
        } else if (app == null) {
            return Set.of(ProxyKind.FRONT_DOOR, ProxyKind.EDGE);
        }
        boolean others = app.instances() > 0
                && core.instances(app.id()).stream()
                        .anyMatch(other -> other.condition() == Condition.RUNNING
                                && !other.isToBeKilled()
                                && !Serving.isUnhealthy(other));
        return others ? Set.of(ProxyKind.values()) : Set.of();
    }

    /**
     * Sends a call of a durable decision, unless it repeats a kill that is delayed. That cannot be told while deciding:
     * the delay begins only when the decision to kill has become durable.
     */
    public void send(Call call) {
        if (!(call instanceof Call.Kill kill && waiting.containsKey(kill.taskId()))) {
            master.accept(call);
        }
    }

    /** Sends all delayed kills, and delays no others, because this process is about to stop. */
    public void stopDelaying() {
        stopping = true;
        waiting.values().forEach(each -> master.accept(each.kill));
        close();
    }

    /** This process is no longer the leader; the next leader repeats the kills. */
    public void close() {
        waiting.clear();
        watch();
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void watch() {
        proxies.watch(
                "stops",
                waiting.values().stream()
                        .flatMap(each -> each.watches.stream())
                        .distinct()
                        .toList());
    }

    private void look() {
        long now = loop.clock().nanoTime();
        for (Waiting task : List.copyOf(waiting.values())) {
            if (ending(task.kill.taskId()).isEmpty() || isDrained(task, now)) {
                waiting.remove(task.kill.taskId());
                master.accept(task.kill);
            }
        }
        watch();
        timer = waiting.isEmpty() ? null : loop.schedule(LOOK, this::look);
    }

    private boolean isDrained(Waiting task, long now) {
        if (now - task.earliest < 0) {
            return false;
        }
        if (!task.acknowledged) {
            List<String> sending = task.watches.stream()
                    .flatMap(watch -> proxies.sending(watch).stream())
                    .distinct()
                    .toList();
            if (now - task.earliest < Proxies.BUSY.toNanos()
                    && task.watches.stream().anyMatch(proxies::isBusy)) {
                task.limit = now + Proxies.ACKNOWLEDGEMENT.toNanos();
            }
            if (!sending.isEmpty() && now - task.limit < 0) {
                return false;
            } else if (!sending.isEmpty()) {
                log(
                        task,
                        "not acknowledged within " + Proxies.ACKNOWLEDGEMENT.toSeconds() + " s by "
                                + Proxies.listed(sending));
            }
            task.acknowledged = true;
            task.limit = now + task.drain.limit().toNanos();
        }
        long open = task.drain.limit().isZero()
                ? 0
                : task.watches.stream().mapToLong(proxies::open).sum();
        if (open > 0 && now - task.limit >= 0) {
            log(
                    task,
                    open + " requests or connections were still open after "
                            + task.drain.limit().toSeconds() + " s; the label " + DrainLabels.TIMEOUT
                            + " sets this limit");
        }
        return open == 0 || now - task.limit >= 0;
    }

    private void log(Waiting task, String reason) {
        eventLog.log("task-drain-late", "task", task.kill.taskId().value(), "reason", reason);
    }

    private void publishKilling(Instance instance, String reason) {
        Instant now = loop.clock().now();
        TaskStatus status = TaskStatus.of(
                        instance.taskId(), TaskState.TASK_KILLING, TaskStatus.Source.SOURCE_MASTER, now)
                .because(null, reason);
        events.accept(ApiEvents.statusUpdate(instance, instance.placed(), status, now));
        events.accept(ApiEvents.instanceChanged(instance, Condition.KILLING, now));
    }

    /** The version that the instance runs, or the last known one if the app was removed. */
    private Optional<RunSpec> definition(Instance instance) {
        return instance.definitionIn(core.trees().versions(instance.app()))
                .or(() -> core.trees().trees().stream()
                        .flatMap(tree -> tree.runSpec(instance.app()).stream())
                        .findFirst());
    }
}

package io.slipway.scheduler.tasks;

import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.replication.Decision;
import io.slipway.scheduler.decision.ApiEvents;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Endings;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.InstanceMachine;
import io.slipway.scheduler.instance.InstanceMachine.Outcome;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Processes status updates. They are acknowledged after their changes are durable. */
public final class StatusUpdates {
    /** The maximum number of status updates in one decision. */
    public static final int TOGETHER_MAX = 500;

    /** The maximum number of updates about whole agents in one decision. */
    private static final int AGENTS_MAX = 50;

    private static final Pattern IMAGE = Pattern.compile("([^@]+)@(sha256:[0-9a-f]{64})");

    private StatusUpdates() {}

    /**
     * The effect of a status update, in addition to records.
     *
     * @param failedApp the app to put into back-off, because its task ended by itself; null for none
     * @param ran how long that task ran
     */
    public record Result(@Nullable RunSpec failedApp, Duration ran) {
        static final Result NOTHING = new Result(null, Duration.ZERO);
    }

    /**
     * A status update of a task.
     *
     * @param ref the task's instance; empty when this scheduler did not create the id
     */
    public record Report(TaskStatus status, Optional<InstanceId.Ref> ref) {
        /** Parses a received status update. */
        public static Report of(TaskStatus status) {
            return new Report(GoneAgents.ended(status), InstanceId.ofTask(status.taskId()));
        }

        /** Where the task ran, if this update ends it. Before the update is processed. */
        public Optional<Run> ending(SchedulerCore core) {
            return ref.filter(any -> status.state().terminal())
                    .flatMap(task -> core.instances().get(task.instance()))
                    .filter(instance ->
                            instance.isActive() && instance.taskIds().contains(status.taskId()))
                    .map(Instance::placed);
        }
    }

    /**
     * The end of the updates that one decision can process, starting at {@code begin}. It has at most one update per
     * task, because a decision does not see its own changes. Updates about whole agents affect many tasks and are
     * processed separately.
     */
    public static int together(List<Report> reports, int begin) {
        int end = begin;
        while (end < reports.size()
                && end - begin < AGENTS_MAX
                && GoneAgents.isLost(reports.get(end).status())) {
            end++;
        }
        if (end > begin) {
            return end;
        }
        Set<Object> instances = new HashSet<>();
        while (end < reports.size() && end - begin < TOGETHER_MAX) {
            Report report = reports.get(end);
            if (GoneAgents.isLost(report.status())) {
                break;
            }
            Optional<InstanceId.Ref> ref = report.ref();
            if (!instances.add(
                    ref.isPresent() ? ref.get().instance() : report.status().taskId())) {
                break;
            }
            end++;
        }
        return end;
    }

    /** Records the digests that tasks report, for images of their versions that have none yet. */
    public static void pinImages(DecisionBuilder builder, List<Report> reports) {
        SchedulerCore core = builder.core();
        Set<Entry> pins = new LinkedHashSet<>();
        for (Report report : reports) {
            Matcher image =
                    IMAGE.matcher(report.status().attached().labels().getOrDefault(ContainerInfo.IMAGE_LABEL, ""));
            report.ref()
                    .filter(ref -> image.matches())
                    .flatMap(ref -> core.instances()
                            .get(ref.instance())
                            .filter(instance -> instance.incarnation() == ref.incarnation()))
                    .flatMap(instance -> instance.definitionIn(core.trees().versions(instance.app())))
                    .filter(own -> own.images().contains(image.group(1))
                            && !core.images().digests(own).containsKey(image.group(1)))
                    .ifPresent(own -> pins.add(new Entry.ImagePinned(
                            own.id(), own.versionInfo().lastConfigChangeAt(), image.group(1), image.group(2))));
        }
        pins.forEach(builder::record);
    }

    /** @param reports status updates of different instances */
    public static Decision<Entry, Effect, List<Result>> decide(DecisionBuilder builder, List<Report> reports) {
        List<Result> results = new ArrayList<>();
        if (GoneAgents.isLost(reports.get(0).status())) {
            agentsLost(builder, reports);
        } else {
            reports.forEach(report -> results.add(process(builder, report)));
        }
        return builder.decide(results);
    }

    private static Result process(DecisionBuilder builder, Report report) {
        TaskStatus status = report.status();
        Optional<InstanceId.Ref> ref = report.ref();
        Optional<Instance> known = ref.flatMap(
                        found -> builder.core().instances().get(found.instance()))
                .filter(instance -> instance.run() != null
                        && instance.incarnation() == ref.get().incarnation());
        Result result;
        if (known.isPresent()) {
            ImageVolumeReports.record(builder, known.get(), status);
            result = currentTask(builder, known.get(), known.get().placed(), status);
        } else {
            unknownTask(builder, ref, status);
            result = Result.NOTHING;
        }
        acknowledge(builder, known, status);
        return result;
    }

    /** Visits all instances only once for many agents, because there may be a million instances. */
    private static void agentsLost(DecisionBuilder builder, List<Report> reports) {
        Map<AgentId, TaskStatus> agents = new HashMap<>();
        reports.forEach(report -> agents.put(report.status().agentId(), report.status()));
        for (Instance instance : builder.core().instances().all()) {
            Run run = instance.run();
            TaskStatus answer = run == null || !instance.isActive() ? null : agents.get(run.agentId());
            if (run != null && answer != null) {
                Result _ = currentTask(builder, instance, run, GoneAgents.taskStatus(instance, answer, builder.now()));
            }
        }
        agents.values().removeIf(answer -> !GoneAgents.isGone(answer));
        GoneAgents.loseVolumes(builder, agents.keySet());
    }

    private static void acknowledge(DecisionBuilder builder, Optional<Instance> known, TaskStatus status) {
        UUID uuid = status.uuid();
        AgentId agent = status.agentId();
        if (agent == null) {
            agent = known.map(instance -> instance.placed().agentId()).orElse(null);
        }
        if (uuid != null && agent != null) {
            builder.send(new Call.Acknowledge(agent, status.taskId(), uuid));
        }
    }

    /** A task that is not the current one of any instance, such as an earlier incarnation. It is killed. */
    private static void unknownTask(DecisionBuilder builder, Optional<InstanceId.Ref> ref, TaskStatus status) {
        Condition condition = Condition.of(status.state());
        if (!condition.isTerminal()) {
            if (!condition.isUnreachable() && condition != Condition.KILLING) {
                builder.kill(
                        status.taskId(),
                        status.agentId(),
                        "it belongs to an earlier incarnation or to a removed instance");
            }
            return;
        }
        GoneAgents.endWriters(builder, writer -> writer.task().equals(status.taskId()));
        addCause(builder, ref, status);
        ref.filter(found -> builder.core().instances().get(found.instance()).isEmpty())
                .ifPresent(found -> builder.publish(new ApiEvent.UnknownInstanceTerminated(
                        found.instance().value(), found.instance().app(), condition.text(), builder.now())));
    }

    /** An end learnt through reconciliation has no cause. The task's own update may add it later. */
    private static void addCause(DecisionBuilder builder, Optional<InstanceId.Ref> ref, TaskStatus status) {
        if (ref.isEmpty() || status.reason() == TaskStatus.Reason.REASON_RECONCILIATION) {
            return;
        }
        builder.core().failures(ref.get().instance().app()).stream()
                .filter(failure -> failure.taskId().equals(status.taskId())
                        && failure.reason() == TaskStatus.Reason.REASON_RECONCILIATION)
                .findFirst()
                .ifPresent(failure -> builder.record(new Entry.TaskFailed(failure.explainedBy(status))));
    }

    private static Result currentTask(DecisionBuilder builder, Instance instance, Run run, TaskStatus status) {
        if (InstanceMachine.isRestart(status)) {
            restarted(builder, instance, run, status);
        }
        Outcome outcome = InstanceMachine.reported(instance, status, builder.now());
        if (outcome instanceof Outcome.Changed changed) {
            changed(builder, instance, run, changed.instance(), status);
            return Result.NOTHING;
        }
        return outcome instanceof Outcome.Ended ended ? ended(builder, instance, run, ended, status) : Result.NOTHING;
    }

    /** The instance stays, and its app has a failure more. */
    private static void restarted(DecisionBuilder builder, Instance instance, Run run, TaskStatus status) {
        Failure failure = InstanceMachine.failure(instance, run, status.withState(TaskState.TASK_FAILED));
        if (builder.core().failures(instance.app()).stream().noneMatch(failure::isSameEnd)) {
            builder.record(new Entry.TaskFailed(failure));
            builder.publish(ApiEvents.statusUpdate(instance, run, status, builder.now()));
        }
    }

    private static void changed(DecisionBuilder builder, Instance before, Run run, Instance after, TaskStatus status) {
        builder.reported(before, after);
        // The event for a kill was published with its decision; after that only the end is published.
        boolean ends = after.isToBeKilled() && !after.condition().isUnreachable();
        if (after.condition() != before.condition() && !ends) {
            builder.publish(ApiEvents.statusUpdate(before, run, status, builder.now()));
            builder.publish(ApiEvents.instanceChanged(after, after.condition(), builder.now()));
        }
        ApiEvents.healthChanged(builder, builder.core().runSpec(after.app()).orElse(null), run, after);
    }

    private static Result ended(
            DecisionBuilder builder, Instance instance, Run run, Outcome.Ended ended, TaskStatus status) {
        builder.publish(ApiEvents.statusUpdate(instance, run, status, builder.now()));
        builder.publish(ApiEvents.instanceChanged(instance, ended.ended(), builder.now()));
        if (status.state() == TaskState.TASK_FINISHED
                && endedByItself(status)
                && builder.core()
                        .definition(instance)
                        .filter(app -> Endings.isDone(app, instance))
                        .isPresent()) {
            builder.put(Endings.ended(instance, builder.now()));
            return Result.NOTHING;
        }
        Instance next = ended.next();
        if (next == null) {
            builder.forget(instance);
        } else {
            builder.put(next);
            builder.publish(ApiEvents.instanceChanged(next, next.condition(), builder.now()));
        }
        Failure failure = ended.failure();
        if (failure == null || isLostLaunch(instance, status)) {
            return Result.NOTHING;
        }
        builder.record(new Entry.TaskFailed(failure));
        if (status.reason() == TaskStatus.Reason.REASON_TASK_HEALTH_CHECK_STATUS_UPDATED) {
            builder.publish(new ApiEvent.UnhealthyInstanceKill(
                    instance.app(),
                    status.taskId().value(),
                    instance.id().value(),
                    instance.version(),
                    failure.message(),
                    run.hostname(),
                    run.agentId().value(),
                    builder.now()));
        }
        return endedByItself(status) && !failure.isPreemption()
                ? new Result(builder.core().definition(instance).orElse(null), ran(run, status))
                : Result.NOTHING;
    }

    /** A launch that never reached its agent, as in a failover, is no failure: it must not count against a release. */
    private static boolean isLostLaunch(Instance instance, TaskStatus status) {
        boolean unknown =
                status.state() == TaskState.TASK_GONE && status.reason() == TaskStatus.Reason.REASON_RECONCILIATION;
        return instance.condition() == Condition.PROVISIONED && (unknown || status.state() == TaskState.TASK_DROPPED);
    }

    /** Whether the app caused the end, and not the cluster. */
    private static boolean endedByItself(TaskStatus status) {
        if (status.reason() == TaskStatus.Reason.REASON_AGENT_DRAINING) {
            return false;
        }
        return status.state() == TaskState.TASK_FAILED
                || status.state() == TaskState.TASK_FINISHED
                || status.state() == TaskState.TASK_KILLED
                || status.state() == TaskState.TASK_ERROR;
    }

    private static Duration ran(Run run, TaskStatus status) {
        Instant started = run.startedAt();
        if (started == null || status.timestamp().isBefore(started)) {
            return Duration.ZERO;
        }
        return Duration.between(started, status.timestamp());
    }
}

package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import io.slipway.mesosapi.TaskId;
import io.slipway.replication.Decision;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import io.slipway.scheduler.operations.SchedulerApi.Killed;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.snapshot.TaskViews;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides requests that kill or pause tasks. Throws {@link ApiError} to refuse one. */
public final class TaskOperations {
    static final String KILL_REASON = "requested through the API";

    private final Deployer deployer;
    private final DecisionBuilder builder;
    private final SchedulerCore core;
    private final Instant version;

    public TaskOperations(Deployer deployer) {
        this.deployer = deployer;
        this.builder = deployer.builder();
        this.core = builder.core();
        this.version = deployer.version();
    }

    /** Kills tasks by their ids. */
    public Decision<Entry, Effect, Killed> killTasks(Set<String> tasks, KillMode how, Options options) {
        List<Instance> toKill = new ArrayList<>();
        for (Instance instance : core.instances().all()) {
            if (instance.run() != null
                    && instance.taskIds().stream().map(TaskId::value).anyMatch(tasks::contains)) {
                toKill.add(instance);
            }
        }
        List<Task> before = toKill.stream()
                .map(instance -> TaskViews.task(
                        instance,
                        core.root().app(instance.app()).orElse(null),
                        core.failures(instance.app()),
                        builder.now()))
                .toList();
        options.review().checkEnding(toKill.stream().map(Instance::app).collect(Collectors.toSet()));
        if (how == KillMode.SCALE) {
            return scaleDown(toKill, before, options);
        }
        for (Instance instance : toKill) {
            if (how == KillMode.WIPE) {
                builder.dismiss(instance, Goal.DECOMMISSIONED, KILL_REASON);
            } else if (instance.condition().isUnreachable() && !isResident(instance)) {
                builder.dismiss(instance, Goal.STOPPED, KILL_REASON);
            } else if (instance.goal().stays()) {
                builder.restart(instance, KILL_REASON);
            }
        }
        return builder.decide(new Killed(before, null));
    }

    /** Kills instances of a pod, which are replaced. */
    public Decision<Entry, Effect, Integer> killPodInstances(PathId pod, Set<String> ids, Options options) {
        options.review().checkEnding(Set.of(pod));
        int killed = 0;
        for (Instance instance : core.instances(pod)) {
            if (ids.contains(instance.id().value())
                    && instance.run() != null
                    && instance.goal().stays()) {
                builder.restart(instance, KILL_REASON);
                killed++;
            }
        }
        return builder.decide(killed);
    }

    /**
     * Pauses an instance of an app, or ends that. The reply is whether there was anything to do.
     *
     * @throws ApiError 404 if the app or the instance does not exist
     */
    public Decision<Entry, Effect, Boolean> pause(PathId id, int index, boolean pause, Options options) {
        if (core.root().app(id).isEmpty()) {
            throw ApiError.unknownApp(id);
        }
        options.review().checkEnding(Set.of(id));
        Instance instance = core.instances(id).stream()
                .filter(one -> one.index() == index && one.goal().stays())
                .findFirst()
                .orElseThrow(() -> new ApiError(404, "App '" + id + "' has no instance with the index " + index));
        if (instance.isPaused() == pause) {
            return Decision.reply(false);
        }
        builder.pause(instance, pause, pause ? "it was paused" : "it is no longer paused");
        return builder.decide(true);
    }

    private boolean isResident(Instance instance) {
        return core.runSpec(instance.app()).filter(RunSpec::isResident).isPresent();
    }

    private Decision<Entry, Effect, Killed> scaleDown(List<Instance> toKill, List<Task> before, Options options) {
        Map<PathId, Integer> counts = new TreeMap<>();
        Set<InstanceId> killed = new HashSet<>();
        for (Instance instance : toKill) {
            if (instance.goal().stays()) {
                counts.merge(instance.app(), 1, Integer::sum);
                killed.add(instance.id());
            }
        }
        Group root = core.root();
        for (Map.Entry<PathId, Integer> entry : counts.entrySet()) {
            Optional<AppDefinition> app = root.app(entry.getKey());
            if (app.filter(RunSpec::isOnEveryNode).isPresent()) {
                throw ApiError.unprocessable(entry.getKey() + " runs once on every node, so it cannot be scaled down."
                        + " Exclude the node with a constraint, or kill the task without scaling.");
            }
            if (app.isPresent()) {
                int left = Math.max(0, app.get().instances() - entry.getValue());
                root = root.withApp(app.get().with().instances(left).build(), version);
            }
        }
        var deployment = deployer.deploy(
                        root, options, new ChangeScope(PathId.ROOT, Set.of(), Set.of()).killing(killed))
                .reply();
        return builder.decide(new Killed(before, deployment));
    }
}

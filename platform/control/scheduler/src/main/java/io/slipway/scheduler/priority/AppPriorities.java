package io.slipway.scheduler.priority;

import io.slipway.framework.PriorityReporter;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.TaskId;
import io.slipway.placement.DataLocation;
import io.slipway.placement.Demands;
import io.slipway.replication.Decision;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.deployment.DisruptionBudget;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.instance.Claims;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.launch.WaitingApp;
import io.slipway.scheduler.moves.Departures;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.tasks.StatusUpdates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which instances wait with a priority and which can be spared, and answers notices of preemption. The master may
 * have chosen a victim just as a deployment or a failure took another instance, so each notice is checked again. In
 * memory only; on the owner's loop.
 */
public final class AppPriorities implements PriorityReporter.Source {
    private final SchedulerCore core;
    private final DataGate gate;
    private final Set<String> defaultRoles;
    private final Predicate<RunSpec> delayed;
    private final PriorityReporter reporter;
    private final Function<PathId, DisruptionBudget> budgets;
    private final Map<PathId, DisruptionBudget> reportedBudgets = new HashMap<>();
    /** The apps with instances on drained agents. */
    private final Set<PathId> drained = new HashSet<>();

    private final Map<PathId, SpareInstances> spare = new HashMap<>();
    private final Set<PathId> outdated = new HashSet<>();
    /** The tasks whose notices were refused since the last report. */
    private final Set<TaskId> kept = new HashSet<>();

    /**
     * @param delayed whether an app is in back-off
     * @param reporter creates the reporter for this source
     */
    public AppPriorities(
            SchedulerCore core,
            DataGate gate,
            Set<String> defaultRoles,
            Predicate<RunSpec> delayed,
            Function<PathId, DisruptionBudget> budgets,
            Function<PriorityReporter.Source, PriorityReporter> reporter) {
        this.budgets = budgets;
        this.core = core;
        this.gate = gate;
        this.defaultRoles = defaultRoles;
        this.delayed = delayed;
        this.reporter = reporter.apply(this);
    }

    /** A subscription has begun or ended. After a beginning, all apps must be reported as changed. */
    public void subscribed(boolean now) {
        spare.clear();
        outdated.clear();
        kept.clear();
        reporter.subscribed(now);
    }

    /** The definitions, instances or back-off of these apps have changed. */
    public void changed(Set<PathId> apps) {
        for (PathId id : apps) {
            if (spare.containsKey(id) || hasHadPriority(id)) {
                outdated.add(id);
            }
            if (core.instances().counts(id).moving() > 0) {
                drained.add(id);
            }
        }
        if (!apps.isEmpty()) {
            reporter.changed(!outdated.isEmpty() || !drained.isEmpty());
        }
    }

    /** No event tells that a policy has changed. */
    public void checkBudgets() {
        reportedBudgets.keySet().retainAll(spare.keySet());
        changed(spare.keySet().stream()
                .filter(id -> !budgets.apply(id).equals(reportedBudgets.get(id)))
                .collect(Collectors.toSet()));
    }

    /** Instances keep the priority of their version. */
    private boolean hasHadPriority(PathId id) {
        for (RunSpec version : core.trees().versions(id)) {
            if (version.scheduling().priority().isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** The master has said why demands wait. */
    public void explained(Event.WaitingExplained event) {
        reporter.explained(event);
    }

    /** What preemption does for waiting apps, by their ids. */
    public Map<String, String> reasons() {
        return reporter.reasons();
    }

    @Override
    public Call.PreemptionTerms terms() {
        outdated.forEach(id -> reportedBudgets.put(id, budgets.apply(id)));
        outdated.forEach(id -> spare.compute(
                id,
                (app, before) ->
                        core.runSpec(app).isEmpty() ? null : SpareInstances.of(core, app, budgets.apply(app))));
        outdated.clear();
        Set<TaskId> idle = new HashSet<>();
        Map<String, Integer> counts = new HashMap<>();
        spare.forEach((id, some) -> {
            idle.addAll(some.idle());
            counts.put(id.toString(), some.serving());
        });
        counts.values().removeIf(count -> count == Integer.MAX_VALUE);
        Set<TaskId> staying = new HashSet<>(kept);
        drained.removeIf(id -> core.instances().counts(id).moving() == 0);
        drained.forEach(id -> Departures.of(core, id).forEach(instance -> staying.addAll(instance.taskIds())));
        Call.PreemptionTerms terms = new Call.PreemptionTerms(idle, Map.of(), staying, counts);
        if (!kept.isEmpty()) {
            kept.clear();
            reporter.changed(true); // from then on the counts protect them
        }
        return terms;
    }

    @Override
    public Call.Waiting waiting(Supplier<Optional<Fleet>> fleet) {
        List<Demand> demands = new ArrayList<>();
        Set<String> otherRoles = new HashSet<>();
        Supplier<Stream<String>> hosts = () ->
                fleet.get().stream().flatMap(known -> known.agents().stream()).map(Fleet.Member::hostname);
        for (PathId id : new TreeSet<>(core.instances().waitingApps())) {
            WaitingApp.of(core, gate, id, defaultRoles, delayed, any -> false, hosts)
                    .ifPresent(waiting -> {
                        if (waiting.app().scheduling().preempts()) {
                            demand(waiting, fleet).ifPresent(demands::add);
                        } else {
                            otherRoles.addAll(waiting.requirements().roles().offers());
                        }
                    });
        }
        return new Call.Waiting(demands, otherRoles);
    }

    /** Instances with data each need their own agent, so they ask one after the other, and before new ones. */
    private Optional<Demand> demand(WaitingApp waiting, Supplier<Optional<Fleet>> fleet) {
        RunSpec app = waiting.app();
        Demands demands =
                new Demands(waiting.requirements(), app.scheduling().priority().orElseThrow(), waiting.placed());
        if (!core.isStationary(app) && !waiting.divided()) {
            return demands.of(core.instances().counts(app.id()).waiting(), null, fleet);
        }
        List<VolumeLocation> volumes = core.volumes(app.id());
        List<Optional<DataLocation>> data = core.instances(app.id()).stream()
                .filter(instance -> instance.isWaiting() && waiting.launches(core, instance))
                .map(instance -> Claims.location(app, instance.index(), volumes))
                .toList();
        int fresh = (int) data.stream().filter(Optional::isEmpty).count();
        return data.stream()
                .flatMap(Optional::stream)
                .flatMap(location -> demands.of(1, location, fleet).stream())
                .findFirst()
                .or(() -> fresh == 0 ? Optional.empty() : demands.of(fresh, null, fleet));
    }

    /**
     * Stops the instances that can be spared, which then wait again, and keeps the others. Returns how many it stops.
     */
    public Decision<Entry, Effect, Integer> answer(DecisionBuilder builder, List<StatusUpdates.Report> notices) {
        Map<PathId, SpareInstances> before = new HashMap<>();
        Map<PathId, Integer> lost = new HashMap<>();
        Set<InstanceId> stopped = new HashSet<>();
        for (StatusUpdates.Report notice : notices) {
            TaskId task = notice.status().taskId();
            Instance instance = notice.ref()
                    .flatMap(ref -> core.instances().get(ref.instance()))
                    .filter(one -> one.isActive()
                            && !one.isToBeKilled()
                            && one.taskIds().contains(task))
                    .orElse(null);
            if (instance == null || kept.contains(task) || stopped.contains(instance.id())) {
                continue;
            }
            SpareInstances allowed =
                    before.computeIfAbsent(instance.app(), id -> SpareInstances.of(core, id, budgets.apply(id)));
            if (allowed.idle().contains(task) || lost.merge(instance.app(), 1, Integer::sum) <= allowed.serving()) {
                stopped.add(instance.id());
                builder.restart(
                        instance.saying(notice.status().message()),
                        notice.status().message());
            } else {
                kept.addAll(instance.taskIds());
                outdated.add(instance.app());
                reporter.changed(true);
            }
        }
        return builder.decide(stopped.size());
    }
}

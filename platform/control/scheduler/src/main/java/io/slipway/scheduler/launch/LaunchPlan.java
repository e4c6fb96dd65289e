package io.slipway.scheduler.launch;

import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Scheduling;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.placement.Allowances;
import io.slipway.placement.DataAccess;
import io.slipway.placement.DataLocation;
import io.slipway.placement.Match;
import io.slipway.placement.Node;
import io.slipway.placement.OfferCapacity;
import io.slipway.placement.PendingInstance;
import io.slipway.placement.Placement;
import io.slipway.placement.PlacementFailure;
import io.slipway.placement.PlacementInput;
import io.slipway.placement.Plan;
import io.slipway.placement.Strategy;
import io.slipway.replication.Decision;
import io.slipway.resources.Resources;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.scheduler.decision.ApiEvents;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.instance.Claims;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceMachine;
import io.slipway.scheduler.instance.PodTask;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.WaitingQueue;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.offers.OfferStats;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Launches waiting instances on offers. All waiting instances and all offers go into one plan, which is then carried
 * out in decisions of limited size. Each offer is used or declined at once, never held back. If an instance or its app
 * has changed since the plan was made, the instance waits for other offers.
 */
public final class LaunchPlan {
    /** How long declined resources are filtered, unless more become free or there are new instances to launch. */
    static final Filters REFUSE = new Filters(Duration.ofMinutes(2));

    /** The maximum number of instances in one plan; the others wait for the next offers. */
    static final int PLAN_MAX = 100_000;

    private final SchedulerCore core;
    private final Context context;
    private final List<Offer> offers;
    private final Map<PathId, OfferStats> stats;
    private final List<Candidate> candidates = new ArrayList<>();
    /** The instances to launch on each offer. */
    private final List<List<Plan.Assignment>> assigned = new ArrayList<>();

    private final Map<PathId, TaskFactory> factories = new HashMap<>();
    private final Map<PathId, Boolean> enforcing = new HashMap<>();
    private final Map<PathId, Resources> resources = new HashMap<>();
    private final DottedNames dottedNames = new DottedNames();
    private final Allowances allowances = new Allowances();
    private final Set<PathId> deferred = new TreeSet<>();
    private int next;

    /** The parameters of a plan, in addition to the core. */
    public record Context(
            DataGate gate,
            Supplier<String> frontDoor,
            Set<String> defaultAcceptedRoles,
            Strategy strategy,
            Predicate<RunSpec> delayed,
            int portSeed,
            RestingPorts resting,
            PlacementMemory memory,
            Predicate<Instance> departing,
            Map<PathId, OfferStats> stats,
            Metrics metrics) {}

    /** An instance that may be launched now. */
    private record Candidate(RunSpec app, Instance instance) {}

    private LaunchPlan(SchedulerCore core, Context context, List<Offer> offers) {
        this.core = core;
        this.context = context;
        this.stats = new TreeMap<>(context.stats());
        this.offers = offers;
        offers.forEach(offer -> assigned.add(new ArrayList<>(0)));
    }

    /** Creates a plan for one of the lists of {@link Offer#byPromise}. */
    public static LaunchPlan plan(SchedulerCore core, List<Offer> offers, Instant now, Context context) {
        LaunchPlan launchPlan = new LaunchPlan(core, context, offers);
        launchPlan.plan(now);
        return launchPlan;
    }

    /** The offer statistics of the waiting apps after this plan. */
    public Map<PathId, OfferStats> stats() {
        return stats;
    }

    /** The apps that wait for better nodes than these offers had; empty until all offers are answered. */
    public Set<PathId> deferred() {
        return isDone() ? deferred : Set.of();
    }

    /** Whether every offer was accepted or declined. */
    boolean isDone() {
        return next >= offers.size();
    }

    /** Carries out the next part of the plan. */
    public Decision<Entry, Effect, Boolean> decide(DecisionBuilder builder) {
        List<OfferId> unused = new ArrayList<>();
        DataLaunches data = new DataLaunches(builder);
        for (; next < offers.size() && !builder.isFull(); next++) {
            Offer offer = offers.get(next);
            List<Call.Operation> operations = launch(builder, data, offer, assigned.get(next));
            if (operations.isEmpty()) {
                unused.add(offer.id());
            } else {
                builder.send(new Call.Accept(List.of(offer.id()), operations, REFUSE));
            }
        }
        if (!unused.isEmpty()) {
            builder.send(new Call.Decline(unused, REFUSE));
        }
        return builder.decide(isDone());
    }

    private void plan(Instant now) {
        Map<PathId, WaitingApp> waiting = new HashMap<>();
        Map<PathId, List<Node>> placed = new HashMap<>();
        for (PathId id : core.instances().waitingApps()) {
            if (offers.get(0).isFor(id)) {
                WaitingApp.of(
                                core,
                                context.gate(),
                                id,
                                context.defaultAcceptedRoles(),
                                context.delayed(),
                                context.departing(),
                                () -> offers.stream().map(Offer::hostname))
                        .ifPresent(app -> {
                            waiting.put(id, app);
                            placed.put(id, app.placed());
                        });
            }
        }
        if (waiting.isEmpty()) {
            return;
        }
        PlacementInput input = new PlacementInput(
                capacities(waiting.keySet()),
                placed,
                reservedPorts(),
                context.strategy(),
                context.portSeed(),
                context.resting().of(offers.stream().map(Offer::agentId).toList()));
        ToIntFunction<Scheduling> ranking = Scheduling.ranking(
                waiting.values().stream().map(one -> one.app().scheduling()));
        Plan plan = Placement.plan(
                input, new Candidates(waiting, core.instances().waiting(id -> rank(waiting.get(id), ranking))));
        plan.assignments().forEach(assignment -> assign(assignment, now));
        updateStats(plan, now);
    }

    /** By priority; then an instance that may have freed the room itself, such as one for every node. */
    private int rank(@Nullable WaitingApp waiting, ToIntFunction<Scheduling> ranking) {
        return waiting == null
                ? 0
                : 2 * ranking.applyAsInt(waiting.app().scheduling())
                        + (waiting.app().isOnEveryNode()
                                        || context.memory().isOwed(waiting.app().id())
                                ? 1
                                : 0);
    }

    /** Provides the waiting instances for placement, up to the limit of a plan. */
    private final class Candidates implements Placement.WorkQueue {
        private final Map<PathId, WaitingApp> apps;
        private final WaitingQueue instances;
        private boolean resident;

        Candidates(Map<PathId, WaitingApp> apps, WaitingQueue instances) {
            this.apps = apps;
            this.instances = instances;
        }

        @Override
        public @Nullable PendingInstance next() {
            while (candidates.size() < PLAN_MAX) {
                Instance instance = instances.next();
                if (instance == null) {
                    return null;
                }
                WaitingApp of = apps.get(instance.app());
                if (of == null) {
                    instances.dropApp();
                } else if (of.launches(core, instance)
                        && context.gate().obstacle(of.app(), instance).isEmpty()) {
                    resident = core.isStationary(of.app());
                    candidates.add(new Candidate(of.app(), instance));
                    return pending(of, instance);
                }
            }
            return null;
        }

        @Override
        public void refused() {
            if (!resident) {
                instances.dropApp();
            }
        }
    }

    private List<OfferCapacity> capacities(Set<PathId> waiting) {
        List<OfferCapacity> capacities = new ArrayList<>();
        offers.forEach(offer -> capacities.add(OfferCapacity.of(offer)));
        if (waiting.stream().anyMatch(context.memory()::isPatient)) {
            capacities.addAll(OfferCapacity.expectedAfter(offers));
        }
        return capacities;
    }

    private PendingInstance pending(WaitingApp waiting, Instance instance) {
        RunSpec app = waiting.app();
        List<AgentId> failedOn = context.memory().failedOn(instance.id());
        boolean choosy = app.instances() > 1 || !app.preferences().isEmpty() || !failedOn.isEmpty();
        return new PendingInstance(
                waiting.requirements(),
                instance.index(),
                dataLocation(app, instance),
                failedOn,
                choosy && context.memory().isPatient(app.id()));
    }

    private void assign(Plan.Assignment assignment, Instant now) {
        Instance instance = candidates.get(assignment.instance()).instance();
        if (assignment.offer() >= offers.size()) {
            deferred.add(instance.app());
            context.memory().deferred(instance.app());
            return;
        }
        Offer offer = offers.get(assignment.offer());
        assigned.get(assignment.offer()).add(assignment);
        context.memory().assigned(instance.app());
        allowances.charge(offer.round(), assignment.fit().resources());
        updateStats(instance, before -> before.used(offer, now));
    }

    /** Updates the offer statistics of each waiting app. */
    private void updateStats(Plan plan, Instant now) {
        Set<PathId> done = new HashSet<>();
        for (Candidate candidate : candidates) {
            PlacementFailure refused = plan.failures().get(candidate.app().id());
            if (refused != null
                    && offers.get(0).promisedTo() == null
                    && done.add(candidate.app().id())) {
                updateStats(
                        candidate.instance(), before -> countRejections(before, before.refused(offers, refused, now)));
            }
        }
    }

    /** Counts the new rejections of each rule in the metrics. */
    private OfferStats countRejections(OfferStats before, OfferStats after) {
        after.declined().forEach((rule, refusals) -> {
            int more = refusals - before.declined().getOrDefault(rule, 0);
            if (more > 0) {
                context.metrics().count("scheduler.offers.rejected", more, "reason", rule.name());
            }
        });
        return after;
    }

    private void updateStats(Instance instance, UnaryOperator<OfferStats> more) {
        stats.compute(
                instance.app(),
                (app, before) -> more.apply(before == null ? OfferStats.begin(instance.since()) : before));
    }

    private @Nullable DataLocation dataLocation(RunSpec app, Instance instance) {
        return Claims.location(app, instance.index(), core.volumes(app.id())).orElse(null);
    }

    /** Host ports that instances with persistent volumes need again on their agents. */
    private Map<AgentId, List<PlacementInput.KeptPorts>> reservedPorts() {
        Map<AgentId, List<PlacementInput.KeptPorts>> reservedPorts = new HashMap<>();
        for (VolumeLocation volume : core.volumes()) {
            if (!volume.doomed() && !volume.ports().isEmpty()) {
                reservedPorts
                        .computeIfAbsent(volume.agentId(), _ -> new ArrayList<>())
                        .add(new PlacementInput.KeptPorts(volume.app(), volume.index(), Set.copyOf(volume.ports())));
            }
        }
        return reservedPorts;
    }

    /** The operations for one offer: reservations, a launch for each pod, and one for the tasks of all apps. */
    private List<Call.Operation> launch(
            DecisionBuilder builder, DataLaunches data, Offer offer, List<Plan.Assignment> here) {
        List<Call.Operation> operations = new ArrayList<>(1);
        List<TaskInfo> tasks = new ArrayList<>(here.size());
        for (Plan.Assignment assignment : here) {
            Candidate candidate = candidates.get(assignment.instance());
            Instance instance = candidate.instance();
            boolean unchanged =
                    core.instances().get(instance.id()).filter(instance::equals).isPresent()
                            && core.definition(instance)
                                    .filter(candidate.app()::equals)
                                    .isPresent();
            RunSpec app = candidate.app();
            DataAccess access =
                    unchanged ? data.admit(app, instance, offer.agentId()).orElse(null) : null;
            if (access == null) {
                continue;
            }
            Residence residence = residence(app, instance, offer, assignment.fit());
            operations.addAll(residence.conversions());
            TaskSpec spec = spec(app, instance, offer, assignment.fit(), residence);
            Run run =
                    run(builder, offer, assignment.fit(), residence.resources().plain(), residence.volumes());
            TaskFactory factory = factories.computeIfAbsent(
                    app.id(),
                    id -> new TaskFactory(TaskTemplate.of(app), core.images().digests(app)));
            if (factory.isGroup()) {
                List<TaskInfo> group = factory.group(instance, spec);
                operations.add(new Call.Operation.LaunchGroup(IntStream.range(0, group.size())
                        .mapToObj(
                                i -> data.mount(access, dottedNames.addTo(group.get(i), core.root()), app, instance, i))
                        .toList()));
                run = run.with(group.stream()
                        .map(task -> PodTask.staging(task.name(), task.healthCheck() != null, builder.now()))
                        .toList());
            } else {
                TaskInfo own = dottedNames.addTo(factory.task(spec), core.root());
                tasks.add(instance.isPaused() ? TaskFactory.idle(own) : data.mount(access, own, app, instance, 0));
            }
            launched(builder, app, instance, run);
            residence.volumes().forEach(volume -> recordVolume(builder, volume, instance, spec));
        }
        if (!tasks.isEmpty()) {
            operations.add(new Call.Operation.Launch(tasks));
        }
        operations.addAll(data.bookDisks(offer, here, allowances));
        return operations;
    }

    private Residence residence(RunSpec app, Instance instance, Offer offer, Match.Fit fit) {
        // Most instances of an app have equal resources and share one object.
        return app.isResident()
                ? Residence.of(
                        app,
                        instance,
                        Claims.claimed(app, core.volumeTable().of(app.id(), instance.index())),
                        offer,
                        fit)
                : Residence.none(
                        resources.merge(app.id(), fit.resources(), (known, one) -> known.equals(one) ? known : one));
    }

    private TaskSpec spec(RunSpec app, Instance instance, Offer offer, Match.Fit fit, Residence residence) {
        return new TaskSpec(
                instance.taskId(),
                instance.index(),
                offer.agentId(),
                offer.hostname(),
                offer.role(),
                residence.resources(),
                fit.ports(),
                context.frontDoor().get(),
                enforcesRole(app),
                residence.volumes());
    }

    private static Run run(
            DecisionBuilder builder, Offer offer, Match.Fit fit, Resources taken, List<PersistentVolume> volumes) {
        return new Run(
                offer.agentId(),
                offer.hostname(),
                offer.role(),
                taken,
                fit.ports(),
                volumes,
                offer.attributes(),
                builder.now(),
                null,
                null,
                null,
                "",
                null);
    }

    private void launched(DecisionBuilder builder, RunSpec app, Instance instance, Run run) {
        Instance launched = InstanceMachine.launched(
                instance, run, app.version(), app.versionInfo().lastConfigChangeAt(), builder.now());
        builder.put(launched);
        builder.publish(ApiEvents.instanceChanged(launched, launched.condition(), builder.now()));
        context.metrics().count("scheduler.launches");
    }

    private static void recordVolume(
            DecisionBuilder builder, PersistentVolume volume, Instance instance, TaskSpec spec) {
        builder.record(new Entry.VolumePut(new VolumeLocation(
                volume.persistenceId(),
                instance.app(),
                instance.index(),
                volume.containerPath(),
                spec.agentId(),
                spec.hostname(),
                spec.ports(),
                false,
                Residence.disk(volume, spec.resources()),
                builder.core()
                        .volumeTable()
                        .get(volume.persistenceId())
                        .map(known -> known.inFolder().life())
                        .orElse(null))));
    }

    private boolean enforcesRole(RunSpec app) {
        return enforcing.computeIfAbsent(
                app.id(),
                id -> core.root()
                        .group(PathId.ROOT.childTowards(id))
                        .map(Group::enforceRole)
                        .orElse(false));
    }
}

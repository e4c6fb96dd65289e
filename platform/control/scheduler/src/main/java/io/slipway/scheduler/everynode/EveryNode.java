package io.slipway.scheduler.everynode;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.placement.Demands;
import io.slipway.placement.Requirements;
import io.slipway.resources.Resources;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.scheduler.deployment.Handover;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Follows the master's agents for the apps that run on every node, and asks for them only while there are such apps. In
 * memory only. On the owner's loop.
 */
public final class EveryNode {
    private final EventLoop loop;
    private final SchedulerCore core;
    private final SchedulerGateway master;
    private final Set<String> defaultRoles;
    private final Map<PathId, Followed> apps = new HashMap<>();
    private @Nullable Fleet fleet;
    private Instant askedAt = Instant.EPOCH;

    private static final class Followed {
        private NodePlan plan = NodePlan.UNKNOWN;
        private boolean updating;

        /** The master's answer about the cramped nodes of the plan, and the version that it is for. */
        private @Nullable Set<AgentId> preemptable;

        private Instant askedFor = Instant.EPOCH;

        /** Passed over by an update, which reaches them later without a deployment. Null before the first plan. */
        private @Nullable Set<InstanceId> behind;
    }

    /** @param defaultRoles the resource roles accepted by apps that list none */
    public EveryNode(EventLoop loop, SchedulerCore core, SchedulerGateway master, Set<String> defaultRoles) {
        this.loop = loop;
        this.core = core;
        this.master = master;
        this.defaultRoles = defaultRoles;
    }

    /** Asks for the agents, and passes on the apps whose plans they change. Without an answer the last one stays. */
    public void refresh(Consumer<Set<PathId>> changed) {
        apps.keySet().removeIf(id -> definition(id).isEmpty());
        if (apps.isEmpty()) {
            fleet = null;
            return;
        }
        Instant now = loop.clock().now();
        master.fleet(answer -> loop.execute(() -> {
            fleet = apps.isEmpty() ? null : answer;
            askedAt = now;
            Set<PathId> ids = new TreeSet<>();
            apps.forEach((id, followed) -> definition(id)
                    .filter(app -> !next(app, followed).equals(followed.plan))
                    .ifPresent(app -> ids.add(id)));
            if (!ids.isEmpty()) {
                changed.accept(ids);
            }
            apps.forEach((id, followed) -> definition(id).ifPresent(app -> askForVictims(app, followed, answer)));
        }));
    }

    private void askForVictims(RunSpec app, Followed followed, Fleet known) {
        Map<AgentId, Resources> cramped = followed.plan.cramped();
        if (cramped.isEmpty() || !app.scheduling().preempts()) {
            return;
        }
        Consumer<Set<AgentId>> answer = agents -> {
            followed.preemptable = followed.plan.cramped().equals(cramped) ? agents : null;
            followed.askedFor = app.version();
        };
        new Demands(
                        Requirements.of(app, defaultRoles),
                        app.scheduling().priority().orElseThrow(),
                        List.of())
                .of(1, null, () -> Optional.of(known))
                .ifPresentOrElse(
                        demand -> master.preemptable(
                                demand, cramped, agents -> loop.execute(() -> answer.accept(agents))),
                        () -> answer.accept(Set.of()));
    }

    private Optional<RunSpec> definition(PathId id) {
        return core.runSpec(id).filter(RunSpec::isOnEveryNode);
    }

    /**
     * The next step for an app, which is followed from now on.
     *
     * @param updating whether a deployment replaces its instances of earlier versions
     */
    public NodePlan plan(RunSpec app, boolean updating) {
        Followed followed = apps.computeIfAbsent(app.id(), any -> new Followed());
        followed.updating = updating;
        followed.plan = next(app, followed);
        if (followed.plan.cramped().isEmpty()) {
            followed.preemptable = null;
        }
        return followed.plan;
    }

    private NodePlan next(RunSpec app, Followed followed) {
        Fleet known = fleet;
        if (known == null) {
            return NodePlan.UNKNOWN;
        }
        Set<InstanceId> behind = followed.behind != null
                ? followed.behind
                : new HashSet<>(
                        compare(app, known, null, any -> true).obstacles().keySet());
        NodePlan plan = compare(
                app,
                known,
                followed.askedFor.equals(app.version()) ? followed.preemptable : null,
                instance -> followed.updating || behind.contains(instance.id()));
        behind.addAll(plan.obstacles().keySet());
        behind.removeIf(id -> core.instances()
                .get(id)
                .filter(instance -> instance.run() != null
                        && !instance.configVersion().equals(app.versionInfo().lastConfigChangeAt()))
                .isEmpty());
        followed.behind = behind;
        return plan;
    }

    private NodePlan compare(
            RunSpec app, Fleet known, @Nullable Set<AgentId> preemptable, Predicate<Instance> mayUpdate) {
        List<RunSpec> history = core.trees().versions(app.id());
        Predicate<Instance> serves =
                instance -> Serving.isServing(instance.definitionIn(history).orElse(app), instance);
        boolean handsOver = Handover.of(app, history).isPresent() && !core.isStationary(app);
        return new NodePlanner(app, Requirements.of(app, defaultRoles), known, serves, mayUpdate, handsOver)
                .plan(core.instances(app.id()), askedAt, preemptable);
    }

    /** See {@link NodePlan#pending}. */
    public int pending(PathId app) {
        Followed followed = apps.get(app);
        return (followed == null ? NodePlan.UNKNOWN : followed.plan).pending();
    }

    /** Whether an update has passed over an instance, or this leader cannot tell yet. */
    public boolean isBehind(Instance instance) {
        Followed followed = apps.get(instance.app());
        return followed != null && (followed.behind == null || followed.behind.contains(instance.id()));
    }

    /** The {@link NodePlan#obstacles} of all apps. */
    public Map<InstanceId, String> obstacles() {
        Map<InstanceId, String> all = new HashMap<>();
        apps.forEach((id, followed) -> definition(id).ifPresent(app -> all.putAll(followed.plan.obstacles())));
        return all;
    }
}

package io.slipway.scheduler.launch;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.placement.Constraints;
import io.slipway.placement.Node;
import io.slipway.placement.Requirements;
import io.slipway.scheduler.deployment.Handover;
import io.slipway.scheduler.deployment.KillOrder;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A waiting app that is not in back-off, as placement sees it.
 *
 * @param placed the nodes that count for its constraints
 * @param divided whether a release keeps two versions of it
 */
public record WaitingApp(RunSpec app, Requirements requirements, List<Node> placed, boolean divided) {
    /** Each plan counts the instances of an app, which is too slow for a larger one. That spreads by its size. */
    public static final int COUNTED_MAX = 1000;

    /**
     * Empty if the app is in back-off, cannot get to its data, or was removed.
     *
     * @param departing selects the instances that are being moved to another node
     * @param hosts of the agents that it could go to
     */
    public static Optional<WaitingApp> of(
            SchedulerCore core,
            DataGate gate,
            PathId id,
            Set<String> defaultRoles,
            Predicate<RunSpec> delayed,
            Predicate<Instance> departing,
            Supplier<Stream<String>> hosts) {
        return toLaunch(core, id, delayed)
                .filter(delayed.negate())
                .filter(app -> gate.access(app).isOpen())
                .map(app -> {
                    Requirements requirements = gate.access(app).restrict(Requirements.of(app, defaultRoles));
                    List<Node> nodes = currentNodes(core, app, departing);
                    Optional<Handover> handover = Handover.of(app, core.trees().versions(id));
                    if (handover.isPresent() && core.split(id).isEmpty() && !core.isStationary(app)) {
                        return handingOver(core, handover.get(), requirements, departing);
                    }
                    return app.isResident() && UniqueHosts.applies(app, core.volumes(id), hosts)
                            ? new WaitingApp(
                                    app,
                                    requirements.with(Constraints.OWN_HOST),
                                    UniqueHosts.taken(app, core.volumes(id), nodes),
                                    false)
                            : new WaitingApp(
                                    app, requirements, nodes, core.split(id).isPresent());
                });
    }

    /** All versions count for the constraints, except the instances that await their successor. */
    private static WaitingApp handingOver(
            SchedulerCore core, Handover handover, Requirements requirements, Predicate<Instance> departing) {
        RunSpec app = handover.app();
        List<Instance> all = core.instances(app.id());
        boolean everyNode = app.scheduling().everyNode();
        List<Instance> awaiting =
                everyNode || core.deploymentOf(app.id()).isPresent() ? handover.awaiting(all) : List.of();
        List<Node> taken = KillOrder.nodes(all.stream()
                .filter(one -> !awaiting.contains(one) && (everyNode || (one.isActive() && !departing.test(one))))
                .toList());
        if (everyNode || awaiting.isEmpty()) {
            return new WaitingApp(app, requirements, taken, false);
        }
        String agents = awaiting.stream()
                .map(one -> one.placed().agentId().value().replace(".", "\\."))
                .collect(Collectors.joining("|"));
        return new WaitingApp(
                app, requirements.with(new Constraint("@agent", Constraint.Operator.LIKE, agents)), taken, false);
    }

    /** Whether a waiting instance gets this version. */
    public boolean launches(SchedulerCore core, Instance instance) {
        return !divided || core.definition(instance).filter(app::equals).isPresent();
    }

    /** A plan has one version of each app. Of two, the one that a release keeps comes first. */
    private static Optional<RunSpec> toLaunch(SchedulerCore core, PathId id, Predicate<RunSpec> delayed) {
        return core.split(id)
                .filter(split -> !delayed.test(split.old())
                        && core.instances(id).stream()
                                .anyMatch(instance -> instance.isWaiting() && !split.isNew(instance)))
                .map(Split::old)
                .or(() -> core.runSpec(id));
    }

    /**
     * The nodes that count for the app's constraints. Instances of older versions do not count, because they are being
     * replaced.
     */
    public static List<Node> currentNodes(SchedulerCore core, RunSpec app, Predicate<Instance> departing) {
        if (app.scheduling().everyNode()) {
            return KillOrder.nodes(core.instances(app.id())); // a node never has two, whatever their versions
        }
        if (app.constraints().isEmpty() && app.preferences().isEmpty() && app.instances() > COUNTED_MAX) {
            return List.of();
        }
        return KillOrder.nodes(core.instances(app.id()).stream()
                .filter(instance -> instance.isActive()
                        && !departing.test(instance)
                        && instance.configVersion().equals(app.versionInfo().lastConfigChangeAt()))
                .toList());
    }
}

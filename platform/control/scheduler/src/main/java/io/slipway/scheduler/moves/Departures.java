package io.slipway.scheduler.moves;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.placement.Node;
import io.slipway.placement.Room;
import io.slipway.scheduler.deployment.ReplaceRules;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.inplace.HostSeats;
import io.slipway.scheduler.instance.AppCounts;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.launch.WaitingApp;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.List;

/**
 * The instances that leave drained agents. Usually their replacements start first. If a quota or the app's own rules
 * allow no further instance, some stop first: within the budget, and only where the replacement then fits.
 */
public final class Departures {
    private Departures() {}

    /** Whether instances of the app can be replaced on other nodes. */
    public static boolean canMove(SchedulerCore core, RunSpec app) {
        return !core.isStationary(app)
                && !app.isOnEveryNode()
                && DataUse.of(app).named().isEmpty()
                && new HostSeats(core, app).vacant().isEmpty();
    }

    /** The instances on drained agents that the scheduler stops itself, so that the master must not. */
    public static List<Instance> of(SchedulerCore core, PathId id) {
        boolean any = core.instances().counts(id).moving() > 0
                && core.runSpec(id)
                        .filter(app -> canMove(core, app) && !ServiceLabels.isUpdatedByPlan(app))
                        .isPresent();
        return any ? core.instances(id).stream().filter(Instance::isMoving).toList() : List.of();
    }

    /** The instances that stop now, before their replacements serve. Those take their room in the survey. */
    static List<Instance> stoppingFirst(Survey survey, RunSpec app) {
        SchedulerCore core = survey.core();
        AppCounts counts = core.instances().counts(app.id());
        // An update replaces instances of earlier versions by its own rules.
        List<Instance> leaving = of(core, app.id()).stream()
                .filter(one -> !one.condition().isUnreachable()
                        && !one.version().isBefore(app.versionInfo().lastConfigChangeAt()))
                .toList();
        if (leaving.isEmpty() || counts.ending() > 0 || core.split(app.id()).isPresent()) {
            return List.of();
        }
        List<Instance> idle =
                leaving.stream().filter(one -> !Serving.isServing(app, one)).toList();
        if (!idle.isEmpty() && counts.waiting() == 0 && counts.counting() > app.instances()) {
            return idle;
        }
        List<Instance> all = core.instances(app.id());
        boolean starting = all.stream()
                .anyMatch(one -> one.run() != null && one.counts() && !one.isMoving() && !Serving.isServing(app, one));
        boolean cramped = counts.waiting() == 0
                ? !ReplaceRules.allowsExtra(app) || !idle.isEmpty()
                : survey.replacement(app, leaving.get(0), false).seats().isEmpty();
        if (starting || !cramped) {
            return List.of();
        }
        int serving =
                (int) all.stream().filter(one -> Serving.isServing(app, one)).count();
        int spare = survey.budgets().apply(app.id()).spareOnRequest(app, serving);
        return withRoom(survey, app, idle.isEmpty() ? leaving.subList(0, Math.min(spare, leaving.size())) : idle);
    }

    private static List<Instance> withRoom(Survey survey, RunSpec app, List<Instance> candidates) {
        Room room = survey.room();
        List<Node> siblings = new ArrayList<>(WaitingApp.currentNodes(survey.core(), app, any -> false));
        List<Instance> fitting = new ArrayList<>();
        for (Instance instance : candidates) {
            Room.Seat old = instance.placed().seat();
            // Once the drain has ended, the instance stays.
            List<Room.Seat> found = room.node(old.node().agentId()).isPresent()
                    ? List.of()
                    : room.attempt(survey.requirements(app), siblings, room.nodes(), List.of(old))
                            .seats();
            if (found.isEmpty()) {
                break;
            }
            room.release(old);
            room.take(found.get(0));
            siblings.add(found.get(0).node());
            fitting.add(instance);
        }
        return fitting;
    }
}

package io.slipway.scheduler.moves;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.placement.Node;
import io.slipway.placement.Requirements;
import io.slipway.placement.Room;
import io.slipway.placement.Strategy;
import io.slipway.scheduler.deployment.DisruptionBudget;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.launch.WaitingApp;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The apps and the agents at one moment, for trying out moves. */
record Survey(
        SchedulerCore core,
        DataGate gate,
        Room room,
        Set<String> defaultRoles,
        Strategy strategy,
        Function<PathId, DisruptionBudget> budgets) {
    Requirements requirements(RunSpec app) {
        return gate.access(app).restrict(Requirements.of(app, defaultRoles));
    }

    /** Where an instance runs, with the attributes that its agent has now. */
    Node node(Instance instance) {
        Node atLaunch = instance.placed().seat().node();
        return room.node(atLaunch.agentId()).orElse(atLaunch);
    }

    /** The nodes that count for the replacement of an instance. */
    List<Node> siblings(RunSpec app, Instance leaving) {
        return WaitingApp.currentNodes(core, app, one -> one.id().equals(leaving.id()));
    }

    /** Where the replacement of an instance would go, after that has stopped or while it runs. */
    Room.Result replacement(RunSpec app, Instance leaving, boolean stopped) {
        return room.attempt(
                requirements(app),
                siblings(app, leaving),
                room.nodes(),
                stopped ? List.of(leaving.placed().seat()) : List.of());
    }

    /** Whether a deployment, a release or a drain is changing the app. */
    boolean isBusy(PathId app) {
        return core.deploymentOf(app).isPresent()
                || core.split(app).isPresent()
                || core.instances().counts(app).moving() > 0;
    }
}

package io.slipway.node.master;

import io.slipway.access.Auth;
import io.slipway.access.policy.Policies;
import io.slipway.access.teams.Teams;
import io.slipway.access.teams.TeamsView;
import io.slipway.dns.names.Zone;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.marathonapi.PathId;
import io.slipway.master.Master;
import io.slipway.master.view.MasterView;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.scheduler.Scheduler;
import io.slipway.topology.names.ClusterNames;
import io.slipway.topology.network.leader.Surroundings;
import io.slipway.topology.network.plan.Party;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Connects the container network with teams, apps and nodes. */
record NetworkSurroundings(
        ClusterNames names, Master master, Scheduler scheduler, Teams teams, Policies policies, Auth auth)
        implements Surroundings {
    @Override
    public boolean leads() {
        return names.leads() && policies.isCurrent();
    }

    @Override
    public Zone zone() {
        return names.zone();
    }

    @Override
    public PersistentMap<PathId, AppEndpoints> apps() {
        return scheduler.endpoints().apps();
    }

    @Override
    public List<Party> parties() {
        TeamsView view = teams.view();
        return view.users().entrySet().stream()
                .map(user -> {
                    boolean team = view.teams().containsKey(TeamsView.ownerOf(user.getKey()));
                    return new Party(
                            user.getKey(),
                            user.getValue().uid(),
                            team,
                            team || isDeveloped(PathId.ROOT.child(TeamsView.ownerOf(user.getKey()))));
                })
                .toList();
    }

    private boolean isDeveloped(PathId top) {
        return auth.hasDeveloper(top)
                || policies.state().policies().entrySet().stream()
                        .anyMatch(policy -> policy.getKey().isWithin(top)
                                && policy.getValue().confined());
    }

    @Override
    public boolean confines() {
        return policies.state().enforces();
    }

    @Override
    public CompletableFuture<MasterView> view() {
        return master.view();
    }
}

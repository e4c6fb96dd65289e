package io.slipway.node.master;

import io.slipway.access.teams.Team;
import io.slipway.client.Balancers;
import io.slipway.http.paths.Started;
import io.slipway.marathonapi.NetworkName;
import io.slipway.routing.GrantsApi;
import io.slipway.topology.network.leader.ClusterNetwork;
import io.slipway.topology.network.leader.NetworkApi;
import io.slipway.topology.vips.ClusterVips;
import io.slipway.topology.vips.ContainerReach;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Starts the virtual IPs and the container network of a master. */
final class NetworkWiring {
    private NetworkWiring() {}

    static Started vips(Wiring.Context context) {
        Foundation base = context.base();
        SharedComponents shared = context.shared();
        ClusterNetwork containers = shared.containers();
        shared.network().vips().yieldWhile(() -> {
            List<String> own =
                    shared.names().zone().addresses(base.config().master().hostname());
            return containers.peers().stream().anyMatch(peer -> own.contains(peer.address()));
        });
        return ClusterVips.start(
                base.component("vips"),
                shared.names(),
                shared.scheduler(),
                shared.network().vips(),
                base.config().vips().networks(),
                () -> new ContainerReach(
                        hasAllPorts(context), containers.settings().containers(), List.copyOf(containers.peers())));
    }

    static Started containers(Wiring.Context context) {
        return NetworkApi.start(
                Components.onSharedLoop(context.base()),
                context.shared().containers(),
                context.agents()::find,
                () -> hasAllPorts(context));
    }

    private static boolean hasAllPorts(Wiring.Context context) {
        return context.base().config().vips().alone()
                || context.shared().containers().settings().containers();
    }

    static GrantsApi grants(Wiring.Context context) {
        SharedComponents shared = context.shared();
        return new GrantsApi(
                shared.scheduler().endpoints(),
                shared.secrets()::find,
                () -> shared.teams().isCurrent()
                        ? Optional.of(teamHosts(shared.teams().view().all()))
                        : Optional.empty());
    }

    private static List<Balancers.TeamHosts> teamHosts(Collection<Team> teams) {
        return teams.stream()
                .map(team -> new Balancers.TeamHosts(
                        team.path().toString(),
                        teams.stream()
                                .flatMap(owner -> owner.names().stream()
                                        .filter(one -> owner.equals(team)
                                                || one.sharedWith().contains(team.name())))
                                .map(Team.Reserved::name)
                                .filter(name -> name.kind() == NetworkName.Kind.HOST)
                                .map(NetworkName::value)
                                .toList()))
                .toList();
    }
}

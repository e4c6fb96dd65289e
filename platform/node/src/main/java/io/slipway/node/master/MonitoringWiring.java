package io.slipway.node.master;

import io.slipway.access.permissions.Owners;
import io.slipway.access.permissions.Requester;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.alerts.Alerts;
import io.slipway.alerts.HttpSender;
import io.slipway.alerts.http.AlertsApi;
import io.slipway.alerts.message.Origin;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.Started;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.problems.ClusterProblems;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.topology.discovery.DiscoveryApi;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connects the components through which other systems watch the cluster. */
final class MonitoringWiring {
    private MonitoringWiring() {}

    static Alerts startAlerts(Foundation base, ClusterProblems problems) {
        return new Alerts(
                new ComponentContext(
                        base.shared().loop(),
                        base.process().ids(),
                        base.process().metrics(),
                        base.events()),
                base.log(),
                problems::current,
                new HttpSender(base.process().clock(), HttpSender.LIMIT),
                new Origin(base.config().master().clusterName(), base.config().publicUrl() + "/ui/"));
    }

    static Started alerts(Wiring.Context context) {
        SharedComponents shared = context.shared();
        Alerts alerts = shared.alerts();
        return Started.serving(new AlertsApi(
                        alerts,
                        request -> user(request, shared.teams().view()),
                        name -> shared.teams().view().teams().get(name) != null,
                        name -> isUsed(shared, name)))
                .withHealth(alerts::health);
    }

    private static boolean isUsed(SharedComponents shared, String name) {
        Group root = shared.scheduler().snapshot().root();
        return Stream.of(
                                root.groups().keySet(),
                                root.apps().keySet(),
                                root.pods().keySet())
                        .anyMatch(ids -> ids.contains(PathId.ROOT.child(name)))
                || shared.jobs().known().jobs().values().stream()
                        .anyMatch(one -> one.job().team().equals(name));
    }

    private static AlertsApi.User user(HttpRequest request, TeamsView teams) {
        return request.attached(Requester.class)
                .map(Requester::identity)
                .map(who -> new AlertsApi.User(
                        who.name(),
                        who.mayOperate(),
                        path -> who.mayChange(PathId.absolute(path)),
                        who.ownedTeams().stream()
                                .flatMap(name -> Stream.ofNullable(teams.teams().get(name)))
                                .collect(Collectors.toMap(Team::name, Team::receiverHosts))))
                .orElse(AlertsApi.User.ANYBODY);
    }

    static HttpHandler discovery(Wiring.Context context) {
        Foundation base = context.base();
        return new DiscoveryApi(new DiscoveryApi.Cluster(
                base.config().frontDoor(),
                () -> doors(base),
                base.masters()::to,
                base.config().agentProof().isPresent(),
                context.shared().master()::view,
                Owners::ofTask));
    }

    /** A master that has not answered since this one started is known by the front door that it had as a leader. */
    static Map<String, URI> doors(Foundation base) {
        Map<String, URI> doors = new HashMap<>(base.raft().doors());
        base.raft().members().stream()
                .map(status -> status.member().id())
                .forEach(id -> base.leadership().url(id).ifPresent(url -> doors.putIfAbsent(id, url)));
        return doors;
    }
}

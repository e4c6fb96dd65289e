package io.slipway.node.master;

import io.slipway.access.permissions.Owners;
import io.slipway.access.permissions.Requester;
import io.slipway.alerts.Alerts;
import io.slipway.alerts.HttpSender;
import io.slipway.alerts.http.AlertsApi;
import io.slipway.alerts.message.Origin;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.Started;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.topology.discovery.DiscoveryApi;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/** Connects the components through which other systems watch the cluster. */
final class MonitoringWiring {
    private MonitoringWiring() {}

    static Started alerts(Wiring.Context context) {
        Foundation base = context.base();
        SharedComponents shared = context.shared();
        Alerts alerts = new Alerts(
                new ComponentContext(
                        base.shared().loop(),
                        base.process().ids(),
                        base.process().metrics(),
                        base.events()),
                base.log(),
                shared.problems()::current,
                new HttpSender(base.process().clock(), HttpSender.LIMIT),
                new Origin(base.config().master().clusterName(), base.config().publicUrl() + "/ui/"));
        return Started.serving(new AlertsApi(
                        alerts,
                        MonitoringWiring::user,
                        name -> shared.teams().view().teams().get(name) != null))
                .withHealth(alerts::health);
    }

    private static AlertsApi.User user(HttpRequest request) {
        return request.attached(Requester.class)
                .map(Requester::identity)
                .map(who ->
                        new AlertsApi.User(who.name(), who.mayOperate(), path -> who.mayChange(PathId.absolute(path))))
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

    /** A master of 0.1.0 does not announce its front door, but records it when it leads. */
    static Map<String, URI> doors(Foundation base) {
        Map<String, URI> doors = new HashMap<>(base.raft().doors());
        base.raft().members().stream()
                .map(status -> status.member().id())
                .forEach(id -> base.leadership().url(id).ifPresent(url -> doors.putIfAbsent(id, url)));
        return doors;
    }
}

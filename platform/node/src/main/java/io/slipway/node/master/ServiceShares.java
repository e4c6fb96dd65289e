package io.slipway.node.master;

import io.slipway.access.teams.TeamsView;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.TeamMode;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Connects the front door with closed teams: who is a guest of a service. Thread-safe. */
record ServiceShares(SharedComponents shared) {
    /** Returns with which top-level names the service of an app is shared; empty unless its team is closed. */
    Optional<Predicate<String>> of(PathId app) {
        if (shared.containers().settings().teams() != TeamMode.CLOSED
                || shared.teams().view().of(app).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(name -> shared.containers().shares().stream()
                .filter(share ->
                        (app + "/").startsWith(share.path() + "/") && hasId(TeamsView.topLevel(app), share.owner()))
                .filter(share -> share.guest() == 0 || hasId(name, share.guest()))
                .anyMatch(share -> share.ports().isEmpty() || namesOfPort(app).anyMatch(share.ports()::contains)));
    }

    /** A later team of the same name has another id. */
    private boolean hasId(String name, int id) {
        return Optional.ofNullable(shared.teams().view().users().get(name))
                .filter(user -> Party.idOf(user.uid()) == id)
                .isPresent();
    }

    /** The index of a service only counts the ports that have a host port. */
    private Stream<String> namesOfPort(PathId id) {
        return Stream.ofNullable(shared.scheduler().endpoints().apps().get(id))
                .map(AppEndpoints::app)
                .flatMap(app -> ServiceLabels.of(app.labels()).stream()
                        .flatMap(service -> app.portRequests().stream()
                                .filter(port -> port.hostPort() != null)
                                .skip(service.portIndex())
                                .limit(1)))
                .flatMap(port -> Stream.of(port.name(), port.containerPort(), port.hostPort()))
                .filter(Objects::nonNull)
                .map(Object::toString);
    }
}

package io.slipway.universe.edge.route;

import io.slipway.runtime.codes.FaultCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides who gets a port, or a host with its path: the service that had it, or else the first that asks. */
final class Claims {
    private final Map<String, String> owners = new TreeMap<>();
    private final Map<String, String> contested = new TreeMap<>();
    private final Set<List<String>> taken = new HashSet<>();
    private final Map<String, Fault> problems;

    Claims(Map<String, String> before, List<Route> routes, Map<String, Fault> problems) {
        this.problems = problems;
        for (Route route : routes) {
            Stream.concat(Stream.of(port(route)), route.rules().stream().map(Route.Rule::toString))
                    .filter(claim -> route.service().equals(before.get(claim)))
                    .forEach(claim -> owners.put(claim, route.service()));
        }
    }

    static String port(Route route) {
        return "the port " + route.port();
    }

    /** Versions of a service share a claim, but two ports of one version do not. */
    boolean take(String claim, Route route, App version) {
        String owner = owners.computeIfAbsent(claim, any -> route.service());
        if (owner.equals(route.service()) && taken.add(List.of(claim, version.configuredAt()))) {
            return true;
        }
        contested.put(claim, owner);
        problems.put(
                route.service() + " does not get " + claim + ": " + owner
                        + " has it; it moves when that one is removed or gives it up",
                new Fault(FaultCode.CLAIM_TAKEN, version.id(), route.service(), claim));
        return false;
    }

    Map<String, String> owners() {
        return owners;
    }

    Map<String, String> contested() {
        return contested;
    }
}

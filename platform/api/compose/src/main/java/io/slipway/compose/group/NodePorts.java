package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.yaml.Yaml;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Publishes ports at the node that runs a service: UDP, which edge does not serve, and those with {@code mode: host}.
 * A port that agents offer is booked, so that no other task gets it. Any other is opened by the container engine.
 */
record NodePorts(Service service, Draft draft, Target target, Notes notes) {
    private static final int SMTP = 25;
    private static final Map<String, String> TAKEN = Map.of(
            "22/tcp",
            "SSH",
            "53/tcp",
            "the cluster's name server",
            "53/udp",
            "the cluster's name server",
            "4798/udp",
            "the container network",
            "4799/udp",
            "the container network",
            "5051/tcp",
            "the agent");

    private static boolean isTcp(Yaml port) {
        return port.get("protocol").text().equals("tcp");
    }

    private static boolean asksForNode(Yaml port) {
        return port.get("mode").text().equals("host");
    }

    /** Clients expect the ports of a service at one address. But HTTP, and what edge already serves, stays there. */
    boolean takes(Yaml port, int outside, boolean http) {
        if (asksForNode(port) || needsNode(port)) {
            return true;
        }
        return !http
                && !isSharedByEdge(port)
                && !wasAtEdge(outside)
                && published().anyMatch(this::needsNode);
    }

    private Stream<Yaml> published() {
        return service.get("ports").items().stream()
                .filter(port -> Networking.isForAll(port) && !number(port).matches("0?"));
    }

    private static String number(Yaml port) {
        return port.get("published").text();
    }

    /** A mail server must see its clients' addresses: it might trust that of edge, and relay for everybody. */
    private boolean needsNode(Yaml port) {
        if (isTcp(port)) {
            return number(port).equals(String.valueOf(SMTP)) && !wasAtEdge(SMTP);
        }
        return !isSharedByEdge(port)
                || published()
                        .filter(other -> isTcp(other) && number(other).equals(number(port)))
                        .allMatch(NodePorts::asksForNode);
    }

    private boolean isSharedByEdge(Yaml port) {
        return target.edge()
                .filter(edge -> number(port).matches(edge.httpPort() + "|" + edge.httpsPort()))
                .isPresent();
    }

    private boolean wasAtEdge(int outside) {
        return new EarlierData(target.present())
                .app(service).stream()
                        .flatMap(app -> app.get("labels").fields().entrySet().stream())
                        .anyMatch(label -> label.getKey().matches("HAPROXY_[0-9]+_PORT")
                                && label.getValue().text("").equals(String.valueOf(outside)));
    }

    /** Adds the mapping of a port, and what keeps two instances from needing it on one node. */
    void publish(Yaml port, int outside, Json mapping) {
        String protocol = port.get("protocol").text();
        String user = TAKEN.get(outside + "/" + protocol);
        if (user != null) {
            throw port.wrong(
                    "port " + outside + "/" + protocol + " of each node belongs to " + user + "; publish another");
        }
        List<Target.Agent> agents = agents(port);
        Json open = mapping.with("labels", Json.object().with("SLIPWAY_PUBLIC", "true"));
        if (agents.stream().anyMatch(agent -> agent.offers().test(outside))) {
            book(port, open.with("hostPort", outside));
        } else {
            draft.add(Networking.MAPPINGS, open, port);
            draft.parameter(
                    "publish", "0.0.0.0:" + outside + ":" + mapping.get("containerPort") + "/" + protocol, port);
        }
        Json unique = Json.texts(List.of("hostname", "UNIQUE"));
        if (!draft.get("constraints").items().contains(unique)) {
            draft.add("constraints", unique, port);
        }
        draft.stopBeforeStart(port);
        if (!service.isSingle() || draft.get("everyNode").flag(false)) {
            draft.set("upgradeStrategy/minimumHealthCapacity", Json.of(new BigDecimal("0.5")), port);
        }
    }

    /** Those that the service may run on. */
    private List<Target.Agent> agents(Yaml port) {
        List<String> roles =
                service.get(Service.EXTENSION, "acceptedResourceRoles").texts();
        boolean mayBePublic = roles.contains("slave_public");
        List<Target.Agent> agents = target.agents().stream()
                .filter(agent -> agent.isPublic() ? mayBePublic : !mayBePublic || roles.size() > 1)
                .toList();
        if (roles.isEmpty() && agents.size() < target.agents().size()) {
            notes.add(
                    port,
                    "the port is at the service's node, which is no public agent; "
                            + (target.isConfined() ? "an admin can deploy it there with" : "it runs on one with")
                            + " 'x-slipway: {acceptedResourceRoles: [slave_public]}'");
        }
        long instances = draft.get("instances").number(1);
        if (!agents.isEmpty() && instances > agents.size()) {
            throw port.wrong("each of the " + instances + " replicas needs this port on a node of its own,"
                    + " but the service can only use " + agents.size() + "; lower the replicas, or add agents");
        }
        return agents;
    }

    /** A number is booked once for both protocols. */
    private void book(Yaml port, Json mapping) {
        List<Json> mappings = new ArrayList<>(draft.get(Networking.MAPPINGS).items());
        Json other = mappings.stream()
                .filter(one -> one.get("hostPort").equals(mapping.get("hostPort")))
                .findFirst()
                .orElse(null);
        if (other == null) {
            draft.add(Networking.MAPPINGS, mapping, port);
        } else if (other.get("containerPort").equals(mapping.get("containerPort"))) {
            mappings.set(mappings.indexOf(other), other.with("protocol", "udp,tcp"));
            draft.set(Networking.MAPPINGS, Json.array(mappings), port);
        } else {
            throw port.wrong("TCP and UDP of this port of the node must lead to the same port of the container");
        }
    }
}

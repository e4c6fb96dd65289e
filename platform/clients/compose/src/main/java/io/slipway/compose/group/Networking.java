package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Quantities;
import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Translates how a service is reached: by its names within the group, and at its published ports from outside. */
record Networking(Service service, Draft draft, Target target, Notes notes, List<PublishedPort> published) {
    static final String FIELDS = "ports expose networks network_mode links container_name";

    private static final String MAPPINGS = "container/portMappings";
    private static final String LOOPBACK = "127.0.0.1";
    /** Each one takes a port of the agent, which has a thousand. */
    private static final int PORTS_MAX = 200;

    private static final int UNPRIVILEGED_OFFSET = 8000;
    /** A canary needs the error rate, which edge only knows for HTTP. */
    private static final Set<Integer> USUALLY_HTTP = Set.of(80, 3000, 8000, 8080);

    /** @param inferred the ports that its image exposes or that others call */
    void translate(List<String> inferred) {
        service.get("networks").fields().values().forEach(network -> notes.others(network, "aliases"));
        Yaml mode = service.get("network_mode");
        if (!mode.text().matches("|bridge|default|host|none")) {
            notes.fail(mode.wrong(
                    "network_mode '" + mode.text() + "' is not supported; containers that share a network are a pod"));
        }
        boolean bridged = !mode.text().matches("host|none");
        draft.add("networks", Json.object().with("mode", bridged ? "container/bridge" : "host"), mode);
        if (mode.text().equals("none")) {
            draft.parameter("network", "none", mode);
        }
        if (bridged && !service.isJob()) {
            mappings(inferred);
            return;
        }
        if (!service.get("ports").items().isEmpty()) {
            notes.add(
                    service.get("ports"),
                    "'ports' has no effect "
                            + (bridged ? "for a service that runs to its end" : "with this network_mode"));
        }
        if (!service.isJob()) {
            draft.set("portDefinitions", Json.array(List.of()), mode);
            draft.stopBeforeStart(mode);
        }
    }

    private void mappings(List<String> inferred) {
        draft.label("SLIPWAY_SHORT_NAMES", String.join(",", service.names()), service.yaml());
        draft.set(MAPPINGS, Json.array(List.of()), service.yaml());
        Set<String> mapped = new HashSet<>();
        for (Yaml port : service.get("ports").items()) {
            notes.others(port, "target published protocol host_ip mode name app_protocol");
            int inside = Quantities.ports(port.get("target")).get(0);
            mapped.add(inside + port.get("protocol").text());
            draft.add(
                    MAPPINGS,
                    publish(port, inside, mapping(inside, port.get("protocol").text(), port)),
                    port);
        }
        List<Yaml> exposed = new ArrayList<>(service.get("expose").items());
        inferred.stream().sorted().forEach(port -> exposed.add(service.yaml().withText(port)));
        for (Yaml port : exposed) {
            String[] parts = (port.text() + "/tcp").split("/", 3);
            for (int inside : Quantities.ports(port.withText(parts[0].replaceFirst(".*:", "")))) {
                if (mapped.add(inside + parts[1])) {
                    draft.add(MAPPINGS, mapping(inside, parts[1], port), port);
                }
            }
        }
    }

    private Json mapping(int inside, String protocol, Yaml from) {
        if (draft.get(MAPPINGS).items().size() >= PORTS_MAX) {
            throw from.wrong("a service can have " + PORTS_MAX + " ports; for more, use 'network_mode: host'");
        }
        return Json.object().with("containerPort", inside).with("hostPort", 0).with("protocol", protocol);
    }

    private Json publish(Yaml port, int inside, Json mapping) {
        if (port.get("published").text().matches("0?")) {
            return mapping;
        }
        int outside = Quantities.ports(port.get("published")).get(0);
        for (PublishedPort other : published) {
            if (other.port() == outside
                    && other.protocol().equals(port.get("protocol").text())) {
                notes.add(port, "port " + outside + " is not published again: " + other.app() + " has it");
                return mapping;
            }
        }
        if (target.isLocal()) {
            return atLoopback(port, inside, outside, mapping);
        }
        Optional<String> obstacle = obstacle(port, outside);
        obstacle.ifPresentOrElse(
                why -> notes.add(port, "port " + outside + " is not published: " + why),
                () -> atEdge(port, inside, outside, target.edge().orElseThrow()));
        return mapping;
    }

    private Json atLoopback(Yaml port, int inside, int wanted, Json mapping) {
        if (!port.get("host_ip").text(LOOPBACK).equals(LOOPBACK)) {
            notes.add(
                    port,
                    "the port is open at " + LOOPBACK + " only, not at "
                            + port.get("host_ip").text());
        }
        String protocol = port.get("protocol").text();
        boolean allowed = target.mayListenAt(wanted);
        boolean byEngine = !allowed && service.isSingle() && !target.isConfined();
        int outside = allowed || byEngine ? wanted : wanted + UNPRIVILEGED_OFFSET;
        published.add(new PublishedPort(service.id(), inside, protocol, LOOPBACK, outside, port.place()));
        if (byEngine) {
            draft.parameter("publish", LOOPBACK + ":" + outside + ":" + inside + "/" + protocol, port);
            draft.stopBeforeStart(port);
            return mapping;
        }
        if (!allowed) {
            notes.add(port, "only root may listen at port " + wanted + ", so it is published at " + outside);
        }
        return mapping.with("labels", Json.object().with("VIP_0", LOOPBACK + ":" + outside));
    }

    private Optional<String> obstacle(Yaml port, int outside) {
        String forward = "'slipway port-forward " + service.id() + " "
                + port.get("target").text() + "' reaches it";
        Target.Edge edge = target.edge().orElse(null);
        if (!port.get("protocol").text().equals("tcp")) {
            return Optional.of(
                    "edge only serves TCP; 'slipway app tasks " + service.id() + "' shows its ports on the nodes");
        }
        if (!port.get("host_ip").text().matches("|0\\.0\\.0\\.0|::")) {
            return Optional.of("the file limits it to " + port.get("host_ip").text() + "; " + forward);
        }
        if (edge == null) {
            return Optional.of("that needs 'slipway package install edge'; " + forward);
        }
        if (outside == edge.httpPort() && edge.hosts().isEmpty()) {
            return Optional.of("edge shares it among host names; give one with --host");
        }
        return outside == edge.httpsPort()
                ? Optional.of("edge ends TLS there; give edge the certificate, or choose another port")
                : Optional.empty();
    }

    private void atEdge(Yaml port, int inside, int outside, Target.Edge edge) {
        if (port.get("mode").text().equals("host")) {
            notes.add(port.get("mode"), "the mode 'host' has no effect: the port is published at edge");
        }
        String prefix = "HAPROXY_" + draft.get(MAPPINGS).items().size() + "_";
        draft.label(prefix + "GROUP", edge.group(), port);
        draft.label(prefix + "PORT", outside == edge.httpPort() ? "0" : String.valueOf(outside), port);
        if (outside == edge.httpPort()) {
            draft.label(prefix + "VHOST", String.join(",", edge.hosts()), port);
        } else if (port.get("app_protocol")
                .text(USUALLY_HTTP.contains(inside) ? "http" : "")
                .equals("http")) {
            draft.label(prefix + "MODE", "http", port);
        }
        published.add(new PublishedPort(
                service.id(), inside, "tcp", edge.hosts().stream().findFirst().orElse("edge"), outside, port.place()));
    }
}

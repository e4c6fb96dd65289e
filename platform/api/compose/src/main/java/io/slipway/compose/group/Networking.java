package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Quantities;
import io.slipway.yaml.Yaml;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Translates how a service is reached: by its names within the group, and at its published ports from outside. */
record Networking(
        Service service,
        Draft draft,
        Target target,
        Notes notes,
        PortNeeds needs,
        List<PublishedPort> published,
        Optional<HostNames> names) {
    static final String FIELDS = "ports expose networks network_mode links container_name";

    static final String MAPPINGS = "container/portMappings";
    static final String LOOPBACK = "127.0.0.1";
    /** Each one takes a port of the agent, which has a thousand. */
    private static final int PORTS_MAX = 200;

    private static final int UNPRIVILEGED_OFFSET = 8000;
    /** A canary needs the error rate, which edge only knows for HTTP. */
    private static final Set<Integer> USUALLY_HTTP = Set.of(80, 3000, 8000, 8080);

    /** @param inferred the ports that its image exposes or that others call */
    void translate(Supplier<List<String>> inferred) {
        service.get("networks")
                .fields()
                .values()
                .forEach(network -> notes.others(
                        network, "aliases", "ipv4_address ipv6_address priority gw_priority interface_name"));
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

    private void mappings(Supplier<List<String>> inferred) {
        draft.label("SLIPWAY_SHORT_NAMES", String.join(",", service.names()), service.yaml());
        if (needs.allPorts()) {
            draft.label(PortNeeds.LABEL, "true", service.yaml());
        }
        draft.set(MAPPINGS, Json.array(List.of()), service.yaml());
        Set<String> mapped = new HashSet<>();
        for (Yaml port : service.get("ports").items()) {
            notes.others(port, "target published protocol host_ip mode name app_protocol");
            int inside = Quantities.ports(port.get("target")).get(0);
            mapped.add(inside + port.get("protocol").text());
            publish(port, inside);
        }
        service.get("expose").items().forEach(port -> expose(port, mapped));
        if (needsMore()) {
            inferred.get().stream()
                    .sorted()
                    .forEach(port -> expose(service.yaml().withText(port), mapped));
        }
    }

    private boolean needsMore() {
        return draft.get(MAPPINGS).items().size() < needs.leading();
    }

    private void expose(Yaml port, Set<String> mapped) {
        String[] parts = (port.text() + "/tcp").split("/", 3);
        for (int inside : Quantities.ports(port.withText(parts[0].replaceFirst(".*:", "")))) {
            if (mapped.add(inside + parts[1])) {
                unpublished(inside, parts[1], port);
            }
        }
    }

    private void unpublished(int inside, String protocol, Yaml from) {
        if (needsMore()) {
            draft.open(new UnpublishedPort(
                    service.id(), draft.get(MAPPINGS).items().size(), inside, protocol));
            draft.add(MAPPINGS, mapping(inside, protocol, from), from);
        }
    }

    /** Whether the file does not limit a port to one address. */
    static boolean isForAll(Yaml port) {
        return port.get("host_ip").text().matches("|0\\.0\\.0\\.0|::");
    }

    private Json mapping(int inside, String protocol, Yaml from) {
        if (draft.get(MAPPINGS).items().size() >= PORTS_MAX) {
            throw from.wrong("a service can have " + PORTS_MAX + " ports; for more, use 'network_mode: host'");
        }
        return Json.object().with("containerPort", inside).with("hostPort", 0).with("protocol", protocol);
    }

    private void publish(Yaml port, int inside) {
        String protocol = port.get("protocol").text();
        int outside = port.get("published").text().matches("0?")
                ? 0
                : Quantities.ports(port.get("published")).get(0);
        if (!target.isLocal() && !isForAll(port)) {
            if (outside > 0) {
                leaveClosed(
                        port,
                        outside,
                        "the file limits it to " + port.get("host_ip").text()
                                + (protocol.equals("tcp") ? "; " + forward(port) : ""));
            }
            unpublished(inside, protocol, port);
            return;
        }
        Json mapping = mapping(inside, protocol, port);
        NodePorts node = new NodePorts(service, draft, target, notes);
        if (outside == 0 && !target.isLocal() && target.isConfined() && needs.allPorts()) {
            notes.add(
                    port,
                    "while teams are closed, its free port is only for this team; publish it as 'PORT:" + inside
                            + "', or run 'slipway network share " + service.id() + " --with OUTSIDE --port " + inside
                            + "'");
        }
        if (outside == 0 || isReplacedByHost(inside, outside, protocol) || isPublishedTwice(port, inside, outside)) {
            draft.add(MAPPINGS, mapping, port);
        } else if (target.isLocal()) {
            draft.add(MAPPINGS, atLoopback(port, inside, outside, mapping), port);
        } else if (needs.allPorts() && node.takes(port, outside, speaksHttp(port, inside))) {
            node.publish(port, outside, mapping);
            published.add(new PublishedPort(service.id(), inside, protocol, PublishedPort.NODE, outside, port.place()));
        } else {
            obstacle(port, inside, outside)
                    .ifPresentOrElse(
                            why -> refuse(port, inside, outside, why),
                            () -> atEdge(port, inside, outside, target.edge().orElseThrow()));
            draft.add(MAPPINGS, mapping, port);
        }
    }

    /** Any number of applications can have hosts, but only one a port. A port that is open stays so for its clients. */
    private boolean isReplacedByHost(int inside, int outside, String protocol) {
        Json labels = new EarlierData(target.present())
                .app(service)
                .orElse(Json.MISSING)
                .get("labels");
        return !target.isLocal()
                && protocol.equals("tcp")
                && names.filter(one -> one.port() == inside).isPresent()
                && labels.fields().entrySet().stream()
                        .noneMatch(label -> label.getKey().matches("HAPROXY_[0-9]+_PORT")
                                && label.getValue().text("").equals(String.valueOf(outside)));
    }

    /** The index of a TCP port of the container among the mappings, to which it is added if necessary. */
    int indexOf(int inside, Yaml from) {
        List<Json> all = draft.get(MAPPINGS).items();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).get("containerPort").number(0) == inside
                    && all.get(i).get("protocol").text("").equals("tcp")) {
                return i;
            }
        }
        if (!draft.get(MAPPINGS).isArray()) {
            throw from.wrong("this needs a service that keeps running, without a network_mode");
        }
        draft.add(MAPPINGS, mapping(inside, "tcp", from), from);
        return all.size();
    }

    /** Nobody misses a port if clients fall back to TCP, or if edge goes on ending TLS for the service. */
    private void refuse(Yaml port, int inside, int outside, String why) {
        boolean served = port.get("protocol").text().equals("tcp")
                ? target.edge()
                        .filter(edge -> outside == edge.httpsPort() && edgeHasEndedTls(inside, edge))
                        .isPresent()
                : needs.allPorts();
        if (served || target.isAssumed()) {
            leaveClosed(port, outside, why);
        } else {
            notes.fail(port.wrong("port " + outside + " cannot be published: " + why
                    + ". To do without, move it from 'ports' to 'expose'"));
        }
    }

    private void leaveClosed(Yaml port, int outside, String why) {
        notes.add(port, "port " + outside + " is not published: " + why);
    }

    private String forward(Yaml port) {
        return "'slipway port-forward " + service.id() + " "
                + port.get("target").text() + "' reaches it";
    }

    private boolean isPublishedTwice(Yaml port, int inside, int outside) {
        Optional<PublishedPort> first = published.stream()
                .filter(other -> other.port() == outside
                        && other.protocol().equals(port.get("protocol").text()))
                .findFirst();
        first.filter(other -> !other.app().equals(service.id()) || other.containerPort() != inside)
                .ifPresent(other -> notes.fail(port.wrong(
                        "port " + outside + " is published for " + other.app() + " already; choose another")));
        return first.isPresent();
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

    private Optional<String> obstacle(Yaml port, int inside, int outside) {
        Target.Edge edge = target.edge().orElse(null);
        if (!port.get("protocol").text().equals("tcp")) {
            return Optional.of(
                    needs.allPorts()
                            ? "edge only serves its TCP side, to which clients of HTTP/3 fall back"
                            : "edge only serves TCP, so it needs the container network; see 'slipway help inside'");
        }
        if (edge == null) {
            return Optional.of(
                    "that needs 'slipway package install edge'" + (needs.allPorts() ? " or 'mode: host'" : ""));
        }
        if (outside == edge.httpsPort() && (!needs.allPorts() || speaksHttp(port, inside))) {
            return Optional.of("edge ends TLS there; give edge the certificate, or choose another port");
        }
        if (isShared(outside, edge) && hosts(outside, edge).isEmpty()) {
            return Optional.of("edge shares it among host names; give one with --host");
        }
        return outside == edge.httpsPort() && !port.has("app_protocol") && edgeHasEndedTls(inside, edge)
                ? Optional.of("edge has ended TLS for its host so far; 'app_protocol: https' passes it to the service")
                : Optional.empty();
    }

    /** An unchanged file must not take a running site away from edge's certificate. */
    private boolean edgeHasEndedTls(int inside, Target.Edge edge) {
        Json app = new EarlierData(target.present()).app(service).orElse(Json.object());
        Map<String, Json> labels = app.get("labels").fields();
        return app.at("container", "portMappings").items().stream()
                        .anyMatch(one -> one.get("containerPort").number(0) == inside)
                && labels.keySet().stream().noneMatch(name -> name.endsWith("_TLS_PASSTHROUGH"))
                && labels.entrySet().stream()
                        .filter(label -> label.getKey().endsWith("_VHOST"))
                        .flatMap(label -> Stream.of(label.getValue().text("").split(",")))
                        .anyMatch(hosts(edge.httpsPort(), edge)::contains);
    }

    private static boolean isShared(int outside, Target.Edge edge) {
        return outside == edge.httpPort() || outside == edge.httpsPort();
    }

    /** A client of TLS names no host if it connects to an address. */
    private static List<String> hosts(int outside, Target.Edge edge) {
        return edge.hosts().stream()
                .filter(host -> outside != edge.httpsPort() || !host.matches("[0-9.]+"))
                .toList();
    }

    static boolean speaksHttp(Yaml port, int inside) {
        return port.get("app_protocol")
                .text(USUALLY_HTTP.contains(inside) ? "http" : "")
                .equals("http");
    }

    private void atEdge(Yaml port, int inside, int outside, Target.Edge edge) {
        if (port.get("mode").text().equals("host")) {
            notes.add(port.get("mode"), "the mode 'host' has no effect: the port is published at edge");
        }
        String prefix = "HAPROXY_" + draft.get(MAPPINGS).items().size() + "_";
        draft.label(prefix + "GROUP", edge.group(), port);
        draft.label(prefix + "PORT", isShared(outside, edge) ? "0" : String.valueOf(outside), port);
        if (outside == edge.httpsPort()) {
            draft.label(prefix + "TLS_PASSTHROUGH", "true", port);
        }
        if (isShared(outside, edge)) {
            draft.label(prefix + "VHOST", String.join(",", hosts(outside, edge)), port);
        } else if (speaksHttp(port, inside)) {
            draft.label(prefix + "MODE", "http", port);
        }
        published.add(new PublishedPort(
                service.id(),
                inside,
                "tcp",
                hosts(outside, edge).stream().findFirst().orElse("edge"),
                outside,
                port.place()));
    }
}

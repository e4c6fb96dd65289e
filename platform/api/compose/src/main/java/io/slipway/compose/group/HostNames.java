package io.slipway.compose.group;

import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Quantities;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The host names at which edge serves one port of a service.
 *
 * @param port in the container
 * @param path how the paths of its requests begin; empty for all
 * @param ofOption whether they come from {@code --host}, and not from {@code x-slipway}
 */
public record HostNames(List<String> hosts, int port, String path, boolean ofOption, Yaml from) {
    /**
     * Has the port and the hosts of {@code --host}, so that a deployment without it keeps them. Empty for those of the
     * file.
     */
    public static final String LABEL = "SLIPWAY_COMPOSE_HOSTS";

    private static final String REMEDY = "'x-slipway: {hosts: [NAME], port: NUMBER}'";

    /** Those of all services, by their ids. */
    static Map<String, HostNames> of(List<Service> services, Target target, Notes notes) {
        Map<String, HostNames> all = new HashMap<>();
        List<Service> others = new ArrayList<>();
        for (Service service : services.stream().filter(one -> !one.isJob()).toList()) {
            Yaml hosts = service.get(Service.EXTENSION, "hosts");
            List<String> names = hosts.isScalar() ? List.of(hosts.text()) : hosts.texts();
            if (names.isEmpty()) {
                others.add(service);
            } else {
                notes.attempt(
                        () -> all.put(service.id(), new HostNames(names, mainPort(service, hosts), "", false, hosts)));
            }
        }
        boolean atSharedPort = !target.isLocal()
                && target.edge()
                        .filter(edge -> others.stream()
                                .flatMap(service -> service.get("ports").items().stream())
                                .map(port -> port.get("published").text())
                                .anyMatch(port -> port.equals(String.valueOf(edge.httpPort()))
                                        || port.equals(String.valueOf(edge.httpsPort()))))
                        .isPresent();
        if (!target.hostOption().isEmpty() && !atSharedPort) {
            addOption(services.get(0).yaml(), others, target, notes, all);
        } else if (!atSharedPort) {
            others.forEach(service -> earlier(service, target).ifPresent(names -> all.put(service.id(), names)));
        }
        return all;
    }

    private static void addOption(
            Yaml at, List<Service> services, Target target, Notes notes, Map<String, HostNames> all) {
        IdentityHashMap<Yaml, Service> ports = new IdentityHashMap<>();
        services.forEach(service -> service.get("ports").items().stream()
                .filter(port -> port.get("protocol").text().equals("tcp") && Networking.isForAll(port))
                .forEach(port -> ports.put(port, service)));
        List<Yaml> likely = preferringHttp(List.copyOf(ports.keySet()));
        if (target.edge().isEmpty()) {
            notes.fail(at.wrong("--host needs 'slipway package install edge'"));
        } else if (likely.size() != 1) {
            notes.fail(
                    at.wrong("--host would have no effect: " + (likely.isEmpty() ? "no port is" : "several ports are")
                            + " published that it could be for; give the service " + REMEDY));
        } else {
            Yaml port = likely.get(0);
            all.put(
                    Objects.requireNonNull(ports.get(port)).id(),
                    new HostNames(target.hostOption(), inside(port), "", true, port));
        }
    }

    private static Optional<HostNames> earlier(Service service, Target target) {
        return new EarlierData(target.present())
                .app(service)
                .map(app -> app.at("labels", LABEL).text("").split(":", 2))
                .filter(parts -> parts.length == 2 && parts[0].matches("[0-9]{1,5}"))
                .map(parts -> new HostNames(
                        List.of(parts[1].split(",")), Integer.parseInt(parts[0]), "", true, service.yaml()));
    }

    /** The port that the short fields of a service mean. */
    static int mainPort(Service service, Yaml field) {
        Yaml named = service.get(Service.EXTENSION, "port");
        if (named.isScalar()) {
            return Quantities.ports(named).get(0);
        }
        Stream<Yaml> exposed = service.get("expose").items().stream()
                .filter(port -> port.text().matches("[0-9]+(/tcp)?"))
                .map(port -> port.withFields(
                        Map.of("target", port.withText(port.text().replace("/tcp", "")))));
        List<Integer> ports = preferringHttp(Stream.concat(
                                service.get("ports").items().stream()
                                        .filter(port ->
                                                port.get("protocol").text().equals("tcp")),
                                exposed)
                        .toList())
                .stream()
                .map(HostNames::inside)
                .distinct()
                .toList();
        if (ports.size() != 1) {
            throw field.wrong(
                    (ports.isEmpty() ? "no port of the service is known" : "the service has the ports " + ports)
                            + "; name the one that is meant, as in 'x-slipway: {port: 8080}'");
        }
        return ports.get(0);
    }

    private static List<Yaml> preferringHttp(List<Yaml> ports) {
        List<Yaml> http = ports.stream()
                .filter(port -> Networking.speaksHttp(port, inside(port)))
                .toList();
        return http.isEmpty() ? ports : http;
    }

    private static int inside(Yaml port) {
        return Quantities.ports(port.get("target")).get(0);
    }

    /** Labels the port with this index, and returns where clients reach it. */
    PublishedPort route(Service service, int index, Draft draft, Target target) {
        Target.Edge edge = target.edge().orElse(new Target.Edge("external", 80, 443, List.of()));
        String prefix = "HAPROXY_" + index + "_";
        String names = String.join(",", hosts);
        if (!Labels.find("HAPROXY_0_VHOST").orElseThrow().accepts(names)) {
            throw from.wrong(
                    "got '" + names + "', expected names such as shop.example.com, without a scheme, port or path");
        }
        draft.label(LABEL, ofOption ? port + ":" + names : "", from);
        draft.label(prefix + "GROUP", edge.group(), from);
        draft.label(prefix + "VHOST", names, from);
        if (!path.isEmpty()) {
            draft.label(prefix + "PATH", path, from);
        }
        if (draft.get("labels/" + prefix + "PORT").isMissing()) {
            draft.label(prefix + "PORT", "0", from);
        }
        Yaml tls = service.get(Service.EXTENSION, "tls");
        return new PublishedPort(
                service.id(),
                port,
                "tcp",
                hosts.get(0),
                Quantities.flag(tls) ? edge.httpsPort() : edge.httpPort(),
                from.place());
    }
}

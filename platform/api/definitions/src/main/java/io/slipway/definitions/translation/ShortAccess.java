package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.runtime.text.IpNetworks;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Translates {@code login} and {@code allow} into labels of each port that edge serves. No port stays open unasked. */
record ShortAccess(Draft draft, Member member) {
    /** The label of a port that each field stands for. */
    static final Map<String, String> LABELS = Map.of("login", "LOGIN", "allow", "BACKEND_NETWORK_ALLOWED_ACL");

    private boolean hasLogin() {
        return draft.get(at("labels")).fields().keySet().stream()
                .anyMatch(name -> name.matches("HAPROXY_[0-9]+_LOGIN"));
    }

    /** Whether a definition in the long form has a port at a load balancer. */
    static boolean isServed(Json definition) {
        return definition.get("labels").fields().keySet().stream()
                .anyMatch(name -> name.matches("HAPROXY_([0-9]+_)?GROUP"));
    }

    void translate() {
        Json allow = draft.take(at("allow"));
        if (!allow.isMissing()) {
            allow(allow.isArray() ? allow.texts() : List.of(allow.text("")));
        }
        Json login = draft.take(at("login"));
        if (!login.isMissing()) {
            login(login.get("fromSecret").text(""));
        }
    }

    private void allow(List<String> written) {
        List<String> networks = Stream.of(String.join(",", written).split("[,\\s]", -1))
                .filter(word -> !word.isEmpty())
                .toList();
        if (networks.isEmpty()) {
            draft.refuse(at("allow"), "is empty; name a network such as 10.0.0.0/8, or remove it to allow everybody");
        }
        networks.stream()
                .filter(network -> IpNetworks.plain(network).isEmpty())
                .forEach(network -> draft.refuse(
                        at("allow"), "got '" + network + "', expected networks such as 10.0.0.0/8 or 2001:db8::/32"));
        served("allow").forEach(port -> put("allow", port, String.join(",", networks)));
    }

    private void login(String secret) {
        if (!Labels.named("HAPROXY_0_LOGIN").accepts(secret)) {
            draft.refuse(at("login"), "needs the path of a secret, as in 'login: {fromSecret: shop/login}'");
        }
        List<Integer> ports = served("login");
        for (int port : ports) {
            boolean passes = label(port, "TLS_PASSTHROUGH").matches("(?i)[ty].*");
            boolean hasHosts = !label(port, "VHOST").isEmpty() && !passes;
            String mode = hasHosts ? "http" : label(port, "MODE");
            if (mode.equals("http") || (mode.isEmpty() && ports.size() == 1 && !passes)) {
                put("login", port, secret);
            } else if (mode.isEmpty() && ports.size() > 1) {
                draft.refuse(
                        at("login"),
                        "is for HTTP, but edge also serves the port with the index " + port + "; set the label HAPROXY_"
                                + port + "_MODE to http, or to tcp to leave it without a login");
            }
        }
        if (!ports.isEmpty() && !hasLogin()) {
            draft.refuse(at("login"), "is for HTTP, but edge serves only TCP ports of it; use 'allow'");
        }
        if (!draft.isFaulty(at("login"))) {
            draft.put(at("secrets", secret, "source"), Json.of(secret), at("login"));
        }
    }

    /** The indexes of the ports at edge. It refuses the field if there are none, or if clients can get around edge. */
    private List<Integer> served(String field) {
        List<Json> ports = ports();
        if (ports.stream()
                .filter(port ->
                        field.equals("allow") || !port.get("protocol").text("").equals("udp"))
                .anyMatch(port -> port.at("labels", "SLIPWAY_PUBLIC").text("").equalsIgnoreCase("true"))) {
            draft.refuse(
                    at(field), "cannot protect a port that is published at its node, because edge does not see it");
        }
        List<Integer> served = IntStream.range(0, Math.max(1, ports.size()))
                .filter(port -> draft.has(at("labels", "HAPROXY_GROUP"))
                        || !label(port, "GROUP").isEmpty())
                .filter(port -> !label(port, "ENABLED").matches("(?i)[fn].*"))
                .boxed()
                .toList();
        if (served.isEmpty() && !draft.isFaulty(at("hosts"))) {
            draft.refuse(at(field), "needs a port at edge, as from 'hosts: [shop.example.com]'");
        }
        return served;
    }

    private List<Json> ports() {
        if (member.kind() == Kind.POD) {
            return draft.get(at("containers")).items().stream()
                    .flatMap(container -> container.get("endpoints").items().stream())
                    .toList();
        }
        return Stream.of(
                        at("container", "portMappings"),
                        at("container", "docker", "portMappings"),
                        at("portDefinitions"),
                        at("ports"))
                .map(list -> draft.get(list).items())
                .filter(list -> !list.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private String label(int port, String name) {
        return draft.get(at("labels", "HAPROXY_" + port + "_" + name)).text("").strip();
    }

    private void put(String field, int port, String value) {
        if (!draft.isFaulty(at(field))) {
            draft.put(at("labels", "HAPROXY_" + port + "_" + LABELS.get(field)), Json.of(value), at(field));
        }
    }

    private FieldPath at(Object... steps) {
        return member.task().below(steps);
    }
}

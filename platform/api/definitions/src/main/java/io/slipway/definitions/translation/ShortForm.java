package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.DrainLabels;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.marathonapi.catalogue.Shape;
import io.slipway.runtime.text.ShortNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Translates the short fields of one app, pod or job into those of the API. */
record ShortForm(Draft draft, Member member) {
    private static final int PORT_MAX = 65_535;

    /** The fields that stand for one label each. */
    private static final Map<String, String> LABELS = new TreeMap<>(Map.ofEntries(
            Map.entry("drainDelay", DrainLabels.DELAY),
            Map.entry("drainTimeout", DrainLabels.TIMEOUT),
            Map.entry("responseTime", DrainLabels.RESPONSE),
            Map.entry("deploymentTimeout", AppDefinition.DEPLOYMENT_TIMEOUT_LABEL),
            Map.entry("shortNames", ShortNames.LABEL),
            Map.entry("shareWith", "SLIPWAY_SHARE"),
            Map.entry("movable", DataUse.MOVABLE_LABEL),
            Map.entry("scratch", "SLIPWAY_SCRATCH"),
            Map.entry("uniqueHosts", ServiceLabels.UNIQUE_HOSTS),
            Map.entry("jdk", AppDefinition.JDK_LABEL),
            Map.entry("plans", ServiceLabels.PLANS)));

    /** The fields of {@code health}, with their names in a health check. */
    private static final Map<String, String> TIMES = new TreeMap<>(Map.of(
            "interval", "intervalSeconds",
            "timeout", "timeoutSeconds",
            "grace", "gracePeriodSeconds",
            "failures", "maxConsecutiveFailures"));

    void translate() {
        Json image = draft.get(at("image"));
        if (image.text().filter(name -> !name.matches("\\p{Graph}*[\\w}-]")).isPresent()) {
            draft.refuse(at("image"), "got " + image + ", expected the name of an image, such as nginx:1.27");
        }
        if (member.kind() == Kind.JOB) {
            refuseBeside(at("image"), at("ucr"));
            draft.put(at("docker", "image"), draft.take(at("image")), at("image"));
            secrets(at("env"));
            ShortVolume.translate(draft, member);
            return;
        }
        if (member.kind() == Kind.POD) {
            containers();
        } else {
            if (draft.has(at("image"))
                    && !hasImage()
                    && !draft.get(at("ports")).items().isEmpty()) {
                draft.refuse(
                        at("ports"),
                        "a list means Marathon's service ports; write 'port: 8080' or 'ports: {http: 8080}'");
            }
            draft.put(at("container", "docker", "image"), draft.take(at("image")), at("image"));
            ports();
            health();
            secrets(at("env"));
        }
        ShortVolume.translate(draft, member);
        hosts();
        new ShortAccess(draft, member).translate();
        draft.take(at("backup"))
                .fields()
                .forEach((field, value) -> Labels.ofBackup(field)
                        .filter(any -> !value.equals(Json.NULL) && !draft.isFaulty(at("backup", field)))
                        .ifPresent(label -> label(label.name(), value, at("backup", field))));
        LABELS.forEach((field, label) -> label(label, draft.take(at(field)), at(field)));
    }

    private FieldPath at(Object... steps) {
        return member.task().below(steps);
    }

    private void containers() {
        secrets(at("environment"));
        for (int i = 0; i < draft.get(at("containers")).items().size(); i++) {
            FieldPath image = at("containers", i, "image");
            if (draft.get(image).text().isPresent()) {
                draft.put(image, Json.object().with("kind", "DOCKER").with("id", draft.take(image)), image);
            }
            secrets(at("containers", i, "environment"));
        }
    }

    private boolean hasImage() {
        return draft.has(at("container", "docker")) || draft.isFaulty(at("image"));
    }

    private void refuseBeside(FieldPath field, FieldPath... others) {
        Stream.of(others)
                .filter(other -> draft.has(field) && draft.has(other))
                .forEach(
                        other -> draft.refuse(field, "cannot be used together with " + other + "; remove one of them"));
    }

    private void ports() {
        if (hasImage()) {
            refuseBeside(
                    at("port"),
                    at("ports"),
                    at("portDefinitions"),
                    at("container", "docker", "portMappings"),
                    at("container", "docker", "network"));
        }

        if (draft.has(at("port")) && !hasImage()) {
            draft.refuse(
                    at("port"),
                    "a program without an image gets a free port in $PORT0; remove this field, or add an image");
        }
        Json one = draft.take(at("port"));
        if (draft.get(at("ports")).isObject()) {
            ports(draft.take(at("ports")).fields(), at("ports"));
        } else if (!one.isMissing()) {
            ports(Map.of("", one), at("port"));
            if (one.number(0) != 0) {
                // Many images listen at $PORT, which would otherwise be the port of the host.
                draft.suggest(at("env", "PORT"), Json.of(String.valueOf(one.number(0))), at("port"));
            }
        }
    }

    private void ports(Map<String, Json> named, FieldPath origin) {
        boolean image = hasImage();
        List<Json> ports = new ArrayList<>();
        named.forEach((name, number) -> {
            if (number.decimal(0) < 0 || number.decimal(0) > PORT_MAX) {
                draft.refuse(origin, "got " + number + ", expected a port up to " + PORT_MAX);
            } else if (!image && number.number(0) != 0) {
                draft.refuse(origin, "a program without an image gets a free port in $PORT0; write 0, or add an image");
            }
            ports.add(Json.object()
                    .with(image ? "containerPort" : "port", number)
                    .with("name", name.isEmpty() ? Json.MISSING : Json.of(name)));
        });
        if (image && draft.get(at("networks", 0, "mode")).text("").equalsIgnoreCase("host")) {
            draft.refuse(
                    origin, "on the host's network a container gets a free port in $PORT0; remove this or networks");
        } else if (image && draft.get(at("networks")).items().isEmpty()) {
            draft.put(at("networks"), Json.array(List.of(Json.object().with("mode", "container/bridge"))), origin);
        }
        if (!draft.isFaulty(origin)) {
            draft.put(image ? at("container", "portMappings") : at("portDefinitions"), Json.array(ports), origin);
        }
    }

    /** Without this, an image would run on the host's network, and be expected at a port that it does not know. */
    private void requirePort(FieldPath origin) {
        boolean known = Stream.of(
                                at("container", "portMappings"),
                                at("container", "docker", "portMappings"),
                                at("portDefinitions"))
                        .anyMatch(draft::has)
                || draft.isFaulty(at("port"))
                || draft.isFaulty(at("ports"));
        if (hasImage() && !known) {
            draft.refuse(
                    origin, "needs the port at which the image listens, such as 'port: 8080' or 'ports: {http: 8080}'");
        } else if (!hasImage()
                && Stream.of("ports", "portDefinitions")
                        .anyMatch(list -> draft.get(at(list)).equals(Json.array(List.of())))) {
            draft.refuse(origin, "needs a port, but the list of ports is empty");
        }
    }

    private void health() {
        FieldPath origin = at("health");
        Json given = draft.take(origin);
        if (given.isMissing()) {
            return;
        }
        Map<String, Json> fields = new HashMap<>(given.isObject() ? given.fields() : Map.of("path", given));
        fields.entrySet()
                .removeIf(field -> field.getValue().equals(Json.NULL) || draft.isFaulty(origin.below(field.getKey())));
        Json health = Json.object(fields);
        Json check = probe(health, origin);
        for (Map.Entry<String, String> time : TIMES.entrySet()) {
            check = check.with(time.getValue(), health.get(time.getKey()));
        }
        draft.put(at("healthChecks"), Json.array(List.of(check)), origin);
        Map<String, Field> declared = new Shape.Struct("Health").fields();
        TIMES.forEach((name, field) -> draft.suggest(
                at("healthChecks", 0, field),
                Json.parse(Objects.requireNonNull(declared.get(name)).usual()),
                origin));
        draft.suggest(at("healthChecks", 0, "delaySeconds"), Json.of(0), origin);
    }

    private Json probe(Json health, FieldPath origin) {
        Json path = health.get("path");
        if (!health.get("command").isMissing()) {
            if (!path.isMissing() || !health.get("port").isMissing()) {
                draft.refuse(origin, "a command has no path and no port; keep one kind of check");
            }
            return Json.object()
                    .with("protocol", "COMMAND")
                    .with("command", Json.object().with("value", health.get("command")));
        }
        if (!path.text("/").startsWith("/")) {
            draft.refuse(origin, "got " + path + ", expected a path such as /health");
        }
        requirePort(origin);
        Json check = Json.object()
                .with("protocol", path.isMissing() ? "MESOS_TCP" : "MESOS_HTTP")
                .with("path", path);
        return health.get("port")
                .text()
                .map(name -> check.with("portIndex", portIndex(name, origin.below("port"))))
                .orElse(check);
    }

    private int portIndex(String name, FieldPath origin) {
        FieldPath mappings = at("container", "portMappings");
        List<String> names = draft.get(draft.has(mappings) ? mappings : at("portDefinitions")).items().stream()
                .map(port -> port.get("name").text(""))
                .toList();
        if (!names.contains(name)) {
            draft.refuse(origin, "got '" + name + "', expected a name in ports");
        }
        return Math.max(0, names.indexOf(name));
    }

    /** Only the hosts become public: no other port, and no service port that would get around TLS. */
    private void hosts() {
        Json hosts = draft.take(at("hosts"));
        if (hasEmptyName(hosts)) {
            draft.refuse(at("hosts"), "has an empty name; is a variable empty? For no host, write 'hosts: []'");
        } else if (!hosts.isMissing() && !asLabel(hosts).isBlank()) {
            requirePort(at("hosts"));
            exposeFirstPort();
            label("HAPROXY_0_VHOST", hosts, at("hosts"));
            if (!draft.has(at("labels", "HAPROXY_GROUP"))) {
                draft.suggest(at("labels", "HAPROXY_0_PORT"), Json.of("0"), at("hosts"));
                draft.suggest(at("labels", "HAPROXY_0_GROUP"), Json.of("external"), at("hosts"));
            }
        }
        Json tls = draft.take(at("tls"));
        if (draft.has(at("labels", "HAPROXY_0_VHOST"))) {
            label("HAPROXY_0_REDIRECT_TO_HTTPS", tls, at("tls"));
        } else if (tls.flag(false) && !draft.isFaulty(at("hosts"))) {
            draft.refuse(at("tls"), "needs hosts, such as 'hosts: [shop.example.com]'");
        }
    }

    private static boolean hasEmptyName(Json hosts) {
        return (hosts.isArray() ? hosts.items().stream() : Stream.of(hosts))
                .anyMatch(host -> host.text().filter(String::isBlank).isPresent());
    }

    /** Edge connects to a port of the host. Only apps on the bridge or the host's network get one by default. */
    private void exposeFirstPort() {
        if (member.kind() == Kind.POD) {
            IntStream.range(0, draft.get(at("containers")).items().size())
                    .mapToObj(i -> at("containers", i, "endpoints", 0))
                    .filter(draft::has)
                    .findFirst()
                    .ifPresentOrElse(
                            endpoint -> draft.suggest(endpoint.below("hostPort"), Json.of(0), at("hosts")),
                            () -> draft.refuse(at("hosts"), "needs a container with an entry in endpoints"));
        } else if (draft.get(at("networks", 0, "mode")).text("").equalsIgnoreCase("container")
                && draft.has(at("container", "portMappings", 0))) {
            draft.suggest(at("container", "portMappings", 0, "hostPort"), Json.of(0), at("hosts"));
        }
    }

    private void label(String name, Json value, FieldPath origin) {
        if (value.isMissing()) {
            return;
        }
        Label label = Labels.find(name).orElseThrow();
        if (label.accepts(asLabel(value))) {
            draft.put(at("labels", name), Json.of(asLabel(value)), origin);
        } else {
            draft.refuse(origin, "got " + value + ", expected " + label.expected());
        }
    }

    private static String asLabel(Json value) {
        return value.isArray() ? String.join(",", value.texts()) : value.text(value.toString());
    }

    /** The path of a secret is also its name in {@code secrets}, so that no two get the same. */
    private void secrets(FieldPath variables) {
        for (String name : draft.get(variables).fields().keySet()) {
            FieldPath origin = variables.below(name, "fromSecret");
            draft.take(origin).text().ifPresent(source -> {
                draft.put(variables.below(name, "secret"), Json.of(source), origin);
                draft.put(at("secrets", source, "source"), Json.of(source), origin);
            });
        }
    }
}

package io.slipway.compose.file;

import io.slipway.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Refuses the values and combinations that Compose or its engine refuses, and that a translation would get past. */
record Consistency(Yaml model, Notes notes) {
    void check(Map<String, Yaml> services) {
        Map<String, String> containers = new HashMap<>();
        services.forEach((name, service) -> {
            notes.attempt(() -> values(service));
            notes.attempt(() -> combinations(service));
            Yaml container = service.get("container_name");
            String other = container.isScalar() ? containers.put(container.text(), name) : null;
            if (other != null) {
                notes.fail(container.wrong("'" + other + "' has this container_name too; rename one"));
            }
        });
        for (Yaml volume : model.get("volumes").fields().values()) {
            notes.others(volume, "name external driver driver_opts " + Notes.EXTENSION, "labels");
            notes.others(volume.get(Notes.EXTENSION), "size");
            if (volume.get("external").isMap() || Quantities.flag(volume.get("external"))) {
                List.of("driver", "driver_opts")
                        .forEach(field -> notes.attempt(() -> either(volume, field, "external")));
            }
        }
        for (String section : List.of("secrets", "configs")) {
            model.get(section)
                    .fields()
                    .values()
                    .forEach(one -> notes.others(one, "file environment content external name", "labels"));
        }
    }

    private void values(Yaml service) {
        oneOf(service.get("restart"), "false|on-failure:[0-9]+", "no", "always", "on-failure", "unless-stopped");
        oneOf(
                service.get("deploy", "restart_policy", "condition"),
                "no|always|unless-stopped",
                "none",
                "on-failure",
                "any");
        oneOf(
                service.get("pull_policy"),
                "if_not_present|refresh|daily|weekly|every_.+",
                "always",
                "never",
                "missing",
                "build");
        oneOf(service.get("deploy", "mode"), "", "replicated", "global", "replicated-job");
        oneOf(service.get("deploy", "update_config", "order"), "", "start-first", "stop-first");
        oneOf(service.get("cgroup"), "", "host", "private");
        for (Yaml port : service.get("ports").items()) {
            oneOf(port.get("protocol"), "", "tcp", "udp");
            oneOf(port.get("mode"), "", "host", "ingress");
            if (!port.get("host_ip").text().matches("|[0-9]{1,3}(\\.[0-9]{1,3}){3}|.*:.*")) {
                throw port.wrong("'" + port.get("host_ip").text() + "' is not an IP address, such as 127.0.0.1");
            }
        }
        service.get("ulimits").fields().values().stream()
                .filter(Yaml::isMap)
                .forEach(limit -> notes.others(limit, "soft hard"));
        service.get("devices").items().stream()
                .filter(Yaml::isMap)
                .forEach(device -> notes.others(device, "source target permissions"));
    }

    /** @param rare a pattern for the values that an error does not list */
    private void oneOf(Yaml value, String rare, String... usual) {
        if (!value.text().matches("|" + rare) && !List.of(usual).contains(value.text())) {
            notes.fail(value.wrong("'" + value.text() + "' is not one of " + String.join(", ", usual)));
        }
    }

    private void combinations(Yaml service) {
        Map<String, Yaml> declared = model.get("networks").fields();
        service.get("networks").fields().forEach((name, at) -> {
            if (!name.equals("default") && !declared.containsKey(name)) {
                notes.fail(at.wrong("'" + name + "' is not in the file's 'networks'; add it there"
                        + Notes.nearest(name, declared.keySet())));
            }
        });
        if (!service.get("networks").fields().isEmpty()
                && !service.get("network_mode").text().isEmpty()) {
            either(service, "network_mode", "networks");
        }
        either(service.get("build"), "dockerfile", "dockerfile_inline");
        Yaml replicas = service.get("deploy", "replicas");
        Yaml resources = service.get("deploy", "resources");
        same(service, "scale", replicas, one -> Quantities.count(one, 1));
        same(
                service,
                "cpus",
                resources.get("limits", "cpus"),
                one -> Quantities.decimal(one).doubleValue());
        same(service, "mem_limit", resources.get("limits", "memory"), Quantities::mebibytes);
        same(service, "mem_reservation", resources.get("reservations", "memory"), Quantities::mebibytes);
        if (service.has("container_name")
                && Quantities.count(service.has("scale") ? service.get("scale") : replicas, 1) > 1) {
            throw service.get("container_name").wrong("replicas cannot share a container_name; remove it");
        }
    }

    private static void either(Yaml mapping, String one, String other) {
        if (mapping.has(one) && mapping.has(other)) {
            throw mapping.get(one).wrong("'" + one + "' and '" + other + "' exclude each other; remove one");
        }
    }

    private static void same(Yaml service, String field, Yaml inDeploy, Function<Yaml, Number> read) {
        if (service.has(field)
                && !inDeploy.isNull()
                && !read.apply(service.get(field)).equals(read.apply(inDeploy))) {
            throw service.get(field)
                    .wrong("'" + field + "' is " + service.get(field).text() + ", but 'deploy' says " + inDeploy.text()
                            + "; remove one");
        }
    }
}

package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Quantities;
import io.slipway.yaml.Yaml;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates how many instances a service has, where they run, and what they may use. */
record Scheduling(Service service, Draft draft, Target target, Notes notes) {
    static final String FIELDS = "deploy scale restart cpus mem_limit mem_reservation gpus";

    private static final BigDecimal DEFAULT_CPUS = new BigDecimal("0.1");
    private static final long DEFAULT_MIB = 256;
    private static final Map<String, BigDecimal> LEAST =
            Map.of("cpus", new BigDecimal("0.01"), "mem", new BigDecimal(32));
    /** The baseline policy allows a limit of this many times what is booked. */
    private static final int BURST = 4;

    private static final Pattern CONSTRAINT =
            Pattern.compile("node\\.(?:labels\\.|(?=hostname))([\\w.-]+) *([=!])= *(.+)");

    void translate() {
        Yaml deploy = service.get("deploy");
        notes.others(
                deploy,
                "mode replicas resources restart_policy update_config placement labels",
                "rollback_config endpoint_mode");
        deploy.get("labels").fields().forEach((name, value) -> draft.label(name, value.text(), value));
        notes.attempt(() -> resources(deploy.get("resources")));
        notes.attempt(() -> placement(deploy.get("placement")));
        notes.others(deploy.get("restart_policy"), "condition", "delay max_attempts window");
        restart(either(deploy.get("restart_policy", "condition"), "restart"));
        if (!service.isJob()) {
            instances(deploy);
        } else if (Quantities.count(service.replicas(), 1) != 1) {
            throw service.replicas().wrong("a service that runs to its end has one instance; a profile leaves it out");
        }
    }

    /**
     * Compose starts whatever a file reserves. So on a laptop the services book next to nothing if two versions of them
     * would not fit. Their limits stay.
     */
    static void fitOnLaptop(List<Draft> drafts, Target target, Yaml at, Notes notes) {
        LEAST.forEach((resource, least) -> {
            double wanted = drafts.stream()
                    .mapToDouble(draft -> draft.get(resource).decimal(0)
                            * draft.get("instances").number(1))
                    .sum();
            if (2 * wanted > target.total(resource)) {
                drafts.stream()
                        .filter(draft -> draft.get(resource).decimal(0) > least.doubleValue())
                        .forEach(draft -> draft.set(resource, Json.of(least), at));
                notes.add(
                        at,
                        "they would book over half of this machine's " + resource + ", so each books only " + least
                                + "; their limits stay");
            }
        });
    }

    private void restart(Yaml restart) {
        if (service.isJob()) {
            if (!restart.text().matches("|no|none|false")) {
                notes.add(restart, "it is not restarted: if it fails, the release fails");
            }
            return;
        }
        boolean counted = !service.get("deploy", "mode").text().equals("global")
                && !service.get(Service.EXTENSION).has("autoscale");
        if (counted && OneShots.staysEnded(service)) {
            draft.label("SLIPWAY_MAY_END", "true", restart);
            if (!restart.text().matches("|on-failure")) {
                notes.add(restart, "it stays ended after the exit code 0, but is restarted after every failure");
            }
        } else if (!restart.text().matches("|always|unless-stopped|any")) {
            notes.add(restart, "it is restarted whenever it ends");
        }
    }

    private void instances(Yaml deploy) {
        Yaml mode = deploy.get("mode");
        if (mode.text().equals("global")) {
            draft.set("everyNode", Json.of(!target.isLocal()), mode);
        }
        if (!service.get(Service.EXTENSION).has("autoscale")) {
            draft.set("instances", Json.of(Quantities.count(service.replicas(), 1)), service.replicas());
        }
        Yaml update = deploy.get("update_config");
        notes.others(update, "order", "parallelism delay failure_action monitor max_failure_ratio");
        if (update.get("order").text().equals("stop-first")) {
            draft.stopBeforeStart(update);
            draft.set(
                    "upgradeStrategy/minimumHealthCapacity",
                    Json.of(new BigDecimal(service.isSingle() ? "0" : "0.5")),
                    update);
        }
    }

    private void resources(Yaml resources) {
        Yaml limits = resources.get("limits");
        Yaml reserved = resources.get("reservations");
        notes.others(resources, "limits reservations");
        notes.others(limits, "cpus memory pids");
        notes.others(reserved, "cpus memory devices");
        Yaml cpus = either(limits.get("cpus"), "cpus");
        BigDecimal limit = notes.attempt(() -> Quantities.decimal(cpus), () -> BigDecimal.ZERO);
        BigDecimal booked = notes.attempt(() -> Quantities.decimal(reserved.get("cpus")), () -> BigDecimal.ZERO);
        BigDecimal usual = limit.signum() > 0 ? limit.min(DEFAULT_CPUS) : DEFAULT_CPUS;
        draft.set("cpus", Json.of(booked.signum() > 0 ? booked : usual), reserved.get("cpus"));
        draft.set("resourceLimits/cpus", limit.signum() > 0 ? Json.of(limit) : Json.of("unlimited"), cpus);
        memory(either(reserved.get("memory"), "mem_reservation"), either(limits.get("memory"), "mem_limit"));
        if (limits.has("pids")) {
            draft.parameter("pids-limit", limits.get("pids").text(), limits.get("pids"));
        }
        Yaml devices = either(reserved.get("devices"), "gpus");
        (devices.isScalar() ? List.of(devices.withFields(Map.of())) : devices.items()).forEach(this::gpus);
    }

    private Yaml either(Yaml inDeploy, String field) {
        return inDeploy.isNull() ? service.get(field) : inDeploy;
    }

    private void memory(Yaml reservation, Yaml limit) {
        long most = notes.attempt(() -> Quantities.mebibytes(limit), () -> 0L);
        long booked = Quantities.mebibytes(reservation);
        Yaml own = service.get(Service.EXTENSION, "mem");
        if (own.isScalar()) { // it replaces the reservation, so the limit of a policy has to follow it
            booked = target.longForm(
                            Json.object()
                                    .with(
                                            "mem",
                                            own.text().matches("[0-9]{1,9}")
                                                    ? Json.parse(own.text().replaceFirst("^0+(?=.)", ""))
                                                    : Json.of(own.text())),
                            (field, why) -> {})
                    .get("mem")
                    .number(booked);
        }
        if (booked == 0) {
            booked = most > 0 ? Math.max(Math.min(most, DEFAULT_MIB), (most + BURST - 1) / BURST) : DEFAULT_MIB;
        }
        if (target.isConfined() && most == 0) {
            most = BURST * booked;
            notes.add(limit, "the policy needs a memory limit, so it gets " + most + " MiB; 'mem_limit' sets another");
        } else if (target.isConfined() && most > BURST * booked) {
            booked = (most + BURST - 1) / BURST;
            notes.add(reservation, "it books " + booked + " MiB, because the policy asks for a quarter of the limit");
        }
        draft.set("mem", Json.of(booked), reservation);
        draft.set("resourceLimits/mem", most > 0 ? Json.of(most) : Json.of("unlimited"), limit);
    }

    private void gpus(Yaml device) {
        notes.others(device, "driver count capabilities", "options");
        boolean all = device.get("count").text().matches("|all|-1");
        if (all) {
            notes.add(device, "it gets one GPU; 'count' sets another number");
        }
        draft.set(
                "gpus",
                Json.of(draft.get("gpus").number(0) + (all ? 1 : Quantities.count(device.get("count"), 1))),
                device);
    }

    private void placement(Yaml placement) {
        notes.others(placement, "constraints", "preferences");
        for (Yaml constraint : placement.get("constraints").items()) {
            Matcher parts = CONSTRAINT.matcher(constraint.text());
            if (parts.matches() && !target.isLocal()) {
                draft.add(
                        "constraints",
                        Json.texts(List.of(
                                parts.group(1),
                                parts.group(2).equals("=") ? "LIKE" : "UNLIKE",
                                Pattern.quote(parts.group(3)))),
                        constraint);
            } else if (target.isLocal()) {
                notes.add(constraint, "this constraint has no effect on one machine");
            } else {
                notes.fail(constraint.wrong("this constraint is not supported; use node.hostname or node.labels"));
            }
        }
    }
}

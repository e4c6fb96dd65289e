package io.slipway.problems.production;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.marathonapi.RunSpec;
import io.slipway.problems.production.ClusterFacts.Data;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Finds the gaps of single apps, pods, packages and volumes. Pure. */
final class WorkloadGaps {
    static final String READ_BACK = "slipway backup read-back";

    /** The packages that can run without a login, with the options that give them one. The first is advised. */
    private static final Map<String, List<String>> LOGINS = Map.of(
            "cassandra", List.of("security.login=true"),
            "timeseries", List.of("security.login=true"),
            "monitoring", List.of("security.login=true"),
            "kafka", List.of("security.login=true", "security.admin-password=SECRET"),
            "registry", List.of("security.users=SECRET", "security.teams=true", "security.login=true"),
            "spark", List.of("security.login=true", "service.token=SECRET"),
            "kairosdb", List.of("security.login=true"));

    private WorkloadGaps() {}

    /** One for each app or shared volume, by its worst volume. */
    static List<Gap> ofData(ClusterFacts facts) {
        Map<String, RunSpec> specs = new HashMap<>();
        facts.specs().forEach(spec -> specs.put(spec.id().toString(), spec));
        Map<String, Data> worst = new TreeMap<>();
        facts.data()
                .forEach(data ->
                        worst.merge(data.name(), data, BinaryOperator.minBy(Comparator.comparing(Data::protection))));
        return worst.values().stream()
                .flatMap(data -> ofData(facts, data, Optional.ofNullable(specs.get(data.app()))).stream()
                        .map(gap ->
                                gap.next().isEmpty() ? gap.named(data.name()).toAccept() : gap.named(data.name())))
                .toList();
    }

    private static Optional<Gap> ofData(ClusterFacts facts, Data data, Optional<RunSpec> spec) {
        String app = data.app();
        String kind = "unprotected-data";
        String cause = "its data has no backup";
        Gap gap = switch (data.protection()) {
            case READ_BACK -> null;
            case UNREAD -> Gap.of("backup-unread", app, "its backup was never read back", READ_BACK);
            case OUT_OF_REACH ->
                Gap.of(
                        kind,
                        app,
                        "its host path or external volume gets no backups; keep the data in 'volumes' instead, or back"
                                + " it up yourself",
                        "");
            case SWITCHED_OFF ->
                Gap.of(
                        kind,
                        app,
                        cause + ", because its definition switches backups off",
                        spec.filter(one -> !packageOf(one).isEmpty())
                                .map(WorkloadGaps::update)
                                .orElse("slipway deploy -f FILE"));
            case NO_BACKUP ->
                Gap.of(
                        kind,
                        app,
                        cause,
                        facts.backups().volumes() ? "slipway backup run" : ClusterGaps.schedule(facts) + " --volumes");
        };
        return Optional.ofNullable(gap)
                .filter(one -> !data.ownBackups() || !one.kind().equals(kind));
    }

    /** Stopped apps have none. The apps of one package or top-level path share theirs. */
    static List<Gap> ofApps(ClusterFacts facts) {
        Map<String, Gap> found = new TreeMap<>();
        for (RunSpec spec : facts.specs()) {
            if (spec.instances() > 0) {
                Stream.of(
                                edge(facts, spec),
                                address(facts, spec),
                                healthCheck(spec),
                                plainRegistry(facts, spec),
                                login(facts, spec),
                                confinement(facts, spec))
                        .flatMap(Optional::stream)
                        .forEach(gap -> found.putIfAbsent(gap.id(), gap));
            }
        }
        return List.copyOf(found.values());
    }

    private static Optional<Gap> edge(ClusterFacts facts, RunSpec spec) {
        if (!packageOf(spec).equals("edge") || facts.hosts().applyAsInt(spec.id()) > 1) {
            return Optional.empty();
        }
        String cause = "it runs on one host, and all public traffic stops when that does";
        if (facts.agents().size() < 2 || spec.instances() > 1 || spec.isOnEveryNode()) {
            return Optional.of(Gap.of(
                    "one-edge",
                    installation(spec),
                    cause + "; a second instance needs another agent of that kind first",
                    facts.masters().installed() ? "slipway install add-node HOST" : "slipway node token create"));
        }
        return Optional.of(updating(facts, spec, "one-edge", cause, " --set node.every-agent=true"));
    }

    /** Clients that know one of several hosts of edge lose it with that host. */
    private static Optional<Gap> address(ClusterFacts facts, RunSpec spec) {
        if (!packageOf(spec).equals("edge")
                || facts.hosts().applyAsInt(spec.id()) < 2
                || isSet(spec, "floating.address")
                || isSet(spec, "proxy.trusted")) {
            return Optional.empty();
        }
        String cause = "it has neither a floating address nor a load balancer in front, so its clients get errors while"
                + " one of its hosts is patched or lost";
        return Optional.of(updating(facts, spec, "no-floating-address", cause, " --set floating.address=ADDRESS"));
    }

    private static Optional<Gap> plainRegistry(ClusterFacts facts, RunSpec spec) {
        if (!packageOf(spec).equals("registry")
                || !isSet(spec, "security.teams")
                || isSet(spec, "security.certificate")
                || isSet(spec, "security.own-certificate")) {
            return Optional.empty();
        }
        String cause = "the tokens of its users cross the network in plain text";
        return Optional.of(updating(facts, spec, "plain-registry", cause, " --set security.own-certificate=true"));
    }

    /** A gap that options of a package close. The next run of its folder would undo a change by hand. */
    private static Gap updating(ClusterFacts facts, RunSpec spec, String kind, String cause, String options) {
        String id = installation(spec);
        String file = facts.files().get(id);
        return file == null
                ? Gap.of(kind, id, cause, update(spec) + options)
                : Gap.of(
                        kind,
                        id,
                        cause + "; set" + options.replace(" --set", "") + " among its options in " + file + " first",
                        "slipway apply FOLDER");
    }

    private static Optional<Gap> healthCheck(RunSpec spec) {
        if (!spec.isBalanced() || spec.hasHealthChecks()) {
            return Optional.empty();
        }
        String id = spec.id().toString();
        return Optional.of(Gap.of(
                "no-health-check",
                id,
                "it is public and has no health check, so requests reach instances that start or hang;"
                        + " add 'health: PATH' to its file first, with a path that answers 200",
                "slipway deploy -f FILE"));
    }

    private static Optional<Gap> login(ClusterFacts facts, RunSpec spec) {
        String name = packageOf(spec);
        List<String> options = LOGINS.get(name);
        if (options == null) {
            return Optional.empty();
        }
        String cause = "whoever reaches its port can use it and its data";
        if (options.stream().noneMatch(option -> isSet(spec, option))) {
            String meanwhile = name.equals("kafka") ? " --set security.keep-open=true" : "";
            return Optional.of(updating(facts, spec, "no-login", cause, " --set " + options.get(0) + meanwhile));
        }
        return isSet(spec, "security.keep-open")
                ? Optional.of(updating(facts, spec, "no-login", cause, " --set security.keep-open=false"))
                : Optional.empty();
    }

    private static Optional<Gap> confinement(ClusterFacts facts, RunSpec spec) {
        if (!facts.masters().secured()
                || spec.labels().containsKey("SLIPWAY_CONFINED")
                || (packageOf(spec).equals("edge") && spec.labels().containsKey("SLIPWAY_NEEDS_ROOT"))
                || !facts.unconfined().test(spec.id())) {
            return Optional.empty();
        }
        String top = "/" + spec.id().toString().split("/", -1)[1];
        return Optional.of(Gap.of(
                "unconfined",
                top,
                "it belongs to no team, so its tasks can run as root and control their agents",
                "slipway policy deny " + top + " unconfined"));
    }

    private static String packageOf(RunSpec spec) {
        return spec.labels().getOrDefault("DCOS_PACKAGE_NAME", "");
    }

    private static String installation(RunSpec spec) {
        return spec.labels().getOrDefault("SLIPWAY_PACKAGE_GROUP", spec.id().toString());
    }

    private static String update(RunSpec spec) {
        return "slipway package update " + packageOf(spec) + " --app-id " + installation(spec);
    }

    /** Options that cannot be read count as not set. */
    private static boolean isSet(RunSpec spec, String option) {
        try {
            JsonNode value = Json.parse(
                            Base64.getDecoder().decode(spec.labels().getOrDefault("DCOS_PACKAGE_OPTIONS", "")))
                    .at("/" + option.replaceFirst("=.*", "").replace('.', '/'));
            return value.isBoolean() ? value.booleanValue() : !value.asText("").isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}

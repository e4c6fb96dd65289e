package io.slipway.marathonapi;

import io.slipway.marathonapi.PodContainer.Command;
import io.slipway.marathonapi.PodContainer.Endpoint;
import io.slipway.marathonapi.PodContainer.HealthCheck;
import io.slipway.marathonapi.PodDefinition.PodVolume;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads a pod from JSON, with Marathon's defaults.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 Pod</a>
 */
final class PodReader {
    private final JsonFields fields;

    private PodReader(JsonFields fields) {
        this.fields = fields;
    }

    /** Reads a pod. Problems are added to the findings of {@code fields}. */
    static PodDefinition read(JsonFields fields, PathId id) {
        return new PodReader(fields).pod(id);
    }

    private PodDefinition pod(PathId id) {
        Instant version = fields.time("version");
        Instant made = version == null ? Instant.EPOCH : version;
        VersionInfo info = fields.object(
                "versionInfo",
                inner -> new VersionInfo(
                        time(inner, "lastScalingAt", made),
                        time(inner, "lastConfigChangeAt", made),
                        inner.time(AppJson.SERVICE_NAME_SINCE)));
        List<Network> networks = fields.objects("networks", AppReader::network);
        List<PodVolume> volumes = fields.objects("volumes", PodReader::volume);
        Strategies usual = volumes.stream().anyMatch(PodVolume.Persistent.class::isInstance)
                ? Strategies.RESIDENT
                : Strategies.DEFAULT;
        Strategies scheduling = fields.object("scheduling", inner -> Strategies.read(inner, usual));
        Strategies how = scheduling == null ? usual : scheduling;
        ExecutorResources executor = fields.object("executorResources", AppReader::executorResources);
        Integer instances = fields.object("scaling", PodReader::scaling);
        return new PodDefinition(
                id,
                fields.textMap("labels"),
                fields.text("user"),
                fields.map("environment", (value, at) -> AppReader.envValue(value, at, fields.findings())),
                fields.objects("containers", PodReader::container),
                volumes,
                networks.isEmpty() ? List.of(Network.HOST) : networks,
                fields.map("secrets", (value, at) -> AppReader.secret(value, at, fields.findings())),
                instances == null ? 1 : instances,
                how.constraints,
                how.acceptedResourceRoles,
                how.backoff,
                how.upgrade,
                how.killSelection,
                how.unreachable,
                executor == null ? ExecutorResources.DEFAULT : executor,
                fields.text("role", "*"),
                new PodDefinition.Shared(
                        fields.object("linuxInfo", ContainerReader::linuxInfo), fields.flag("legacySharedCgroups")),
                how.added,
                AutoscaleJson.read(fields),
                fields.texts("dependencies").stream()
                        .map(text -> PathId.parse(text).resolve(PathId.ROOT))
                        .distinct()
                        .toList(),
                made,
                info == null ? VersionInfo.at(made) : info);
    }

    private static Instant time(JsonFields fields, String name, Instant otherwise) {
        Instant time = fields.time(name);
        return time == null ? otherwise : time;
    }

    private static int scaling(JsonFields fields) {
        String unused = fields.choice("kind");
        return fields.atLeast(0, "instances", 1);
    }

    /** The part {@code scheduling}. */
    private record Strategies(
            Scheduling added,
            BackoffStrategy backoff,
            UpgradeStrategy upgrade,
            KillSelection killSelection,
            UnreachableStrategy unreachable,
            List<Constraint> constraints,
            @Nullable List<String> acceptedResourceRoles) {
        static final Strategies DEFAULT = new Strategies(
                Scheduling.DEFAULT,
                BackoffStrategy.DEFAULT,
                UpgradeStrategy.DEFAULT,
                KillSelection.YOUNGEST_FIRST,
                UnreachableStrategy.DEFAULT,
                List.of(),
                null);

        static final Strategies RESIDENT = new Strategies(
                Scheduling.DEFAULT,
                BackoffStrategy.DEFAULT,
                UpgradeStrategy.RESIDENT,
                KillSelection.YOUNGEST_FIRST,
                new UnreachableStrategy.Disabled(),
                List.of(),
                null);

        static Strategies read(JsonFields fields, Strategies usual) {
            BackoffStrategy backoff = fields.object(
                    "backoff",
                    inner -> new BackoffStrategy(
                            (int) Math.ceil(inner.atLeast(0.0, "backoff")), inner.atLeast(1.0, "backoffFactor"), (int)
                                    Math.ceil(inner.atLeast(0.0, "maxLaunchDelay"))));
            UpgradeStrategy upgrade = fields.object(
                    "upgrade",
                    inner -> new UpgradeStrategy(
                            inner.atLeast(0.0, "minimumHealthCapacity", usual.upgrade.minimumHealthCapacity()),
                            inner.atLeast(0.0, "maximumOverCapacity", usual.upgrade.maximumOverCapacity())));
            UnreachableStrategy unreachable = AppReader.unreachableStrategy(fields);
            Placement placement = fields.object("placement", Placement::read);
            return new Strategies(
                    Scheduling.read(fields),
                    backoff == null ? DEFAULT.backoff : backoff,
                    upgrade == null ? usual.upgrade : upgrade,
                    KillSelection.valueOf(fields.choice("killSelection")),
                    unreachable == null ? usual.unreachable : unreachable,
                    placement == null ? List.of() : placement.constraints,
                    placement == null ? null : placement.acceptedResourceRoles);
        }
    }

    /** The part {@code scheduling.placement}. */
    private record Placement(
            List<Constraint> constraints, @Nullable List<String> acceptedResourceRoles) {
        static Placement read(JsonFields fields) {
            List<Constraint> constraints = fields.objects("constraints", inner -> {
                String operator = inner.required("operator").toUpperCase(Locale.ROOT);
                Constraint.Operator found = null;
                for (Constraint.Operator candidate : Constraint.Operator.values()) {
                    found = candidate.name().equals(operator) ? candidate : found;
                }
                if (found == null) {
                    inner.wrong(
                            "operator", "error.unknown.enum.literal: '" + operator + "' is not a constraint operator");
                    found = Constraint.Operator.UNIQUE;
                }
                return new Constraint(inner.required("fieldName"), found, inner.text("value"));
            });
            List<String> roles = fields.texts("acceptedResourceRoles");
            return new Placement(constraints, roles.isEmpty() ? null : roles);
        }
    }

    private static PodVolume volume(JsonFields fields) {
        String name = fields.required("name");
        Volume.Persistent persistent = fields.object("persistent", inner -> ContainerReader.persistent(inner, name));
        if (persistent != null) {
            return new PodVolume.Persistent(persistent);
        }
        NamedVolume named = fields.object("named", ContainerReader::named);
        if (named != null) {
            return new PodVolume.Named(name, named);
        }
        String host = fields.text("host");
        String secret = fields.text("secret");
        if (host != null) {
            return new PodVolume.Host(name, host);
        }
        return secret == null ? new PodVolume.Ephemeral(name) : new PodVolume.Secret(name, secret);
    }

    private static PodContainer container(JsonFields fields) {
        JsonFields resources = fields.part("resources");
        Command command = fields.object("exec", exec -> {
            boolean override = exec.flagOrDefault("overrideEntrypoint");
            Command given = exec.object("command", PodReader::command);
            return given == null ? null : new Command(given.shell(), given.argv(), override);
        });
        PodContainer container = new PodContainer(
                fields.required("name"),
                command,
                resources.atLeast(0.0, "cpus"),
                resources.atLeast(0.0, "mem"),
                resources.atLeast(0.0, "disk"),
                resources.atLeast(0, "gpus"),
                fields.objects("endpoints", PodReader::endpoint),
                fields.object("image", PodReader::image),
                fields.map("environment", (value, at) -> AppReader.envValue(value, at, fields.findings())),
                fields.text("user"),
                fields.object("healthCheck", PodReader::healthCheck),
                fields.objects(
                        "volumeMounts",
                        mount -> new PodContainer.Mount(
                                mount.required("name"), mount.required("mountPath"), mount.flagOrDefault("readOnly"))),
                fields.objects("artifacts", AppReader::fetch),
                fields.textMap("labels"),
                fields.object("lifecycle", lifecycle -> lifecycle.number("killGracePeriodSeconds")),
                new PodContainer.Options(
                        fields.object("check", CheckReader::check),
                        fields.object("resourceLimits", AppReader::resourceLimits),
                        fields.flag("tty"),
                        fields.object("linuxInfo", ContainerReader::linuxInfo),
                        TaskAdditions.read(fields)));
        resources.done();
        return container;
    }

    private static PodContainer.Image image(JsonFields fields) {
        String unused = fields.choice("kind");
        fields.ignore(List.of("labels"));
        return new PodContainer.Image(
                fields.required("id"),
                fields.flagOrDefault("forcePull"),
                fields.object("pullConfig", config -> config.required("secret")));
    }

    private static Command command(JsonFields fields) {
        return new Command(fields.text("shell"), fields.texts("argv"));
    }

    private static Endpoint endpoint(JsonFields fields) {
        List<String> protocols = fields.texts("protocol");
        return new Endpoint(
                fields.required("name"),
                fields.has("containerPort") ? Integer.valueOf(AppReader.port(fields, "containerPort", 0)) : null,
                fields.has("hostPort") ? Integer.valueOf(AppReader.port(fields, "hostPort", 0)) : null,
                protocols.isEmpty() ? List.of("tcp") : protocols,
                fields.textMap("labels"),
                fields.texts("networkNames"));
    }

    private static HealthCheck healthCheck(JsonFields fields) {
        boolean http = fields.has("http");
        boolean tcp = fields.has("tcp");
        if (http && tcp) {
            fields.findings().broken(fields.path(), PodRules.ONE_KIND_OF_CHECK);
        }
        JsonFields probe = fields.part(http ? "http" : "tcp");
        Command command = fields.object("exec", exec -> exec.object("command", PodReader::command));
        boolean https = http && probe.choice("scheme").equals("HTTPS");
        HealthCheck.Protocol protocol = https
                ? HealthCheck.Protocol.HTTPS
                : http ? HealthCheck.Protocol.HTTP : tcp ? HealthCheck.Protocol.TCP : null;
        HealthCheck check = new HealthCheck(
                protocol,
                protocol == null ? null : probe.required("endpoint"),
                http ? probe.text("path") : null,
                command,
                fields.atLeast(0, "gracePeriodSeconds"),
                fields.atLeast(0, "intervalSeconds"),
                fields.atLeast(0, "timeoutSeconds"),
                fields.atLeast(0, "maxConsecutiveFailures"),
                fields.atLeast(0, "delaySeconds"));
        probe.done();
        return check;
    }
}

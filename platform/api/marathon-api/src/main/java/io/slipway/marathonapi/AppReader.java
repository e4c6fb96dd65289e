package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.marathonapi.catalogue.Catalogue;
import io.slipway.marathonapi.catalogue.Field;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads the current fields of an app from JSON, with Marathon's defaults. {@link LegacyFields} must have translated the
 * deprecated fields before.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 App</a>
 */
final class AppReader {
    /** Fields that the API adds to its responses. Many clients send them back; they are ignored. */
    static final List<String> SHOWN_ONLY = Catalogue.names("App", Field::isOfResponses);

    private final JsonFields fields;

    private AppReader(JsonFields fields) {
        this.fields = fields;
    }

    /** Reads an app. Problems are added to the findings of {@code fields}. */
    static AppBuilder read(JsonFields fields, PathId id) {
        fields.ignore(List.of("id"));
        fields.ignore(SHOWN_ONLY);
        AppBuilder app = AppDefinition.of(id);
        AppReader reader = new AppReader(fields);
        reader.program(app);
        reader.network(app);
        reader.behaviour(app);
        reader.bookkeeping(app);
        return app;
    }

    private void program(AppBuilder app) {
        command(fields, app);
        app.instances(fields.atLeast(0, "instances", 1));
        resources(fields, app);
        app.executor(fields.text("executor", ""))
                .executorResources(fields.object("executorResources", AppReader::executorResources))
                .resourceLimits(fields.object("resourceLimits", AppReader::resourceLimits))
                .constraints(fields.list("constraints", (node, at) -> constraint(node, at, fields.findings())))
                .container(fields.object("container", ContainerReader::read));
        sandbox(fields, fields.objects("fetch", AppReader::fetch), app);
    }

    static void command(JsonFields fields, AppBuilder app) {
        app.cmd(fields.text("cmd"))
                .args(fields.texts("args"))
                .user(fields.text("user"))
                .env(fields.map("env", (value, at) -> envValue(value, at, fields.findings())));
    }

    static void resources(JsonFields fields, AppBuilder app) {
        app.cpus(fields.atLeast(0.0, "cpus"))
                .mem(fields.atLeast(0.0, "mem"))
                .disk(fields.atLeast(0.0, "disk"))
                .gpus(fields.atLeast(0, "gpus"));
    }

    static void sandbox(JsonFields fields, List<Fetch> fetch, AppBuilder app) {
        app.fetch(fetch)
                .added(TaskAdditions.read(fields))
                .secrets(fields.map("secrets", (value, at) -> secret(value, at, fields.findings())))
                .tty(fields.flag("tty"));
    }

    private void network(AppBuilder app) {
        List<Network> networks = fields.objects("networks", AppReader::network);
        app.networks(networks.isEmpty() ? List.of(Network.HOST) : networks)
                .portDefinitions(fields.objects("portDefinitions", AppReader::portDefinition))
                .requirePorts(fields.flagOrDefault("requirePorts"));
    }

    private void behaviour(AppBuilder app) {
        app.healthChecks(fields.objects("healthChecks", CheckReader::healthCheck))
                .check(fields.object("check", CheckReader::check))
                .readinessChecks(fields.objects("readinessChecks", CheckReader::readinessCheck))
                .backoff(new BackoffStrategy(
                        fields.atLeast(0, "backoffSeconds"),
                        fields.atLeast(1.0, "backoffFactor"),
                        fields.atLeast(0, "maxLaunchDelaySeconds")))
                .killSelection(KillSelection.valueOf(fields.choice("killSelection")))
                .dependencies(fields.texts("dependencies").stream()
                        .map(text -> PathId.parse(text))
                        .toList())
                .labels(fields.textMap("labels"))
                .acceptedResourceRoles(
                        fields.has("acceptedResourceRoles") ? fields.texts("acceptedResourceRoles") : null)
                .role(fields.text("role", "*"))
                .autoscale(AutoscaleJson.read(fields))
                .scheduling(Scheduling.read(fields))
                .residency(fields.object("residency", AppReader::residency));
        UpgradeStrategy upgrade = fields.object("upgradeStrategy", AppReader::upgradeStrategy);
        if (upgrade != null) {
            app.upgradeStrategy(upgrade);
        }
        UnreachableStrategy unreachable = unreachableStrategy(fields);
        if (unreachable != null) {
            app.unreachableStrategy(unreachable);
        }
        Integer grace = fields.integer("taskKillGracePeriodSeconds");
        if (grace != null && grace < 0) {
            fields.wrong("taskKillGracePeriodSeconds", "is less than 0");
        }
        app.taskKillGracePeriodSeconds(grace);
    }

    private void bookkeeping(AppBuilder app) {
        Instant version = fields.time("version");
        if (version != null) {
            app.version(version).versionInfo(VersionInfo.at(version));
        }
        VersionInfo info = fields.object("versionInfo", inner -> {
            Instant scaling = inner.time("lastScalingAt");
            Instant config = inner.time("lastConfigChangeAt");
            return scaling == null || config == null ? VersionInfo.at(Instant.EPOCH) : new VersionInfo(scaling, config);
        });
        if (info != null) {
            app.versionInfo(info);
        }
    }

    static @Nullable EnvValue envValue(JsonNode value, String at, Findings findings) {
        if (value.isObject() && value.path("secret").isTextual()) {
            return new EnvValue.Secret(value.get("secret").textValue());
        }
        String text = JsonFields.text(value, at, findings);
        return text == null ? null : new EnvValue.Text(text);
    }

    static @Nullable String secret(JsonNode value, String at, Findings findings) {
        JsonFields inner = new JsonFields("Secret", value, at, findings);
        String source = inner.required("source");
        inner.done();
        return source;
    }

    static @Nullable UnreachableStrategy unreachableStrategy(JsonFields fields) {
        JsonNode value = fields.get("unreachableStrategy");
        if (value == null) {
            return null;
        }
        if (value.isTextual()) {
            if (value.textValue().equalsIgnoreCase("disabled")) {
                return new UnreachableStrategy.Disabled();
            }
            fields.wrong("unreachableStrategy", "error.expected.jsobject: a text must be \"disabled\"");
            return null;
        }
        return fields.object("unreachableStrategy", inner -> {
            long inactive = inner.atLeast(0, "inactiveAfterSeconds");
            long expunge = inner.atLeast(0, "expungeAfterSeconds");
            return new UnreachableStrategy.After(inactive, expunge);
        });
    }

    private static UpgradeStrategy upgradeStrategy(JsonFields fields) {
        // Marathon 1.5 wants both, but examples of DC/OS and earlier specs have only the first.
        return new UpgradeStrategy(
                part(fields, "minimumHealthCapacity"),
                fields.has("maximumOverCapacity")
                        ? part(fields, "maximumOverCapacity")
                        : UpgradeStrategy.DEFAULT.maximumOverCapacity());
    }

    private static double part(JsonFields fields, String name) {
        Double value = fields.number(name);
        if (value == null) {
            if (!fields.has(name)) {
                fields.missing(name);
            }
            return 1.0;
        }
        return value;
    }

    static ExecutorResources executorResources(JsonFields fields) {
        return new ExecutorResources(
                fields.atLeast(0.1, "cpus"), fields.atLeast(32.0, "mem"), fields.atLeast(10.0, "disk"));
    }

    static ResourceLimits resourceLimits(JsonFields fields) {
        return new ResourceLimits(limit(fields, "cpus"), limit(fields, "mem"));
    }

    private static @Nullable Double limit(JsonFields fields, String name) {
        JsonNode value = fields.get(name);
        if (value == null) {
            return null;
        }
        if (value.isNumber()) {
            return value.doubleValue();
        }
        if (!value.asText().equalsIgnoreCase("unlimited")) {
            ExpectedType.NUMBER.notMet(fields.path() + "/" + name, value, fields.findings());
        }
        return Double.POSITIVE_INFINITY;
    }

    /** Reads an array of two or three texts. Wrong contents are validation errors, not type errors. */
    static @Nullable Constraint constraint(JsonNode node, String at, Findings findings) {
        if (!node.isArray()) {
            ExpectedType.LIST.notMet(at, node, findings);
            return null;
        }
        for (int i = 0; i < node.size(); i++) {
            if (!node.get(i).isTextual()) {
                ExpectedType.TEXT.notMet(at + "(" + i + ")", node.get(i), findings);
                return null;
            }
        }
        if (node.size() < 2 || node.size() > 3) {
            findings.broken(at, "Each constraint must have either 2 or 3 fields");
            return null;
        }
        try {
            String operator = node.get(1).textValue().toUpperCase(Locale.ROOT);
            String value = node.size() == 3 ? node.get(2).textValue() : null;
            return new Constraint(node.get(0).textValue(), Constraint.Operator.valueOf(operator), value);
        } catch (IllegalArgumentException e) {
            findings.broken(
                    at,
                    "Constraint operator must be one of the following UNIQUE, CLUSTER, GROUP_BY, LIKE, MAX_PER, "
                            + "UNLIKE or IS");
            return null;
        }
    }

    static Network network(JsonFields fields) {
        Network.Mode mode = fields.choice("mode", Network.Mode.class, Network.Mode.CONTAINER, Network.Mode::text);
        String name = fields.text("name");
        return new Network(
                mode,
                name == null && mode == Network.Mode.CONTAINER
                        ? Catalogue.field("Network", "name").fallback()
                        : name,
                fields.textMap("labels"));
    }

    private static PortDefinition portDefinition(JsonFields fields) {
        return new PortDefinition(
                port(fields, "port", 0), protocol(fields), fields.text("name"), fields.textMap("labels"));
    }

    static int port(JsonFields fields, String name, int otherwise) {
        int port = fields.integer(name, otherwise);
        if (port < 0 || port > 65535) {
            fields.wrong(name, port < 0 ? "is less than 0" : "is greater than 65535");
        }
        return port;
    }

    static String protocol(JsonFields fields) {
        return fields.choice("protocol");
    }

    static Fetch fetch(JsonFields fields) {
        String uri = fields.required("uri");
        if (fields.has("uri") && (uri.isEmpty() || uri.length() > 1024)) {
            fields.wrong("uri", "must have 1 to 1024 characters, has " + uri.length());
        }
        return new Fetch(
                uri,
                fields.flagOrDefault("extract"),
                fields.flagOrDefault("executable"),
                fields.flagOrDefault("cache"),
                fields.text("destPath"),
                fields.text("sha256"));
    }

    private static Residency residency(JsonFields fields) {
        Long timeout = fields.longInteger("relaunchEscalationTimeoutSeconds");
        String behaviour = fields.choice("taskLostBehavior");
        return new Residency(
                timeout == null ? Residency.DEFAULT.relaunchEscalationTimeoutSeconds() : timeout, behaviour);
    }
}

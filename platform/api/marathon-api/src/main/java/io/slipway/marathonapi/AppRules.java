package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.runtime.text.EscapedText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The rules for a single app, with the messages of Marathon.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/application-basics.html">Marathon apps</a>
 */
final class AppRules {
    private static final Pattern EXECUTOR = Pattern.compile("^(//cmd)|(/?[^/]+(/[^/]+)*)|$");
    private static final String PART = "[a-z0-9]([a-z0-9-]*[a-z0-9])?";
    private static final Pattern NAME = Pattern.compile("(" + PART + "\\.)*" + PART + "|\\.\\.?");

    private final AppDefinition app;
    private final Layout layout;
    private final List<Violation> violations = new ArrayList<>();

    private AppRules(AppDefinition app, Layout layout) {
        this.app = app;
        this.layout = layout;
    }

    static List<Violation> check(AppDefinition app, Layout layout) {
        AppRules rules = new AppRules(app, layout);
        rules.identity();
        rules.program();
        CommandRules.check(app, layout, rules.violations);
        rules.resources();
        rules.strategies();
        rules.labels();
        FetchRules.check(layout.fetch(), app.fetch(), rules.violations);
        rules.secrets();
        FileRules.check(app, layout, rules.violations);
        app.added().check(layout.task(), !app.images().isEmpty(), app.user(), rules.violations);
        rules.violations.addAll(NetworkRules.check(app, layout));
        rules.violations.addAll(VolumeRules.check(app, layout));
        rules.violations.addAll(CheckRules.check(app));
        rules.violations.addAll(Scheduling.check(layout.task(), app));
        rules.violations.addAll(AutoscaleRules.check(app));
        ConstraintRules.check(layout.constraints(), app.constraints(), rules.violations);
        return rules.violations;
    }

    private void add(String path, String message) {
        violations.add(new Violation(path, message));
    }

    private void identity() {
        PathRules.checkApp(app.id(), violations);
        app.id().segments().stream()
                .filter(segment -> !NAME.matcher(segment).matches())
                .findFirst()
                .ifPresent(segment ->
                        violations.replaceAll(violation -> violation.message().contains("regular expression")
                                ? violation.hinted(nameInWords(segment))
                                : violation));
        app.dependencies().forEach(dependency -> PathRules.check("/dependencies", dependency, violations));
        if (app.dependencies().stream().anyMatch(dependency -> app.id().isWithin(dependency))) {
            add("/dependencies", "must not contain the app itself or one of its parent groups");
        }
    }

    /** A readable form of the error of {@link PathRules}, which only shows a regular expression. */
    private static String nameInWords(String segment) {
        String near =
                segment.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.]+", "-").replaceAll("^[.-]+|[.-]+$", "");
        return "'" + EscapedText.line(segment)
                + "' is not a valid name: use lower-case letters, digits and dashes, and no"
                + " dash at the beginning or end"
                + (NAME.matcher(near).matches() ? ", for example '" + near + "'" : "");
    }

    private void program() {
        String cmd = app.cmd();
        boolean hasCmd = cmd != null && !cmd.isEmpty();
        boolean hasArgs = !app.args().isEmpty();
        Container container = app.container();
        boolean hasImage = container != null && container.docker() != null;
        if ((hasCmd && hasArgs) || (!hasCmd && !hasArgs && !hasImage)) {
            add(layout.whole(), "AppDefinition must either contain one of 'cmd' or 'args', and/or a 'container'.");
        }
        if (cmd != null && cmd.length() <= 1) {
            add(layout.task() + "/cmd", "must not be an empty string");
        }
        if (!EXECUTOR.matcher(app.executor()).matches()) {
            add("/executor", "must fully match regular expression '" + EXECUTOR.pattern() + "'");
        }
        app.env().forEach((name, value) -> {
            if (name.isEmpty() || name.indexOf('=') >= 0 || name.indexOf('\0') >= 0) {
                add(layout.task() + "/env", "'" + name + "' is not a valid name for an environment variable");
            }
        });
    }

    private void resources() {
        ResourceRules.check(layout.task(), app.cpus(), app.mem(), app.disk(), violations);
        ResourceRules.instances("/instances", app.instances(), violations);
        ExecutorResources executor = app.executorResources();
        if (executor != null) {
            ResourceRules.check("/executorResources", executor.cpus(), executor.mem(), executor.disk(), violations);
        }
        ResourceRules.limits(layout.task(), app.resourceLimits(), app.cpus(), app.mem(), violations);
        LinuxRules.check(
                layout.container() + "/linuxInfo",
                app.container() == null ? null : app.container().linuxInfo(),
                violations);
        RoleRules.check(app, "/acceptedResourceRoles", violations);
    }

    private void strategies() {
        UpgradeStrategy upgrade = app.upgradeStrategy();
        part("/upgradeStrategy/minimumHealthCapacity", upgrade.minimumHealthCapacity());
        part("/upgradeStrategy/maximumOverCapacity", upgrade.maximumOverCapacity());
        if (app.isSingleInstance()) {
            zero("/upgradeStrategy/minimumHealthCapacity", upgrade.minimumHealthCapacity());
            zero("/upgradeStrategy/maximumOverCapacity", upgrade.maximumOverCapacity());
            if (app.instances() > 1) {
                add(layout.whole(), "Single instance app may only have one instance");
            }
        } else if (app.isResident()) {
            zero("/upgradeStrategy/maximumOverCapacity", upgrade.maximumOverCapacity());
        }
        if (app.isResident() && !(app.unreachableStrategy() instanceof UnreachableStrategy.Disabled)) {
            add(layout.whole(), "unreachableStrategy must be disabled for resident tasks");
        }
        if (!app.isResident() && app.residency() != null) {
            add(layout.whole(), "App must contain persistent volumes and define residency");
        }
        if (app.unreachableStrategy() instanceof UnreachableStrategy.After after
                && after.inactiveAfterSeconds() > after.expungeAfterSeconds()) {
            add(
                    "/unreachableStrategy",
                    "inactiveAfterSeconds (" + after.inactiveAfterSeconds()
                            + ") must be less or equal to expungeAfterSeconds (" + after.expungeAfterSeconds() + ")");
        }
    }

    private void part(String path, double value) {
        if (value > 1) {
            add(path, "is greater than 1");
        } else if (value < 0 || Double.isNaN(value)) {
            add(path, "is less than 0");
        }
    }

    private void zero(String path, double value) {
        if (value != 0) {
            add(path, "got " + value + ", expected 0.0");
        }
    }

    private void labels() {
        String version = app.labels().getOrDefault("DCOS_MIGRATION_API_VERSION", "");
        boolean complete = version.equals("v1")
                && !app.labels().getOrDefault("DCOS_PACKAGE_FRAMEWORK_NAME", "").isEmpty()
                && !app.labels().getOrDefault("DCOS_MIGRATION_API_PATH", "").isEmpty();
        if (!version.isEmpty() && !complete) {
            add(
                    layout.whole(),
                    "DCOS_PACKAGE_FRAMEWORK_NAME and DCOS_MIGRATION_API_PATH must be defined when using "
                            + "DCOS_MIGRATION_API_VERSION");
        }
        String timeout = app.labels().get(AppDefinition.DEPLOYMENT_TIMEOUT_LABEL);
        if (timeout != null
                && !Labels.named(AppDefinition.DEPLOYMENT_TIMEOUT_LABEL).accepts(timeout)) {
            add(
                    "/labels/" + AppDefinition.DEPLOYMENT_TIMEOUT_LABEL,
                    "'" + timeout + "' is not a number of seconds: expected a whole number above 0");
        }
        String jdk = app.labels().get(AppDefinition.JDK_LABEL);
        if (jdk != null) {
            try {
                JdkRange.parse(jdk);
            } catch (IllegalArgumentException e) {
                add("/labels/" + AppDefinition.JDK_LABEL, Objects.requireNonNull(e.getMessage()));
            }
        }
    }

    private void secrets() {
        HashSet<String> declared = new HashSet<>(app.secrets().keySet());
        app.env().forEach((name, value) -> {
            if (value instanceof EnvValue.Secret secret && !declared.contains(secret.name())) {
                add(layout.task() + "/env/" + name, "references an undefined secret '" + secret.name() + "'");
            }
        });
        app.secrets().forEach((name, source) -> {
            if (name.isEmpty() || source.isEmpty()) {
                add(layout.task() + "/secrets/" + name, "must have a name and a source");
            }
        });
    }
}

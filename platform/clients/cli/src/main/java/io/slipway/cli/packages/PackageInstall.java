package io.slipway.cli.packages;

import io.slipway.cli.app.StrictOption;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.About;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.Packages;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.InstalledApps;
import io.slipway.deploy.watch.OwnPaths;
import io.slipway.deploy.watch.PackageErrors;
import io.slipway.deploy.watch.PackageRemoval;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Installs a package. */
@Command(
        name = "install",
        description = "Installs a package.",
        footer = {
            "%nExamples:",
            "  slipway package install kafka --wait",
            "  slipway package install kafka --set node.count=3 --app-id /shop/kafka",
            "  slipway package install cassandra --options cassandra.json"
        })
final class PackageInstall extends ApiCommand {
    @Parameters(paramLabel = "PACKAGE", description = "Name of the package.")
    private String name = "";

    @Option(names = "--package-version", paramLabel = "VERSION", description = "Version. Default: the newest.")
    private String version = "";

    @Option(
            names = {"--app-id", "--service"},
            paramLabel = "ID",
            description = "App id for the package. Default: the package's own, below your path if you have one.")
    private String appId = "";

    @Mixin
    private final OptionsMixin given = new OptionsMixin();

    @Option(names = "--render", description = "Show what would run, without installing it.")
    private boolean render;

    @Option(names = "--dry-run", description = "Run the checks of the installation, without a change.")
    private boolean dryRun;

    @Option(names = "--cli", description = "As in DC/OS: install no service. Its commands are built in already.")
    private boolean cli;

    @Option(names = "--yes", description = "As in DC/OS; has no effect, because nothing is asked.")
    @SuppressWarnings("UnusedVariable")
    private boolean yes;

    @Mixin
    private final StrictOption strict = new StrictOption();

    @Mixin
    private final WaitOptions waitOptions = new WaitOptions();

    PackageInstall(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (cli) {
            nameCommands();
            return;
        }
        Json options = inOwnPath(given.read(context()));
        Packages.Installation order = new Packages.Installation(name, version, options, appId);
        if (render) {
            terminal()
                    .json(PackageErrors.explained(
                            client(), name, () -> client().packages().render(order)));
            return;
        }
        strict.refuse(() -> PackageErrors.explained(client(), name, () -> allWarnings(order)));
        if (dryRun) {
            tryOut(order);
            return;
        }
        PackageRemoval packageRemoval = new PackageRemoval(context(), client(), waitOptions.limit());
        Json installed = PackageErrors.explained(client(), name, () -> packageRemoval.install(order));
        String id = installed.get("appId").text("");
        Optional<InstalledApps> started =
                id.isEmpty() ? Optional.empty() : Optional.of(InstalledApps.read(client(), id));
        List<String> apps = started.map(InstalledApps::apps).orElse(List.of());
        warn(warnings(
                apps.stream().flatMap(app -> client().apps().find(app).stream()).toList()));
        checkJava(id, apps);
        if (waitOptions.waits()) {
            started.ifPresent(one -> one.await(context(), client(), waitOptions.limit()));
        }
        if (json()) {
            terminal().json(installed);
            return;
        }
        String what = "Package " + name + " " + installed.get("packageVersion").text("");
        terminal()
                .line(
                        id.isEmpty()
                                ? what + " has no app: it only contains command-line tools."
                                : what + " is installed as " + id
                                        + (waitOptions.waits()
                                                ? " and ready."
                                                : "; follow it with 'slipway app status "
                                                        + apps.stream()
                                                                .findFirst()
                                                                .orElse(id) + "'."));
        apps.stream()
                .flatMap(app -> client().apps().find(app).stream())
                .map(app -> app.servicePath()
                        .map(path -> "URL: " + url().split(",")[0] + path)
                        .orElse("Hosts and ports: slipway app tasks " + app.id()))
                .forEach(terminal()::line);
        installed.get("postInstallNotes").text().ifPresent(terminal()::line);
    }

    private void tryOut(Packages.Installation order) {
        Json plan = PackageErrors.explained(
                client(), name, () -> client().packages().planInstall(order));
        warn(warnings(plannedApps(plan)));
        if (json()) {
            terminal().json(plan);
        } else {
            terminal().line("Would install " + name + " as " + plan.get("appId").text("") + ".");
        }
    }

    /** Names the service below the path of a developer, who may not use the package's default name. */
    private Json inOwnPath(Json options) {
        Json service = options.get("service").isMissing() ? Json.object() : options.get("service");
        List<String> paths =
                appId.isEmpty() && service.isObject() && service.get("name").isMissing()
                        ? OwnPaths.of(client())
                        : List.of();
        if (paths.isEmpty()) {
            return options;
        }
        String usual = PackageErrors.explained(client(), name, () -> serviceOption("name"))
                .get("default")
                .text("")
                .replaceFirst("^/", "");
        if (usual.isEmpty() || paths.stream().anyMatch(path -> ("/" + usual + "/").startsWith(path + "/"))) {
            return options;
        }
        String own = paths.get(0).substring(1) + "/" + usual;
        if (paths.size() > 1 && !render) {
            throw new CommandException("you are a developer of " + String.join(" and ", paths)
                    + "; choose a name, such as --set service.name=" + own + ".");
        }
        return options.with("service", service.with("name", own));
    }

    private void nameCommands() {
        var _ = PackageErrors.explained(
                client(), name, () -> client().packages().versions(name));
        String help = "slipway "
                + switch (name) {
                    case "spark" -> "spark";
                    case "jenkins", "jenkins-agents" -> "ci";
                    default -> "service";
                }
                + " --help";
        if (json()) {
            terminal().json(Json.object().with("packageName", name).with("commands", help));
        } else {
            terminal().line("Nothing to install: the commands for " + name + " are built in. See '" + help + "'.");
        }
    }

    private static List<App> plannedApps(Json plan) {
        Json rendered = plan.get("marathonJson");
        return (rendered.get("apps").isArray() ? rendered.get("apps").items() : List.of(rendered))
                .stream().map(App::new).toList();
    }

    private List<String> allWarnings(Packages.Installation order) {
        List<String> all = new ArrayList<>();
        List<String> ofCluster = warningsOf(
                client -> all.addAll(warnings(plannedApps(client.packages().planInstall(order)))));
        all.addAll(ofCluster);
        return all;
    }

    private void warn(List<String> warnings) {
        warnings.forEach(context()::warn);
    }

    /** Those that the cluster does not give. */
    private List<String> warnings(List<App> apps) {
        List<String> all = new ArrayList<>();
        List<App> without = apps.stream()
                .filter(app -> app.json().at("env", "SLIPWAY_TOKEN").isMissing()
                        && app.json().at("env", "SLIPWAY_ACCOUNT_TOKEN").isMissing())
                .toList();
        if (without.stream().anyMatch(app -> app.labels().containsKey("SLIPWAY_SERVICE_PLANS")) && givesNoTokens()) {
            String warning = name + " cannot start on this cluster. Its nodes find each other through the API, and with"
                    + " logins tasks only get a token for that with TLS. Set tls-folder on all nodes, or use a cluster"
                    + " without logins. If the package has the option service.account-token, that is enough.";
            all.add(warning);
        } else if (!apps.isEmpty() && without.size() == apps.size() && lacksAccountToken()) {
            String warning = name + " gets no token for the API, because this cluster has logins but no TLS. Whatever"
                    + " needs the API fails until you set service.account-token; see 'slipway help users'.";
            all.add(warning);
        }
        return all;
    }

    private boolean givesNoTokens() {
        About.Features cluster = client().about().features();
        return cluster.auth() && !cluster.tls() && !cluster.taskTokens().orElse(false);
    }

    /** A question that is only asked for a warning must not fail the command. */
    private boolean lacksAccountToken() {
        try {
            return givesNoTokens() && !serviceOption("account-token").isMissing();
        } catch (ClientException e) {
            return false;
        }
    }

    private Json serviceOption(String option) {
        return client().packages().describe(name, version).at("config", "properties", "service", "properties", option);
    }

    /** The package stays installed, because an agent with that Java may join later. */
    private void checkJava(String id, List<String> apps) {
        List<Json> definitions = apps.stream()
                .flatMap(app -> client().apps().find(app).stream())
                .map(App::json)
                .toList();
        new JavaCheck(client()).problem(name, definitions).ifPresent(problem -> {
            if (waitOptions.waits()) {
                throw new CommandException(problem + "\nThe package is installed as " + id + ", and starts then.");
            }
            terminal().note("slipway: warning: " + problem);
        });
    }
}

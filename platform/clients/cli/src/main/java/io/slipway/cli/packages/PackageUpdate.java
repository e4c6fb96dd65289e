package io.slipway.cli.packages;

import io.slipway.cli.app.StrictOption;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.InstalledPackage;
import io.slipway.client.Packages;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.InstalledApps;
import io.slipway.deploy.watch.PackageErrors;
import io.slipway.runtime.text.EscapedText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes an installed package. */
@Command(
        name = "update",
        description = {
            "Changes the options or the version of an installed package.",
            "Options that are not given keep their values, and apps stay stopped or scaled.",
            "It asks before options delete stored data, as a shorter retention does.",
            "Without options and a version, it takes the newest definition from the repositories."
        },
        footer = {
            "%nExamples:",
            "  slipway package update kafka --wait",
            "  slipway package update kafka --set kafka.retention-hours=24 --wait",
            "  slipway package update jenkins --options jenkins.json",
            "  slipway package update cassandra --app-id /shop/cassandra --set node.heap=320"
        })
final class PackageUpdate extends ApiCommand {
    private static final String RELEASE = "releaseVersion";

    @Parameters(paramLabel = "PACKAGE", description = "Name of the package.")
    private String name = "";

    @Option(
            names = {"--app-id", "--service"},
            paramLabel = "ID",
            description = "App id of the package, if it is installed more than once.")
    private String appId = "";

    @Option(
            names = "--package-version",
            paramLabel = "VERSION",
            description = "Target version. Default: the installed one with options, else the newest.")
    private String version = "";

    @Mixin
    private final OptionsMixin given = new OptionsMixin();

    @Option(names = "--replace", description = "Discard the options that were set before.")
    private boolean replace;

    @Option(names = "--reset-instances", description = "Undo a stop or a scaling: run the number that the options say.")
    private boolean resetInstances;

    @Option(names = "--dry-run", description = "Check the update and show what it changes, without a change.")
    private boolean dryRun;

    @Mixin
    private final StrictOption strict = new StrictOption();

    @Mixin
    private final WaitOptions waitOptions = new WaitOptions();

    @Mixin
    private final Consent consent = new Consent();

    PackageUpdate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        InstalledPackage installed = installed();
        String id = installed.appId();
        Optional<App> before = client().apps().find(id).filter(any -> name.equals("edge"));
        Json answer = PackageErrors.explained(client(), name, () -> update(installed));
        List<String> changes = Stream.of("changedOptions", "changes")
                .flatMap(field -> answer.get(field).texts().stream())
                .map(line -> "  " + EscapedText.line(line))
                .toList();
        if (dryRun) {
            if (json()) {
                terminal().json(answer);
            } else {
                terminal().line(changes.isEmpty() ? "Nothing would change in " + id + "." : "Would update " + id + ":");
                changes.forEach(terminal()::line);
                guard().lines("This would delete:", answer.get("deletes").texts());
            }
            return;
        }
        Optional<InstalledApps> started =
                waitOptions.waits() ? Optional.of(InstalledApps.read(client(), id)) : Optional.empty();
        if (!json()) {
            changes.forEach(terminal()::note);
        }
        before.ifPresent(this::warnOfGap);

        started.ifPresent(apps -> apps.await(context(), client(), waitOptions.limit()));
        if (json()) {
            terminal().json(answer);
            return;
        }
        terminal()
                .line("Package " + name + " " + answer.at("package", "version").text("") + " (" + id + ") is "
                        + (waitOptions.waits()
                                ? "updated."
                                : "being updated; follow it with 'slipway app status " + id + "'."));
    }

    /** Instances of different users cannot share their ports. */
    private void warnOfGap(App before) {
        client().apps()
                .find(before.id())
                .filter(now -> now.labels().containsKey("SLIPWAY_HANDS_OVER")
                        && !now.json().get("user").equals(before.json().get("user")))
                .ifPresent(now -> context()
                        .warn(now.id() + " gets another user, so each of its hosts refuses connections for a moment"
                                + " between the old instance and the new one."));
    }

    private Json update(InstalledPackage installed) {
        String target = given.none() && version.isEmpty() && !replace ? newest(installed) : version;
        Packages.Update update = new Packages.Update(installed.appId(), target, given.read(context()), replace);
        strict.refuse(() -> warningsOf(client -> client.packages().planUpdate(update, resetInstances)));
        if (dryRun) {
            return client().packages().planUpdate(update, resetInstances);
        }
        try {
            return client().packages().update(update, resetInstances);
        } catch (ClientException e) {
            if (!e.type().equals("DeletesData")) {
                throw e;
            }
            guard().lines("This deletes:", e.body().at("data", "deletes").texts());
            consent.require(
                    context(), () -> "Update " + installed.appId() + " and delete that?", "nothing was changed");
            return client().packages().updateDeletingData(update, resetInstances);
        }
    }

    /** The default version in the repositories, unless it is an earlier one. */
    private String newest(InstalledPackage installed) {
        Json offered = client().packages().describe(name, "");
        String newest = offered.get("version").text("");
        long release = client().packages()
                .describeInstalled(installed.appId())
                .get(RELEASE)
                .number(0);
        if (!newest.equals(installed.version()) && offered.get(RELEASE).number(0) < release) {
            throw new CommandException(
                    "the repositories have " + name + " " + newest + ", which is older than the" + " installed "
                            + installed.version() + ". To go back to it, add --package-version " + newest + ".");
        }
        return newest;
    }

    private InstalledPackage installed() {
        String appPath = appId.isEmpty() || appId.startsWith("/") ? appId : "/" + appId;
        List<InstalledPackage> found = client().packages().list().stream()
                .filter(one -> one.name().equals(name))
                .filter(one -> appPath.isEmpty() || one.appId().equals(appPath))
                .toList();
        List<String> ids = found.stream().map(InstalledPackage::appId).toList();
        if (ids.isEmpty()) {
            throw new CommandException("package '" + name + "' is not installed"
                    + (appPath.isEmpty() ? "" : " as " + appPath) + "." + PackageErrors.installed(client()));
        }
        if (ids.size() > 1) {
            throw new CommandException(
                    "package '" + name + "' is installed as " + String.join(", ", ids) + ": select one with --app-id.");
        }
        return found.get(0);
    }
}

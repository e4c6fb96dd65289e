package io.slipway.cli.packages;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.InstalledPackage;
import io.slipway.client.Packages;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Apps;
import io.slipway.deploy.watch.InstalledApps;
import io.slipway.deploy.watch.PackageErrors;
import io.slipway.deploy.watch.PackageRemoval;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Uninstalls a package. */
@Command(
        name = "uninstall",
        aliases = "remove",
        description = {"Uninstalls a package.", "Its persistent data is kept unless --wipe is given."},
        footer = {
            "%nExamples:",
            "  slipway package uninstall kafka",
            "  slipway package uninstall kafka --app-id /shop/kafka --wipe"
        })
final class PackageUninstall extends ApiCommand {
    @Parameters(paramLabel = "PACKAGE", description = "Name of the package.")
    private String name = "";

    @Option(
            names = {"--app-id", "--service"},
            paramLabel = "ID",
            description = "App id of the package, if it is installed more than once.")
    private String appId = "";

    @Option(names = "--all", description = "Uninstall all of them, if it is installed more than once.")
    private boolean all;

    @Option(names = "--wipe", description = "Delete its persistent data, too. This cannot be undone.")
    private boolean wipe;

    @Mixin
    private final WaitOptions waitOptions = new WaitOptions();

    @Mixin
    private final Consent consent = new Consent();

    PackageUninstall(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        // Its other services have to stay until it has deleted its data there.
        boolean waits = listConsequences() || waitOptions.waits();
        if (wipe) {
            String what = !appId.isEmpty() ? appId : all ? "every " + name : name;
            consent.require(context(), () -> "Delete " + what + " with its data?", "nothing was deleted");
        }
        Packages.Removal removal = new Packages.Removal(name, appId, all, wipe);
        Json answer = PackageErrors.explained(
                client(), name, () -> client().packages().uninstall(removal));
        List<Json> results = answer.get("results").items();
        if (waits) {
            PackageRemoval packageRemoval = new PackageRemoval(context(), client(), waitOptions.limit());
            results.forEach(result -> packageRemoval.await(result.get("appId").text("")));
        }
        if (json()) {
            terminal().json(answer);
            return;
        }
        for (Json result : results) {
            terminal()
                    .line("Package " + name + (waits ? " is removed (" : " is being removed (")
                            + result.get("appId").text("") + ")"
                            + (wipe ? " with its data." : "; persistent data is kept."));
            result.get("postUninstallNotes").text().ifPresent(terminal()::line);
        }
    }

    /** Returns whether data in other services is deleted. */
    private boolean listConsequences() {
        boolean elsewhere = false;
        for (InstalledPackage one : client().packages().list()) {
            if (one.name().equals(name) && (appId.isEmpty() || one.appId().equals(Apps.absolute(appId)))) {
                elsewhere |= guard().uninstalling(one.appId(), wipe);
                if (wipe) {
                    guard().wiping(one.appId(), InstalledApps.of(client(), one.appId()));
                }
            }
        }
        return elsewhere;
    }
}

package io.slipway.cli.packages;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.InstalledPackage;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the installed packages. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the installed packages, and which of them have an update.",
        footer = {"%nExamples:", "  slipway package list"})
final class PackageList extends ApiCommand {
    PackageList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<InstalledPackage> installed = client().packages().listWithUpdates();
        if (json()) {
            terminal()
                    .json(Json.array(
                            installed.stream().map(InstalledPackage::json).toList()));
            return;
        }
        if (installed.isEmpty()) {
            terminal().line("No packages are installed. 'slipway package search' lists available packages.");
            return;
        }
        Table table = new Table("PACKAGE", "VERSION", "APP", "DESCRIPTION");
        installed.forEach(one -> table.row(
                one.name(),
                one.version(),
                one.appId(),
                (one.update().isEmpty() ? "" : "[update available] ")
                        + one.description().lines().findFirst().orElse("")));
        table.print(terminal());
        installed.stream().filter(one -> !one.update().isEmpty()).forEach(this::noteUpdate);
    }

    private void noteUpdate(InstalledPackage one) {
        terminal()
                .note(one.appId() + " can be updated to "
                        + (one.update().equals(one.version()) ? "a changed definition of " : "") + one.update()
                        + ": slipway package update " + one.name() + " --app-id " + one.appId());
    }
}

package io.slipway.cli.bundle;

import io.slipway.artifacts.bundle.BundleReader;
import io.slipway.artifacts.bundle.Manifest;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Bundles;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what is in a bundle, or which bundles a cluster has. */
@Command(
        name = "list",
        aliases = "ls",
        description =
                "Shows the packages in a bundle. Without a file: the bundles of the cluster, and whether each master"
                        + " has a complete copy.",
        footer = {
            "%nExamples:",
            "  slipway bundle list data.bundle",
            "  slipway bundle list data.bundle --files    show every file with its source",
            "  slipway bundle list                        show the imported bundles"
        })
final class BundleList extends ApiCommand {
    @Parameters(paramLabel = "FILE", arity = "0..1", description = "File written by 'slipway bundle create'.")
    private @Nullable Path file;

    @Option(names = "--files", description = "Show the files in the bundle instead of its packages.")
    private boolean files;

    BundleList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (file == null) {
            if (files) {
                throw CommandException.usage("--files needs the FILE of a bundle.");
            }
            imported();
            return;
        }
        try (BundleReader bundle = BundleReader.open(file)) {
            print(bundle);
        } catch (ArtifactException e) {
            throw new CommandException(e.getMessage() + ".");
        }
    }

    private void print(BundleReader bundle) {
        Manifest manifest = bundle.manifest();
        if (json()) {
            terminal().json(Json.parse(bundle.manifestBytes()).with("id", bundle.id()));
            return;
        }
        if (files) {
            Table table = new Table("SIZE", "SHA-256", "SOURCE");
            manifest.files().forEach(item -> table.row(Sizes.of(item.size()), item.sha256(), item.source()));
            table.print(terminal());
            return;
        }
        Table table = new Table("PACKAGE", "VERSION");
        manifest.packages().forEach(one -> table.row(one.name(), one.version()));
        table.print(terminal());
        terminal().line(Format.count(manifest.files().size(), "file") + ", " + Sizes.of(manifest.bytes()) + ".");
    }

    private void imported() {
        List<Bundles.Bundle> bundles = client().bundles().list();
        if (json()) {
            terminal().json(Json.records(bundles));
            return;
        }
        if (bundles.isEmpty()) {
            terminal().line("There are no bundles. Import one with 'slipway bundle import FILE'.");
            return;
        }
        Table table = new Table("BUNDLE", "PACKAGES", "FILES", "SIZE", "MASTERS");
        for (Bundles.Bundle bundle : bundles) {
            table.row(
                    bundle.name(),
                    String.join(
                            ", ",
                            bundle.packages().stream()
                                    .map(one -> one.name() + " " + one.version())
                                    .toList()),
                    Format.number(bundle.files().orElse(0)),
                    Sizes.of(bundle.bytes().orElse(0L)),
                    String.join(
                            ", ",
                            bundle.masters().entrySet().stream()
                                    .map(master -> master.getKey() + " " + master.getValue())
                                    .toList()));
        }
        table.print(terminal());
    }
}

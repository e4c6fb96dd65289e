package io.slipway.cli.packages;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks package sources. */
@Command(
        name = "validate",
        description = {
            "Checks Compose templates, and package sources: their files, options, addresses and lock files, and the"
                    + " apps that they install.",
            "The template is rendered with the default options, and again with each other value of options that have"
                    + " a choice. No cluster is needed."
        },
        footer = {
            "%nExit codes: 0 valid (possibly with warnings), 1 at least one error, 2 usage error.",
            "%nExamples:",
            "  slipway package validate packages",
            "  slipway package validate packages/K/kafka/0 --assets",
            "  slipway package validate packages/K/kafka/0 --set node.count=3"
        })
final class PackageValidate extends ApiCommand {
    @Parameters(paramLabel = "FOLDER", description = "Folder of a package, or a folder with several packages.")
    private Path folder = Path.of(".");

    @Option(names = "--assets", description = "Also download the files of the packages, and check them.")
    private boolean assets;

    @Mixin
    private final OptionsMixin given = new OptionsMixin();

    PackageValidate(Context context) {
        super(context);
    }

    @Override
    protected void run() {

        SourceValidation found = SourceValidation.of(folder, given.read(context()), assets, context());
        print(found);
        if (found.errors() > 0) {
            throw new CommandException(
                    Format.count(found.errors(), "error") + " in " + Format.count(found.packages(), "package") + ".");
        }
    }

    private void print(SourceValidation found) {
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("valid", found.errors() == 0)
                            .with("packages", found.packages())
                            .with("findings", found.json()));
            return;
        }
        found.lines().forEach(terminal()::line);
        if (found.errors() == 0) {
            terminal()
                    .line(Format.count(found.packages(), "package") + " checked: valid"
                            + (found.warnings() == 0 ? "." : ", " + Format.count(found.warnings(), "warning") + "."));
        }
    }
}

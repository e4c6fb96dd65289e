package io.slipway.cli.deploy;

import io.slipway.cli.app.FileArgument;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.deploy.ReleasePreview;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows what a definition would change. */
@Command(
        name = "diff",
        description = {
            "Shows what a definition of an app, a pod or a group would change, and the steps of its deployment.",
            "Nothing is changed. For files with variables, use 'slipway deploy --dry-run'."
        },
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} diff cart.json",
            "  slipway ${PARENT-COMMAND-NAME} diff shop.json --json"
        })
public final class AppDiff extends ApiCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "Definition as JSON or YAML. Use - for standard input.")
    private @Nullable String file;

    @Mixin
    private FileArgument source = new FileArgument();

    AppDiff(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        ReleasePreview _ = deployer().compare(source.read(context(), file));
    }
}

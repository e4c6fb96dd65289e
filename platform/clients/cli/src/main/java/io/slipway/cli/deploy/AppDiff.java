package io.slipway.cli.deploy;

import io.slipway.cli.app.Definition;
import io.slipway.cli.app.FileArgument;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import java.util.Map;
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
        Definition definition = source.read(context(), file);
        Specification desired = Specification.of(definition.json());
        ReleaseOptions options = new ReleaseOptions();
        ReleaseRunner.Request request = options.request(desired, BuildInfo.of(Map.of()), false, json());
        try {
            new ReleaseRunner(context(), client(), url(), request, options.outageRetry(context(), false)).dryRun();
        } catch (ClientException e) {
            throw e.details().isEmpty() ? e : new CommandException(definition.refusal(e, desired::written));
        }
    }
}

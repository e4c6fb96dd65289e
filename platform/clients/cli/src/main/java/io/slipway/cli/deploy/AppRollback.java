package io.slipway.cli.deploy;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.definitions.translation.Kind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deploys an earlier version of an app. */
@Command(
        name = "rollback",
        description = {
            "Deploys an earlier version of the ${PARENT-COMMAND-NAME} again and waits until it is live.",
            "The number of instances does not change. Without --to, this is the version before the current"
                    + " one; running the command twice goes back two versions."
        },
        footer = {
            "%nExit codes: as for 'slipway deploy'.",
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} rollback /shop/cart",
            "  slipway ${PARENT-COMMAND-NAME} rollback /shop/cart --dry-run",
            "  slipway ${PARENT-COMMAND-NAME} rollback /shop/cart --to 2026-01-31T12:00:00.000Z"
        })
public final class AppRollback extends ApiCommand {

    @Parameters(paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description = "Version, as 'slipway ${PARENT-COMMAND-NAME} history' shows it. The beginning is enough.")
    private String to = "";

    @Option(names = "--without-data", description = "Also go back to a version that lacks a volume. The data stays.")
    private boolean withoutData;

    @Mixin
    private ReleaseOptions options = new ReleaseOptions();

    AppRollback(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        options.run(deployer()
                .rollback(
                        noun().equals("pod") ? Kind.POD : Kind.APP,
                        id,
                        to,
                        options.chosen().withoutData(withoutData)));
    }
}

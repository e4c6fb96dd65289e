package io.slipway.cli.deploy;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.definitions.translation.Kind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Releases an earlier version of a group. */
@Command(
        name = "rollback",
        description = {
            "Gives all apps and pods of a group their earlier versions in one release, and waits until it is live.",
            "It runs no jobs, removes nothing, and keeps data and numbers of instances.",
            "Without --to, running it twice goes back two versions."
        },
        footer = {
            "%nExit codes: as for 'slipway deploy'.",
            "%nExamples:",
            "  slipway group rollback /shop --dry-run",
            "  slipway group rollback /shop --to 2026-01-31T12:00:00.000Z"
        })
public final class GroupRollback extends ApiCommand {
    @Parameters(paramLabel = "GROUP", description = "Id of the group.")
    private String id = "";

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description = "Version, as 'slipway group history' shows it. The beginning is enough.")
    private String to = "";

    @Option(names = "--without-data", description = "Also go back to a version that lacks a volume. The data stays.")
    private boolean withoutData;

    @Mixin
    private ReleaseOptions options = new ReleaseOptions();

    GroupRollback(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        options.run(deployer().rollback(Kind.GROUP, id, to, options.chosen().withoutData(withoutData)));
    }
}

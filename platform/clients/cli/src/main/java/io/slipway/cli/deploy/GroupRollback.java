package io.slipway.cli.deploy;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Groups;
import java.util.Collections;
import java.util.Map;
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

    @Mixin
    private ReleaseOptions options = new ReleaseOptions();

    GroupRollback(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String group = GroupHistory.path(id);
        OutageRetry outageRetry = options.outageRetry(context(), isClusterConfigured());
        Groups.Rollback plan = outageRetry.retry(() -> plan(group));
        terminal().note("The rollback of " + group + " goes to version " + plan.version() + ".");
        plan.kept().forEach(line -> terminal().note("slipway: warning: " + line + "."));
        Specification desired = new Specification(
                group, plan.apps(), Collections.nCopies(plan.apps().size(), ""));
        ReleaseRunner release = new ReleaseRunner(
                context(),
                client(),
                url(),
                options.request(desired, BuildInfo.of(Map.of()), false, json()),
                outageRetry);
        if (options.dryRun()) {
            release.dryRun();
        } else {
            release.run();
        }
    }

    private Groups.Rollback plan(String group) {
        try {
            return client().groups().planRollback(group, to);
        } catch (ClientException e) {
            throw switch (e.status()) {
                case 409 -> new CommandException(String.valueOf(e.getMessage()));
                case 422 -> CommandException.usage(String.valueOf(e.getMessage()));
                default -> e;
            };
        }
    }
}

package io.slipway.cli.group;

import io.slipway.cli.app.OutputOptions;
import io.slipway.cli.app.OutputView;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Logs;
import io.slipway.deploy.watch.Apps;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows and searches the output of a group. */
@Command(
        name = "log",
        aliases = "logs",
        description = {
            "Shows the latest output of all apps, pods and jobs below a path, merged by time.",
            "It includes ended tasks. --lines counts the lines of all tasks together."
        },
        footer = {
            "%nExamples:",
            "  slipway group log /shop -f",
            "  slipway group log /shop --since 2h --grep 'order 4711'"
        })
final class GroupLog extends ApiCommand {
    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the group.")
    private String id = "";

    @Mixin
    private OutputOptions options = new OutputOptions();

    GroupLog(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        new OutputView(context(), client(), options, 50)
                .search(Logs.Search.ofGroup(Apps.absolute(id)), json(), () -> Group.get(client(), id));
    }
}

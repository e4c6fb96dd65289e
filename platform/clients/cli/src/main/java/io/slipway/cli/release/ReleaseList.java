package io.slipway.cli.release;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Release;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.ReleaseProgress;
import io.slipway.runtime.text.Format;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the releases. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists running and recent releases, newest first.",
        footer = {"%nExamples:", "  slipway release list"})
final class ReleaseList extends ApiCommand {
    ReleaseList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Release> releases = client().releases().list();
        if (json()) {
            terminal().json(Json.array(releases.stream().map(Release::json).toList()));
            return;
        }
        if (releases.isEmpty()) {
            terminal().line("There are no releases.");
            return;
        }
        Table table = new Table("RELEASE", "STATE", "AGE", "APPS", "PROBLEM");
        for (Release release : releases) {
            table.row(
                    release.id(),
                    Releases.state(release),
                    Format.since(release.startedAt(), now()),
                    String.join(",", release.apps()),
                    ReleaseProgress.problem(release));
        }
        table.print(terminal());
    }
}

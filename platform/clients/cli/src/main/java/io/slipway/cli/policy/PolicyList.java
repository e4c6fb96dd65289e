package io.slipway.cli.policy;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;

/** Lists the paths with a policy. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Shows whether policies are enforced, and the rules of all paths.",
        footer = {"%nExamples:", "  slipway policy list"})
final class PolicyList extends ApiCommand {
    PolicyList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Json all = client().policies().list();
        if (json()) {
            terminal().json(all);
            return;
        }
        terminal().line(PolicyOutput.mode(all.get("enforce").flag(false)));
        terminal()
                .line("Definitions of other teams are "
                        + (all.get("hideDefinitions").flag(false) ? "hidden." : "visible."));
        PolicyOutput.rules(all.get("policies"), terminal());
    }
}

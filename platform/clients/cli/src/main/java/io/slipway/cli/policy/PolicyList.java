package io.slipway.cli.policy;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Policies;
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
        Policies.Listing all = client().policies().list();
        if (json()) {
            terminal().json(all.json());
            return;
        }
        terminal().line(PolicyOutput.mode(all.enforce()));
        terminal().line("Definitions of other teams are " + (all.hideDefinitions() ? "hidden." : "visible."));
        PolicyOutput.rules(all.policies(), terminal());
    }
}

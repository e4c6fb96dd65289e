package io.slipway.cli.policy;

import io.slipway.cli.connection.Context;
import io.slipway.client.Policies;
import io.slipway.client.PolicyReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Removes the rules of a path. */
@Command(
        name = "reset",
        description = "Removes the rules and the storage budget of a path. Those of paths above and below it stay.",
        footer = {"%nExamples:", "  slipway policy reset /shop/vpn"})
final class PolicyReset extends PolicyChangeCommand {
    @Parameters(paramLabel = "PATH", description = PolicyCommand.PATH)
    private String path = "";

    PolicyReset(Context context) {
        super(context);
    }

    @Override
    PolicyReport change(Policies policies, Policies.Existing existing) {
        return policies.reset(path, existing);
    }

    @Override
    String done() {
        return path + " has no rules of its own now.";
    }
}

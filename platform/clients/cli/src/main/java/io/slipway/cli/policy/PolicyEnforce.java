package io.slipway.cli.policy;

import io.slipway.cli.connection.Context;
import io.slipway.client.Policies;
import io.slipway.client.PolicyReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Switches between enforcing and reporting. */
@Command(
        name = "enforce",
        description = {
            "Enforces policies on a cluster that was upgraded, or that got its logins later. No task is stopped.",
            "If workloads would be refused, it lists them and changes nothing."
        },
        footer = {
            "%nExamples:",
            "  slipway policy enforce",
            "  slipway policy enforce --allow-existing",
            "  slipway policy enforce --off"
        })
final class PolicyEnforce extends PolicyChangeCommand {
    @Option(names = "--off", description = "Only report again. New tasks are not isolated then.")
    private boolean off;

    PolicyEnforce(Context context) {
        super(context);
    }

    @Override
    PolicyReport change(Policies policies, Policies.Existing existing) {
        return policies.enforce(!off, existing);
    }

    @Override
    String done() {
        return off ? "New tasks are not isolated, so developers control the agents." : PolicyOutput.mode(true);
    }
}

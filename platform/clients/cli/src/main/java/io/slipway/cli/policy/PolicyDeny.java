package io.slipway.cli.policy;

import io.slipway.cli.connection.Context;
import io.slipway.client.Policies;
import io.slipway.client.PolicyReport;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Denies powers for a path. */
@Command(
        name = "deny",
        description = {
            "Denies powers for the confined workloads at and below a path. Rules of paths below it still count first.",
            "If workloads use the power, it lists them and changes nothing."
        },
        footer = {
            "%nExamples:",
            "  slipway policy deny /shop/vpn capability=NET_ADMIN",
            "  slipway policy deny / registry --except registry=registry.example.com",
            "  slipway policy deny /lab no-priority protected"
        })
final class PolicyDeny extends PolicyChangeCommand {
    @Parameters(index = "0", paramLabel = "PATH", description = PolicyCommand.PATH)
    private String path = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "POWER", description = PolicyCommand.POWERS)
    private List<String> powers = new ArrayList<>();

    @Option(names = "--except", paramLabel = "POWER", description = "Allow this in the same step. Can be repeated.")
    private List<String> except = new ArrayList<>();

    PolicyDeny(Context context) {
        super(context);
    }

    @Override
    PolicyReport change(Policies policies, Policies.Existing existing) {
        return policies.deny(path, powers, except, existing);
    }

    @Override
    String done() {
        return "Denied for " + path + ": " + String.join(" ", powers)
                + (except.isEmpty() ? "" : ", except " + String.join(" ", except)) + "\n'slipway policy show " + path
                + "' shows whether it is confined, and the rules below it.";
    }
}

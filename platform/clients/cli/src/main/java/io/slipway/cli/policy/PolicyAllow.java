package io.slipway.cli.policy;

import io.slipway.cli.connection.Context;
import io.slipway.client.Policies;
import io.slipway.client.PolicyReport;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Allows powers for a path. */
@Command(
        name = "allow",
        description = "Allows powers for a path and all below it. An allowed priority is the highest one.",
        footer = {
            "%nExamples:",
            "  slipway policy allow /shop/vpn capability=NET_ADMIN device=/dev/net/tun",
            "  slipway policy allow /shop host-path-ro=/etc/ssl priority=500"
        })
final class PolicyAllow extends PolicyChangeCommand {
    @Parameters(index = "0", paramLabel = "PATH", description = PolicyCommand.PATH)
    private String path = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "POWER", description = PolicyCommand.POWERS)
    private List<String> powers = new ArrayList<>();

    PolicyAllow(Context context) {
        super(context);
    }

    @Override
    PolicyReport change(Policies policies, Policies.Existing existing) {
        return policies.allow(path, powers, existing);
    }

    @Override
    String done() {
        return "Allowed for " + path + ": " + String.join(" ", powers);
    }
}

package io.slipway.cli.group;

import io.slipway.cli.app.ChangeCommand;
import io.slipway.cli.app.ScaleForecast;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.math.BigDecimal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Multiplies the instances in a group. */
@Command(
        name = "scale",
        description = {
            "Multiplies the number of instances of every app in a group, and rounds up.",
            "After the factor 0 the earlier numbers are gone."
        },
        footer = {"%nExamples:", "  slipway group scale /shop 2 --wait", "  slipway group scale /shop 0.5"})
final class GroupScale extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the group.")
    private String id = "";

    @Parameters(index = "1", paramLabel = "FACTOR", description = "A number, 0 or more.")
    private BigDecimal factor = BigDecimal.ONE;

    @Option(names = "--force", description = "Cancel another deployment that is changing the group.")
    private boolean force;

    GroupScale(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (factor.signum() < 0) {
            throw CommandException.usage("FACTOR " + factor + ": expected 0 or more");
        }
        Group group = Group.get(client(), id);
        new ScaleForecast(context(), client()).warn(group::definitions, now ->
                (int) Math.ceil(factor.multiply(BigDecimal.valueOf(now)).doubleValue()));
        report(
                client().groups().update(group.id(), Json.object().with("scaleBy", Json.of(factor)), force),
                group.members(),
                "Scaled group " + group.id() + " by " + factor);
    }
}

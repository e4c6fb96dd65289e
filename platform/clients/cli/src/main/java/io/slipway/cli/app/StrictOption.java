package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.client.Refusal;
import io.slipway.client.SlipwayClient;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The option {@code --strict} of the commands that send a definition. */
public final class StrictOption {
    @Option(names = "--strict", description = "Refuse the change if the cluster has any warning about it.")
    private boolean strict;

    /** For a change whose warnings only its dry run can tell in time. Returns normally if it may be made. */
    public void refuse(Supplier<List<String>> warnings) {
        List<String> found = strict ? warnings.get() : List.of();
        if (!found.isEmpty()) {
            throw CommandException.usage(
                    "--strict allows no warnings, so nothing was changed:\n  " + String.join("\n  ", found));
        }
    }

    /** The client that sends the change. */
    public SlipwayClient of(SlipwayClient client) {
        return strict ? client.refusing(Refusal.ALL) : client;
    }
}

package io.slipway.cli.app;

import io.slipway.client.Refusal;
import io.slipway.client.SlipwayClient;
import picocli.CommandLine.Option;

/** The option {@code --strict} of the commands that send a file. */
public final class StrictOption {
    @Option(names = "--strict", description = "Refuse the change if the cluster has any warning about it.")
    private boolean strict;

    /** The client that sends the change. */
    public SlipwayClient of(SlipwayClient client) {
        return strict ? client.refusing(Refusal.ALL) : client;
    }
}

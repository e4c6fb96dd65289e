package io.slipway.cli.app;

import io.slipway.cli.connection.Context;
import io.slipway.client.SlipwayClient;
import io.slipway.definitions.file.SubmissionCheck;
import picocli.CommandLine.Option;

/** The option {@code --strict} of the commands that send a file. */
public final class StrictOption {
    @Option(
            names = "--strict",
            description = "Refuse a file with unknown fields or labels, or with secrets that do not exist.")
    private boolean strict;

    /** What reads the file accordingly. */
    public SubmissionCheck check(Context context, SlipwayClient client) {
        return SubmissionCheck.of(context, client, strict);
    }
}

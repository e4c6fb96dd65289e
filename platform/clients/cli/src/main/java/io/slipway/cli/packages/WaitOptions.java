package io.slipway.cli.packages;

import io.slipway.cli.command.DurationConverter;
import java.time.Duration;
import picocli.CommandLine.Option;

/** Options for commands that can wait for their result. */
final class WaitOptions {
    @Option(
            names = "--wait",
            description = "Wait until everything that it starts is ready and everything that it stops is gone.")
    private boolean wait;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "15m",
            converter = DurationConverter.class,
            description = "With --wait: maximum time, such as 90s or 10m. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofMinutes(15);

    boolean waits() {
        return wait;
    }

    Duration limit() {
        return timeout;
    }
}

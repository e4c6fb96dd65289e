package io.slipway.cli.deploy;

import io.slipway.cli.command.DurationConverter;
import io.slipway.deploy.DeployOptions;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of blue-green and canary releases. */
final class StagingOptions {
    @Option(
            names = "--steps",
            paramLabel = "STEP",
            split = ",",
            description = "Steps before the new version gets all requests, each as PERCENT:TIME or PERCENT:manual."
                    + " Default for canary: 10:1m,50:1m; for blue-green: 0:0s.")
    private List<String> steps = List.of();

    @Option(
            names = "--check",
            paramLabel = "CHECK",
            description = "Compares the versions in each step: 'error-rate', 'latency max-ratio=2', 'prometheus max=5:"
                    + " QUERY', 'command: SCRIPT' or 'none'. Repeatable. Default: error-rate.")
    private List<String> checks = List.of();

    @Option(
            names = "--keep-old",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long the old instances stay after the new ones have all requests. Default: 5m.")
    private @Nullable Duration keepOld;

    @Option(
            names = "--hold-timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long the release waits for a person until it rolls back. Default: 24h.")
    private @Nullable Duration holdTimeout;

    /** Sets those that were given. */
    void addTo(DeployOptions options) {
        options.steps(steps).checks(checks).keepOld(keepOld).holdTimeout(holdTimeout);
    }
}

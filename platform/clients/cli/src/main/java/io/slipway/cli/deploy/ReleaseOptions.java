package io.slipway.cli.deploy;

import io.slipway.cli.command.DurationConverter;
import io.slipway.deploy.DeployOptions;
import io.slipway.deploy.Deployer;
import io.slipway.deploy.Event;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of all commands that release something. */
public final class ReleaseOptions {

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Maximum time until all instances are live, such as 90s or 10m. Default: 10m.")
    private @Nullable Duration timeout;

    @Option(
            names = "--max-failures",
            paramLabel = "N",
            description = "Give up after this many failed tasks of the new version. 0 waits until the timeout."
                    + " Default: 3, or 20 when a Compose application is new.")
    private @Nullable Integer failuresMax;

    @Option(
            names = "--strategy",
            paramLabel = "NAME",
            converter = StrategyConverter.class,
            description =
                    "How new instances replace old ones: rolling follows the app's upgradeStrategy; blue-green and"
                            + " canary run both versions, and roll back by themselves. Default: rolling.")
    private @Nullable String strategy;

    @Option(
            names = "--on-new-commit",
            paramLabel = "CHOICE",
            description =
                    "What a new commit alone does to tasks: replace or keep. Default: deploy keeps them only where"
                            + " the same is known to run, and apply keeps all.")
    private @Nullable String onNewCommit;

    @Option(
            names = "--auto-rollback",
            negatable = true,
            description = "Whether a rolling release that fails or is late goes back to the previous version."
                    + " Default: if that version worked, and no changed app writes to a volume.")
    private @Nullable Boolean rollBack;

    @Mixin
    private StagingOptions staging = new StagingOptions();

    @Option(names = "--until-hold", description = "End with exit code 5 when the release waits for a person.")
    private boolean untilHold;

    @Option(names = "--force", description = "Cancel another deployment or release that is changing the app.")
    private boolean force;

    @Option(names = "--dry-run", description = "Let the cluster check the change and show it, without applying it.")
    private boolean dryRun;

    /** For the library. */
    public DeployOptions chosen() {
        DeployOptions options = new DeployOptions()
                .timeout(timeout)
                .maxFailures(failuresMax)
                .strategy(strategy)
                .onNewCommit(onNewCommit)
                .untilHold(untilHold)
                .force(force);
        staging.addTo(options);
        if (rollBack != null) {
            options.autoRollback(rollBack);
        }
        return options;
    }

    /** Whether nothing is to be changed. */
    public boolean dryRun() {
        return dryRun;
    }

    /** Releases it, or in a dry run previews it. Its events have the result. */
    void run(Deployer.Pending pending) {
        Event _ = dryRun ? pending.preview() : pending.release();
    }
}

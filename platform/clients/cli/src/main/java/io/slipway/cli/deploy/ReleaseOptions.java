package io.slipway.cli.deploy;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of all commands that release something. */
public final class ReleaseOptions {
    /** Most programs that cannot start fail within this time. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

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

    private boolean expectsRestarts;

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

    private @Nullable String usualOnNewCommit;
    private boolean strict;
    private UnaryOperator<ReleasePolicy> absent = UnaryOperator.identity();

    @Mixin
    private StagingOptions staging = new StagingOptions();

    @Option(names = "--until-hold", description = "End with exit code 5 when the release waits for a person.")
    private boolean untilHold;

    @Option(names = "--force", description = "Cancel another deployment or release that is changing the app.")
    private boolean force;

    @Option(names = "--dry-run", description = "Let the cluster check the change and show it, without applying it.")
    private boolean dryRun;

    private @Nullable ReleaseField ofFile;

    /** Takes from a file what no option says. */
    void fallBackOn(ReleaseField field) {
        ofFile = field;
    }

    /** The defaults are read late, so that commands that release nothing do not load the catalogue. */
    private ReleaseField ofFile() {
        return ofFile == null ? ReleaseField.of(Json.MISSING) : ofFile;
    }

    /** Sets the defaults of {@code apply}, whose files are all that a release depends on. */
    public void forFolder() {
        usualOnNewCommit = "keep";
        strict = true;
    }

    /** Has releases refused whose hosts or ports would not lead to their apps. */
    void strict(boolean chosen) {
        strict = chosen;
    }

    /** Names the apps that have left the files, of which only those with volumes matter to a release. */
    public void absent(Collection<App> apps, boolean removed) {
        List<String> ids =
                apps.stream().filter(Orphans::hasData).map(App::id).sorted().toList();
        absent = policy -> policy.withAbsent(ids, removed);
    }

    /** Returns a policy with the choices that hold for all releases of the command. */
    public ReleasePolicy completed(ReleasePolicy policy) {
        return absent.apply(strict ? policy.strict() : policy);
    }

    /** Null leaves it to the cluster. */
    @Nullable
    String onNewCommit() {
        if (onNewCommit != null && !onNewCommit.matches("replace|keep")) {
            throw CommandException.usage("--on-new-commit is '" + onNewCommit + "'; expected replace or keep.");
        }
        return Stream.of(onNewCommit, ofFile().onNewCommit(), usualOnNewCommit)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** The time limit of each release. */
    public Duration timeout() {
        return Objects.requireNonNullElse(timeout, ofFile().timeout());
    }

    /** Many Compose files rely on a service being restarted until its database has initialised. */
    void expectRestarts(boolean expected) {
        expectsRestarts = expected;
    }

    /** Whether other deployments are cancelled. */
    public boolean force() {
        return force;
    }

    /** Whether nothing is to be changed. */
    public boolean dryRun() {
        return dryRun;
    }

    /** @param known whether the cluster was configured; for one that was never used there are no retries */
    OutageRetry outageRetry(Context context, boolean known) {
        return new OutageRetry(context, known ? timeout() : Duration.ZERO);
    }

    ReleaseRunner.Request request(Specification desired, BuildInfo buildInfo, boolean rollBack, boolean json) {
        String chosen = Objects.requireNonNullElse(strategy, ofFile().strategy());
        boolean staged = !chosen.equals(StrategyConverter.ROLLING);
        if (!staged && !staging.json().fields().isEmpty()) {
            throw CommandException.usage(
                    "--steps, --check, --keep-old and --hold-timeout need --strategy blue-green or canary.");
        }
        Map<String, Json> stages =
                new LinkedHashMap<>(staged ? ofFile().staging().fields() : Map.of());
        if (!chosen.equals(ofFile().strategy())) {
            stages.remove("steps"); // they are for the file's strategy
        }
        stages.putAll(staging.json().fields());
        int usualFailures = expectsRestarts ? 20 : Integer.parseInt(ReleaseField.usual("maxFailures"));
        ReleasePolicy policy = new ReleasePolicy(
                chosen,
                rollBack || staged || ofFile().autoRollback(),
                timeout(),
                Objects.requireNonNullElse(
                        failuresMax, Objects.requireNonNullElse(ofFile().maxFailures(), usualFailures)),
                SETTLE_TIME,
                Json.object(stages));
        String choice = onNewCommit();
        policy = choice == null ? policy : policy.onNewCommit(choice);
        return new ReleaseRunner.Request(desired, buildInfo, completed(policy), force, untilHold, json);
    }
}

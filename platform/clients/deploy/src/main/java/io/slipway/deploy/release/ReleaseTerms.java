package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.Release;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.file.DefinitionWarnings;
import io.slipway.definitions.file.ReleaseField;
import io.slipway.deploy.Caller;
import io.slipway.deploy.watch.OutageRetry;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The policy of the next release: the caller's choices, then those of its file, then the defaults. Not thread-safe. */
public final class ReleaseTerms {
    /** Most programs that cannot start fail within this time. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    private final Choices chosen;
    private final boolean dryRun;
    private final boolean patient;
    private boolean ofFolder;
    private boolean expectsRestarts;
    private @Nullable ReleaseField ofFile;
    private Consumer<Release> onStart = release -> {};
    private Function<Json, Stream<String>> expected = app -> Stream.empty();
    private UnaryOperator<ReleasePolicy> absent = UnaryOperator.identity();

    /**
     * What the caller has chosen for all releases. Null leaves it to the file.
     *
     * @param staging steps, checks and their times, as the API has them
     */
    public record Choices(
            @Nullable Duration timeout,
            @Nullable Integer maxFailures,
            @Nullable String strategy,
            @Nullable String onNewCommit,
            Json staging,
            @Nullable Boolean autoRollback,
            boolean untilHold,
            boolean force,
            boolean strict,
            boolean moveHosts,
            BuildInfo build) {}

    /** @param patient whether requests are repeated while no master answers */
    public ReleaseTerms(Choices chosen, boolean dryRun, boolean patient) {
        this.chosen = chosen;
        this.dryRun = dryRun;
        this.patient = patient;
    }

    public Choices chosen() {
        return chosen;
    }

    /** Whether nothing is to be changed. */
    public boolean dryRun() {
        return dryRun;
    }

    /** Takes from a file what the caller has left open. */
    void fallBackOn(ReleaseField field) {
        ofFile = field;
        expectsRestarts = false;
    }

    /** The defaults are read late, so that commands that release nothing do not load the catalogue. */
    private ReleaseField ofFile() {
        return ofFile == null ? ReleaseField.of(Json.MISSING) : ofFile;
    }

    /**
     * Sets the defaults of a folder, whose files are all that a release depends on.
     *
     * @param later the dependencies of an app that the folder brings
     */
    public void forFolder(Function<Json, Stream<String>> later) {
        expected = later;
        ofFolder = true;
    }

    /** Sets who is told when a release has started. */
    public void onStart(Consumer<Release> listener) {
        onStart = listener;
    }

    Consumer<Release> onStart() {
        return onStart;
    }

    /** Many Compose files rely on a service being restarted until its database has initialised. */
    void expectRestarts(boolean expected) {
        expectsRestarts = expected;
    }

    /** Names the apps that have left the files. Only those with volumes, hosts or names matter to a release. */
    public void absent(Collection<App> apps, boolean removed) {
        List<String> ids = apps.stream()
                .filter(app -> Orphans.hasData(app) || Orphans.hasClaims(app))
                .map(App::id)
                .sorted()
                .toList();
        absent = policy -> policy.withAbsent(ids, removed);
    }

    /** Returns a policy with the choices that hold for all releases. */
    public ReleasePolicy completed(ReleasePolicy policy) {
        return absent.apply(chosen.moveHosts ? policy.movingHosts() : policy);
    }

    /** Returns a policy that lets these apps name what is provided later, and what the caller adds to that. */
    ReleasePolicy expecting(ReleasePolicy policy, List<Json> apps, Collection<String> provided) {
        return policy.expecting(Stream.concat(apps.stream().flatMap(expected), provided.stream())
                .distinct()
                .toList());
    }

    /** Passes on warnings that are known before a change, or refuses it if they count as errors. */
    void warn(List<String> warnings, Consumer<String> listener) {
        if (!ofFolder) { // a folder is judged as a whole, before its first change
            refuseIfStrict(warnings);
        }
        warnings.forEach(listener);
    }

    /** Returns normally unless there are warnings that count as errors. */
    public void refuseIfStrict(List<String> warnings) {
        if (chosen.strict && !warnings.isEmpty()) {
            throw DeployException.invalid(
                    "--strict allows no warnings, so nothing was changed:\n  " + String.join("\n  ", warnings));
        }
    }

    /** The warnings about these definitions that the cluster does not give. */
    public static Stream<String> warningsOf(List<Json> apps) {
        return apps.stream()
                .flatMap(app -> DefinitionWarnings.on(app, SETTLE_TIME).stream()
                        .map(text -> app.get("id").text("") + ": " + text));
    }

    /** For apps that are all new. A folder removes them if they fail, since they would hold up its next run. */
    ReleasePolicy forNewApps(ReleasePolicy policy) {
        return ofFolder ? policy.withRollbackOpen(false) : policy;
    }

    /** Empty leaves it to the cluster. */
    Optional<String> onNewCommit() {
        return Stream.of(chosen.onNewCommit, ofFile().onNewCommit(), ofFolder ? "keep" : null)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** The time limit of each release. */
    public Duration timeout() {
        return Objects.requireNonNullElse(chosen.timeout, ofFile().timeout());
    }

    OutageRetry outageRetry(Caller caller) {
        return new OutageRetry(caller, patient ? timeout() : Duration.ZERO);
    }

    ReleasePolicy policy() {
        String strategy = Objects.requireNonNullElse(chosen.strategy, ofFile().strategy());
        boolean staged = !strategy.equals(ReleaseField.ROLLING);
        if (!staged && !chosen.staging.fields().isEmpty()) {
            throw DeployException.invalid(
                    "--steps, --check, --keep-old and --hold-timeout need --strategy blue-green or canary.");
        }
        Map<String, Json> stages =
                new LinkedHashMap<>(staged ? ofFile().staging().fields() : Map.of());
        if (!strategy.equals(ofFile().strategy())) {
            stages.remove("steps"); // they are for the file's strategy
        }
        stages.putAll(chosen.staging.fields());
        int usualFailures = expectsRestarts ? 20 : Integer.parseInt(ReleaseField.usual("maxFailures"));
        Boolean back = chosen.autoRollback == null ? ofFile().autoRollback() : chosen.autoRollback;
        ReleasePolicy policy = new ReleasePolicy(
                        strategy,
                        staged || Objects.requireNonNullElse(back, true),
                        timeout(),
                        Objects.requireNonNullElse(
                                chosen.maxFailures, Objects.requireNonNullElse(ofFile().maxFailures(), usualFailures)),
                        SETTLE_TIME,
                        Json.object(stages))
                .withRollbackOpen(back == null && !staged);
        return completed(onNewCommit().map(policy::onNewCommit).orElse(policy));
    }
}

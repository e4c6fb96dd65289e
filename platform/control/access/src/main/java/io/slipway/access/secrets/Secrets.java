package io.slipway.access.secrets;

import io.slipway.access.tokens.Claims;
import io.slipway.access.tokens.Tokens;
import io.slipway.http.HttpHandler;
import io.slipway.http.Precondition;
import io.slipway.http.RetryResponses;
import io.slipway.http.paths.Component;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.replication.Decision;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.metrics.Meter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The secret store: the shell of {@link SecretsCore}, in the log under the name {@code secrets}. Thread-safe.
 */
public final class Secrets {
    static final String PREFIX = "/secrets/v1";

    /** What it serves. */
    public static final Component COMPONENT = Component.of("secrets", PREFIX).serves(SecretsApi.ROUTES);

    /** Its metrics. */
    public static final List<Meter> METERS = List.of(SecretCertificates.METER);

    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-secrets", "Secret Store", "Keeps secrets, and watches the certificates among them");

    private final SecretsCore core = new SecretsCore();
    private final Shell<SecretsCore, SecretRecord, Void> shell;
    private final ComponentContext context;
    private volatile boolean leads;

    private Secrets(ComponentContext context, ReplicatedLog log) {
        this.context = context;
        this.shell = new Shell<>(context.loop(), log, "secrets", core, effect -> {}, new Role());
    }

    /**
     * Joins the log, which must not have been started yet.
     *
     * @param context can be shared with other components
     */
    public static Secrets start(ComponentContext context, ReplicatedLog log) {
        Secrets secrets = new Secrets(context, log);
        context.metrics().declare(METERS);
        context.metrics()
                .gauges(
                        "secret.certificate.expiry.timestamp.seconds",
                        () -> secrets.leads ? secrets.core.certificates().samples() : List.of());
        return secrets;
    }

    /** A certificate that ends is a problem of its team, and leaves the master healthy. */
    public UnitHealth health() {
        return UNIT.well("")
                .withProblems(
                        leads ? core.certificates().problems(context.clock().now()) : List.of());
    }

    /** The value of a secret in this master's state. A slash at the beginning of the path is ignored. */
    public Optional<String> find(String path) {
        return core.find(path.startsWith("/") ? path.substring(1) : path);
    }

    /** Tells the present value of a secret from its others, without showing it. */
    public Optional<String> versionOf(String path) {
        return core.find(path).map(any -> String.valueOf(core.history(path).current()));
    }

    /** The API of DC/OS, with absolute paths. */
    public HttpHandler api(SecretUserFinder users) {
        return SecretsApi.ROUTES
                .router(new SecretsApi(this, users))
                .onFailure(NotLeadingException.class, RetryResponses::unavailable);
    }

    /** The paths of the secrets at and below a path. */
    public List<String> within(String folder) {
        return Stream.concat(
                        core.find(folder).map(any -> folder).stream(),
                        core.below(folder).stream().map(path -> folder + "/" + path))
                .toList();
    }

    /** How many there are. */
    public int count() {
        return core.below("").size();
    }

    /** Deletes the secrets at and below a path. Fails like {@link Shell#submit}. */
    public CompletableFuture<Boolean> removeWithin(String folder) {
        return shell.submit((state, now) -> new Decision<>(
                within(folder).stream()
                        .<SecretRecord>map(SecretRecord.Removed::new)
                        .toList(),
                List.of(),
                true));
    }

    List<String> below(String folder) {
        return core.below(folder);
    }

    /** For {@link Precondition}. The number alone would recur after a deletion. */
    Optional<String> tag(String path) {
        return versionOf(path).map(Precondition::versionOf);
    }

    SecretHistory history(String path) {
        return core.history(path);
    }

    /** @throws AuthError if there is none */
    String valueOf(String path, int version) {
        return core.version(path, version).value();
    }

    CompletableFuture<Boolean> create(String path, String value, ChangeReview review, Precondition expected) {
        return submit(
                "secret-created",
                path,
                expected,
                (state, now) ->
                        state.versioned(state.reviewed(state.create(path, value), review), now, Optional.empty()));
    }

    CompletableFuture<Boolean> change(String path, String value, ChangeReview review, Precondition expected) {
        return submit(
                "secret-changed",
                path,
                expected,
                (state, now) ->
                        state.versioned(state.reviewed(state.change(path, value), review), now, Optional.empty()));
    }

    /** @param version empty for the one before the current value */
    CompletableFuture<Boolean> rollBack(String path, OptionalInt version, ChangeReview review, Precondition expected) {
        return submit("secret-changed", path, expected, (state, now) -> {
            SecretHistory.Kept kept =
                    state.version(path, version.orElse(state.history(path).rollbackTarget()));
            return state.versioned(
                    state.reviewed(state.change(path, kept.value()), review),
                    now,
                    Optional.of(kept.version().origin()));
        });
    }

    CompletableFuture<Boolean> remove(String path, Precondition expected) {
        return submit("secret-deleted", path, expected, (state, now) -> state.remove(path));
    }

    private CompletableFuture<Boolean> submit(
            String event,
            String path,
            Precondition expected,
            Shell.Decider<SecretsCore, SecretRecord, Void, Boolean> decider) {
        return shell.<Boolean>submit((state, now) -> {
                    expected.check("the secret " + path, tag(path));
                    return decider.decide(state, now);
                })
                .thenApply(changed -> {
                    if (changed) {
                        context.events().log(event, "path", path);
                    }
                    return changed;
                });
    }

    private final class Role implements Shell.LeadershipListener<SecretsCore> {
        @Override
        public void leading(SecretsCore state) {
            leads = true;
        }

        @Override
        public void following() {
            leads = false;
        }
    }

    /** The tokens among the values, by their paths; none on a follower. */
    public Map<String, Claims> tokens() {
        Map<String, Claims> tokens = new TreeMap<>();
        for (String path : leads ? core.below("") : List.<String>of()) {
            core.find(path).flatMap(Tokens::claimed).ifPresent(claims -> tokens.put(path, claims));
        }
        return tokens;
    }
}

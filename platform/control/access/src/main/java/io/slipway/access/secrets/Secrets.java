package io.slipway.access.secrets;

import io.slipway.http.HttpHandler;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.replication.Decision;
import io.slipway.replication.LogException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The secret store: the shell of {@link SecretsCore}, in the log under the name {@code secrets}. Thread-safe. */
public final class Secrets {
    static final String PREFIX = "/secrets/v1";

    /** The paths of this API. */
    public static final Component COMPONENT = Component.of("secrets", PREFIX)
            .serves(
                    "GET PUT PATCH DELETE",
                    PREFIX + "/secret/default/**",
                    Need.SECRET,
                    "secrets; with list=true their names");

    /** Its metrics. */
    public static final List<Meter> METERS = List.of(SecretCertificates.METER);

    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-secrets", "Secret Store", "Keeps secrets, and watches the certificates among them");
    private static final Logger LOG = LoggerFactory.getLogger(Secrets.class);

    private final SecretsCore core = new SecretsCore();
    private final Shell<SecretsCore, SecretRecord, Void> shell;
    private final Clock clock;
    private volatile boolean leads;

    private Secrets(EventLoop loop, ReplicatedLog log) {
        this.clock = loop.clock();
        this.shell = new Shell<>(loop, log, "secrets", core, effect -> {}, new Role());
    }

    /**
     * Joins the log, which must not have been started yet.
     *
     * @param context can be shared with other components
     */
    public static Secrets start(ComponentContext context, ReplicatedLog log) {
        Secrets secrets = new Secrets(context.loop(), log);
        context.metrics().declare(METERS);
        context.metrics()
                .gauges(
                        "secret.certificate.expiry.timestamp.seconds",
                        () -> secrets.leads ? secrets.core.certificates().samples() : List.of());
        return secrets;
    }

    /** A certificate that ends is a problem of its team, and leaves the master healthy. */
    public UnitHealth health() {
        return UNIT.well("").withProblems(leads ? core.certificates().problems(clock.now()) : List.of());
    }

    /** The value of a secret in this master's state. A slash at the beginning of the path is ignored. */
    public Optional<String> find(String path) {
        return core.find(path.startsWith("/") ? path.substring(1) : path);
    }

    /** The API of DC/OS, with absolute paths. */
    public HttpHandler api() {
        return SecretsApi.routes(this);
    }

    /** The paths of the secrets at and below a path. */
    public List<String> within(String folder) {
        return Stream.concat(
                        core.find(folder).map(any -> folder).stream(),
                        core.below(folder).stream().map(path -> folder + "/" + path))
                .toList();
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

    CompletableFuture<Boolean> create(String path, String value, ChangeReview review) {
        return shell.submit((state, now) -> state.reviewed(state.create(path, value), review));
    }

    CompletableFuture<Boolean> change(String path, String value, ChangeReview review) {
        return shell.submit((state, now) -> state.reviewed(state.change(path, value), review));
    }

    CompletableFuture<Boolean> remove(String path) {
        return shell.submit((state, now) -> state.remove(path));
    }

    private final class Role implements Shell.LeadershipListener<SecretsCore> {
        @Override
        public void leading(SecretsCore state) {
            leads = true;
            LOG.debug("secrets can be changed here");
        }

        @Override
        public void following() {
            leads = false;
            LOG.debug("secrets are changed by the leader");
        }

        @Override
        public void failed(LogException cause) {
            LOG.error("secrets: the log failed, no change is possible any more: {}", cause.getMessage());
        }
    }
}

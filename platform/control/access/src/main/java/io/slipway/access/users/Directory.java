package io.slipway.access.users;

import io.slipway.access.permissions.Grant;
import io.slipway.http.Precondition;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shell of {@link AuthCore}: users, tokens and keys in the replicated log under the name {@code auth}. The leader
 * sets the cluster id, creates the configured first admin, and replaces old signing keys. Changes fail with {@link
 * AuthError} if they are refused, and otherwise like {@link Shell#submit}. Thread-safe.
 */
public final class Directory {
    private static final Logger LOG = LoggerFactory.getLogger(Directory.class);
    private static final Duration KEY_CHECK_PERIOD = Duration.ofHours(1);

    private final Shell<AuthCore, AuthRecord, Void> shell;
    private final AuthCore core = new AuthCore();
    private final EventLoop loop;
    private final Ids ids;
    private final Settings settings;
    private final Executor cryptoExecutor;
    private final BiFunction<String, Instant, SigningKey> keys;

    private volatile boolean leads;

    /** Completes when the latest attempt to create a key has ended. */
    private volatile CompletableFuture<Void> keyAttempt = CompletableFuture.completedFuture(null);

    /** Whether a new key is being created; used on the event loop only. */
    private boolean creatingKey;

    /**
     * The settings.
     *
     * @param login how long a login is valid
     * @param keyAge the age at which a signing key is replaced
     * @param first the first admin; created if there are no users
     */
    public record Settings(Duration login, Duration keyAge, Optional<First> first) {}

    /**
     * The first admin: a person with a password hash, or a service account with a public key. The other one is empty.
     *
     * @param publicKey RSA, PEM
     */
    public record First(String uid, String passwordHash, String publicKey) {
        public static First person(String uid, String passwordHash) {
            return new First(uid, passwordHash, "");
        }

        public static First service(String uid, String publicKey) {
            return new First(uid, "", publicKey);
        }
    }

    /**
     * Joins the log, which must not have been started yet.
     *
     * @param cryptoExecutor creates keys
     * @param keys creates a signing key from an id and the current time
     */
    public Directory(
            EventLoop loop,
            ReplicatedLog log,
            Ids ids,
            Settings settings,
            Executor cryptoExecutor,
            BiFunction<String, Instant, SigningKey> keys) {
        this.loop = loop;
        this.ids = ids;
        this.settings = settings;
        this.cryptoExecutor = cryptoExecutor;
        this.keys = keys;
        this.shell = new Shell<>(loop, log, "auth", core, effect -> {}, new Role());
        EventLoop.Timer _ = loop.every(KEY_CHECK_PERIOD, this::replaceOldKey);
    }

    /** The current state. */
    public Accounts accounts() {
        return core.accounts();
    }

    /** Completes at once, unless this master is creating the cluster's first signing key, which can take seconds. */
    public CompletableFuture<Void> firstKey() {
        return accounts().signing().isPresent() ? CompletableFuture.completedFuture(null) : keyAttempt;
    }

    /** Whether this master leads, so that its state is up to date. */
    public boolean isLeading() {
        return leads;
    }

    /** Creates a person with a password hash, or a service account with a public key. The other one is empty. */
    public CompletableFuture<User> create(
            String uid,
            String description,
            String passwordHash,
            String publicKey,
            List<Grant> grants,
            Precondition expected) {
        String stamp = ids.hex(16);
        return submit(
                uid,
                expected,
                (state, now) -> state.create(new User(uid, description, passwordHash, publicKey, stamp, now, grants)));
    }

    /** Creates a team's CI account with this role, or changes its role. */
    public CompletableFuture<User> putCiAccount(String uid, Grant grant) {
        String stamp = ids.hex(16);
        return shell.submit((state, now) -> state.putCiAccount(new User(uid, "", "", "", stamp, now, List.of(grant))));
    }

    /** Creates an account without a password and with only this role. It replaces one of that name, and its tokens. */
    public CompletableFuture<User> putPackageAccount(String uid, PathId id, Grant grant) {
        String stamp = ids.hex(16);
        return shell.submit(
                (state, now) -> state.replace(new User(uid, "The package " + id, "", "", stamp, now, List.of(grant))));
    }

    /** Ends the roles that the settings of single sign-on give to groups at and below a path. */
    public CompletableFuture<Boolean> revokeGroupRoles(PathId path) {
        return shell.submit((state, now) -> new Decision<>(
                state
                        .accounts()
                        .provider()
                        .filter(old -> !old.withoutRoles(path).equals(old))
                        .stream()
                        .<AuthRecord>map(old -> new AuthRecord.ProviderSet(old.withoutRoles(path)))
                        .toList(),
                List.of(),
                true));
    }

    /** Creates the first admin; returns false if there are users already. */
    public CompletableFuture<Boolean> createFirst(First first) {
        return shell.submit((state, now) -> state.createFirst(admin(first, now)));
    }

    /** The state of the whole log. Fails unless this master leads. */
    public CompletableFuture<Accounts> current() {
        return shell.submit((state, now) -> Decision.reply(state.accounts()));
    }

    private User admin(First first, Instant now) {
        return new User(
                first.uid(),
                "The first admin",
                first.passwordHash(),
                first.publicKey(),
                ids.hex(16),
                now,
                List.of(Grant.of(io.slipway.access.permissions.Role.ADMIN)));
    }

    /** Changes a user. Empty values stay as they are. */
    public CompletableFuture<User> change(
            String uid,
            Optional<String> description,
            Optional<String> passwordHash,
            Optional<String> publicKey,
            Precondition expected) {
        AuthCore.Change change = new AuthCore.Change(description, passwordHash, publicKey, ids.hex(16));
        return submit(uid, expected, (state, now) -> state.change(uid, change));
    }

    /** Deletes a user and revokes its tokens. */
    public CompletableFuture<User> remove(String uid, Precondition expected) {
        return submit(uid, expected, (state, now) -> state.remove(uid));
    }

    public CompletableFuture<User> grant(String uid, Grant grant, Precondition expected) {
        return submit(uid, expected, (state, now) -> state.grant(uid, grant));
    }

    public CompletableFuture<User> revoke(String uid, Grant grant, Precondition expected) {
        return submit(uid, expected, (state, now) -> state.revoke(uid, grant));
    }

    private CompletableFuture<User> submit(
            String uid, Precondition expected, Shell.Decider<AuthCore, AuthRecord, Void, User> change) {
        return shell.submit((state, now) -> {
            expected.check("the user " + uid, state.accounts().user(uid).map(User::version));
            return change.decide(state, now);
        });
    }

    /** Sets up single sign-on or changes it. Another issuer removes the users of the one before. */
    public CompletableFuture<Provider> setProvider(Provider provider) {
        return shell.submit((state, now) -> new RemoteUsers(state.accounts()).configure(provider));
    }

    /** Turns single sign-on off and removes its users. Returns whether it was on. */
    public CompletableFuture<Boolean> removeProvider() {
        return shell.submit((state, now) -> new RemoteUsers(state.accounts()).remove());
    }

    /** Records a login at the provider. The first one creates the user, with an id made from {@code name}. */
    public CompletableFuture<User> logIn(String issuer, String name, RemoteAccount remote) {
        String stamp = ids.hex(16);
        return shell.submit((state, now) -> new RemoteUsers(state.accounts()).logIn(issuer, name, remote, stamp));
    }

    /** Records what the provider says about a user now. Returns false if nothing was changed. */
    public CompletableFuture<Boolean> update(String uid, RemoteAccount before, RemoteAccount after) {
        String stamp = ids.hex(16);
        return shell.submit((state, now) -> new RemoteUsers(state.accounts()).update(uid, before, after, stamp));
    }

    /** A new API token, and the key to sign it with. */
    public record Issued(ApiToken token, SigningKey key) {}

    /** Creates an API token. */
    public CompletableFuture<Issued> issue(String uid, String name, Duration life) {
        return firstKey().thenCompose(_ -> issueNow(uid, name, life));
    }

    private CompletableFuture<Issued> issueNow(String uid, String name, Duration life) {
        String id = ids.hex(16);
        return shell.submit((state, now) -> {
            SigningKey key = state.accounts()
                    .signing()
                    .orElseThrow(() -> AuthError.invalid("there is no signing key yet; try again in a moment"));
            Instant from = now.truncatedTo(ChronoUnit.SECONDS);
            Decision<AuthRecord, Void, ApiToken> decision =
                    state.issue(new ApiToken(id, uid, name, key.id(), from, from.plus(life)));
            return new Decision<>(decision.records(), List.of(), new Issued(decision.reply(), key));
        });
    }

    /** Records that a token is used now, if it is an API token and this master leads. Does not wait for that. */
    public void use(String id) {
        if (leads
                && accounts()
                        .token(id)
                        .filter(token -> token.isNewUse(loop.clock().now()))
                        .isPresent()) {
            var _ = shell.submit((state, now) -> state.use(id, now));
        }
    }

    /** Revokes a token. */
    public CompletableFuture<Boolean> revokeToken(String id, Instant expires) {
        return shell.submit((state, now) -> state.revokeToken(id, now, expires));
    }

    /** Revokes all tokens of a user. */
    public CompletableFuture<User> revokeAll(String uid) {
        String stamp = ids.hex(16);
        return shell.submit((state, now) -> state.revokeAll(uid, stamp));
    }

    /** Ends the logins of a user. With {@code forGood}, there are no new ones until an admin sets a password or key. */
    public CompletableFuture<User> endLogins(String uid, boolean forGood) {
        String stamp = ids.hex(16);
        return shell.submit((state, now) -> state.endLogins(uid, stamp, forGood));
    }

    /** Creates a new signing key and starts to use it. */
    public CompletableFuture<SigningKey> rotate() {
        String id = ids.hex(8);
        Instant now = loop.clock().now();
        return CompletableFuture.supplyAsync(() -> keys.apply(id, now), cryptoExecutor)
                .thenCompose(key -> shell.submit((state, later) -> state.rotate(key, later, settings.login)))
                .whenComplete((key, failure) -> {
                    if (failure == null) {
                        LOG.info("auth: tokens are signed with key {} from now on", key.id());
                    }
                });
    }

    /** Creates or replaces a trust. Its stamp is ignored. */
    public CompletableFuture<Trust> trust(Trust trust) {
        Trust stamped = trust.withStamp(ids.hex(16));
        return shell.submit((state, now) -> state.trust(stamped));
    }

    /** Removes a trust, and returns whether there was one. */
    public CompletableFuture<Boolean> distrust(String name) {
        return shell.submit((state, now) -> state.distrust(name));
    }

    /** Changes the issuer of the tokens of tasks, their key, or both. */
    public CompletableFuture<IdentityKeys> identify(Optional<String> issuer, boolean rotate) {
        String id = ids.hex(8);
        Instant now = loop.clock().now();
        return CompletableFuture.supplyAsync(
                        () -> Optional.of(id).filter(any -> rotate).map(one -> keys.apply(one, now)), cryptoExecutor)
                .thenCompose(key -> shell.submit((state, later) -> state.identify(issuer, key)));
    }

    /**
     * Lets the leader create the key for the tokens of tasks. It is never replaced by age, because others may
     * have a copy of the public one.
     *
     * @param frontDoor the URL of this master, for the first issuer
     */
    public void provideIdentity(Supplier<String> frontDoor) {
        AtomicBoolean busy = new AtomicBoolean();
        EventLoop.Timer _ = loop.every(Duration.ofSeconds(1), () -> {
            if (leads && accounts().identity().isEmpty() && busy.compareAndSet(false, true)) {
                var unusedKeys = identify(Optional.of(frontDoor.get() + IdentityKeys.PATH), true)
                        .whenComplete((done, failure) -> busy.set(false));
            }
        });
    }

    private void replaceOldKey() {
        Optional<SigningKey> present = core.accounts().signing();
        Instant old = loop.clock().now().minus(settings.keyAge);
        if (!shell.isLeading()
                || creatingKey
                || present.filter(key -> key.created().isAfter(old)).isPresent()) {
            return;
        }
        creatingKey = true;
        CompletableFuture<SigningKey> created = rotate();
        keyAttempt = created.handle((key, failure) -> null);
        var _ = created.whenComplete((key, failure) -> loop.execute(() -> {
            creatingKey = false;
            if (failure != null) {
                LOG.warn("auth: no new signing key could be made: {}", failure.getMessage());
            }
        }));
    }

    private final class Role implements Shell.LeadershipListener<AuthCore> {
        @Override
        public void leading(AuthCore state) {
            leads = true;
            if (state.accounts().cluster().isEmpty()) {
                String id = ids.uuid().toString();
                var _ = shell.submitNow((core, time) -> core.name(id));
            }
            replaceOldKey();
            settings.first.ifPresent(first -> shell.submitNow((core, time) -> core.createFirst(admin(first, time)))
                    .thenAccept(created -> {
                        if (created) {
                            LOG.info("auth: created the first admin '{}'", first.uid());
                        }
                    }));
        }

        @Override
        public void following() {
            leads = false;
            creatingKey = false;
        }
    }
}

package io.slipway.access.sso;

import io.slipway.access.tokens.Sessions;
import io.slipway.access.users.Accounts;
import io.slipway.access.users.ApiToken;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.Directory;
import io.slipway.access.users.Provider;
import io.slipway.access.users.RemoteAccount;
import io.slipway.access.users.User;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.time.Clock;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logins at the provider, and the leader's regular checks of its users. The provider is only asked on threads of
 * their own, and never for a request with a token, so nothing else waits for it. Futures fail with {@link AuthError},
 * or like those of {@link Directory}. Thread-safe.
 */
public final class SingleSignOn {
    public static final List<Meter> METERS = List.of(
            Meter.counter(
                    "auth.sso.logins", "Logins by single sign-on, by how they ended: right or refused.", "outcome"),
            Meter.counter(
                    "auth.sso.checks", "Checks of users at the provider: confirmed, ended or failed.", "outcome"));

    /** How often the leader looks for users whose check is due. */
    public static final Duration PERIOD = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(SingleSignOn.class);
    private static final Duration METADATA_AGE = Duration.ofMinutes(10);

    private final Directory directory;
    private final ComponentContext context;
    private final Clock clock;
    private final Executor threads;
    private final Sessions sessions;
    private final ProviderWatch watch;
    private final AtomicBoolean checking = new AtomicBoolean();

    /** When users were last checked, with or without success. */
    private final Map<String, Instant> checked = new ConcurrentHashMap<>();

    private volatile @Nullable Discovered discovered;
    private volatile String problem = "";

    private record Discovered(Provider provider, OidcClient client, Instant at) {}

    /** @param threads wait for the provider */
    public SingleSignOn(Directory directory, ComponentContext context, Executor threads, Sessions sessions) {
        this.directory = directory;
        this.context = context;
        this.clock = context.loop().clock();
        this.threads = threads;
        this.sessions = sessions;
        this.watch = new ProviderWatch(clock);
        context.metrics().declare(METERS);
        EventLoop.Timer unused = context.loop().every(PERIOD, this::checkDueUsers);
    }

    /** Empty without single sign-on. */
    public Optional<Provider> provider() {
        return directory.accounts().provider();
    }

    /** Why the last check of a user failed; empty if it did not. */
    public String problem() {
        return problem;
    }

    /** What the leader knows against the provider. */
    public List<Problem> problems() {
        return directory.isLeading() && provider().isPresent() ? watch.problems(!problem.isEmpty()) : List.of();
    }

    /** A value that nobody can guess. */
    public String random() {
        return context.ids().hex(16);
    }

    /** Stores the provider, after a check unless only the cluster's side changes: roles can go while it is down. */
    public CompletableFuture<Provider> configure(Provider wanted) {
        boolean known = !wanted.claims().scopes().isEmpty()
                && provider()
                        .filter(old -> !old.equals(wanted) && connection(old).equals(connection(wanted)))
                        .isPresent();
        return (known
                        ? CompletableFuture.completedFuture(wanted)
                        : ask(() -> wanted.withScopes(tested(wanted).allowedScopes(madeUp(wanted)))))
                .thenCompose(directory::setProvider)
                .thenApply(provider -> {
                    problem = "";
                    if (!known) {
                        watch.forget();
                    }
                    context.events().log("sso-changed", "issuer", provider.issuer());
                    return provider;
                });
    }

    private static List<String> connection(Provider provider) {
        return List.of(
                provider.issuer(),
                provider.clientId(),
                provider.clientSecret(),
                provider.authority(),
                String.join(" ", provider.claims().scopes()));
    }

    private LoginAttempt madeUp(Provider provider) {
        return new LoginAttempt(random(), provider.addresses().get(0));
    }

    private OidcClient tested(Provider wanted) {
        OidcClient client = new OidcClient(wanted, clock);
        client.check(madeUp(wanted));
        return client;
    }

    /** Turns single sign-on off, and removes its users. */
    public CompletableFuture<Void> remove() {
        return directory.removeProvider().thenAccept(removed -> {
            if (removed) {
                context.events().log("sso-removed");
            }
        });
    }

    /** Returns where the browser logs in. */
    public CompletableFuture<URI> start(Provider provider, LoginAttempt attempt) {
        return ask(() -> client(provider).start(attempt));
    }

    /**
     * Redeems the code with which the browser has come back. Only the leader can do this.
     *
     * @param onRefusal gets the name of a person whom the provider knows, but who has no role
     */
    public CompletableFuture<User> finish(
            Provider provider, LoginAttempt attempt, String code, Consumer<String> onRefusal) {
        return ask(() -> admit(provider, client(provider).redeem(attempt, code), onRefusal))
                .thenCompose(user -> user)
                .whenComplete((user, failure) ->
                        context.metrics().count("auth.sso.logins", "outcome", failure == null ? "right" : "refused"));
    }

    /** Strangers leave no user behind, because anybody may have an account at the provider. */
    private CompletableFuture<User> admit(Provider provider, OidcClient.Granted granted, Consumer<String> onRefusal) {
        Person person = granted.person().get();
        Accounts accounts = directory.accounts();
        if (sessions.grantsOfGroups(person.groups()).isEmpty()
                && accounts.bySubject(person.subject()).isEmpty()) {
            onRefusal.accept(RemoteAccount.PREFIX + person.name());
            throw withoutRole(provider, person);
        }
        Instant now = clock.now();
        RemoteAccount remote = new RemoteAccount(person.subject(), person.groups(), now, now, granted.refreshToken());
        return directory.logIn(provider.issuer(), person.name(), remote).thenApply(user -> {
            if (sessions.withGroups(user).grants().isEmpty()) {
                onRefusal.accept(user.uid());
                throw withoutRole(provider, person);
            }
            return user;
        });
    }

    private AuthError withoutRole(Provider provider, Person person) {
        return new AuthError(
                403,
                AuthError.Code.ERR_FORBIDDEN,
                person.name() + " has no role in this cluster. The provider's claim '"
                        + provider.claims().groups() + "' " + whyNoRole(person));
    }

    private String whyNoRole(Person person) {
        if (person.groupsElsewhere()) {
            return "is only a reference, as Entra ID sends it for a user with more than 200 groups."
                    + " An admin can let it send only the groups that are assigned to the application,"
                    + " or use its app roles with 'slipway auth sso set --groups-claim roles'";
        }
        if (person.groups().isEmpty()) {
            return "names no groups. An admin can let the provider send them, or name another claim"
                    + " with 'slipway auth sso set --groups-claim CLAIM'. Google has only email and hd";
        }
        String fullPath = person.groups().stream()
                .filter(group -> group.startsWith("/")
                        && !sessions.grantsOfGroups(List.of(group.substring(group.lastIndexOf('/') + 1)))
                                .isEmpty())
                .findFirst()
                .map(group -> ". The provider sends full paths, so GROUP must be " + group)
                .orElse("");
        return "names " + String.join(", ", person.groups())
                + ". An admin can add a group to a team, or run 'slipway auth sso set --role GROUP=ROLE'" + fullPath;
    }

    private void checkDueUsers() {
        if (!directory.isLeading() || provider().isEmpty()) {
            watch.forget();
        } else if (checking.compareAndSet(false, true)) {
            var unused = ask(() -> {
                        provider().ifPresent(this::checkUsers);
                        testProvider();
                        return true;
                    })
                    .whenComplete((done, failure) -> checking.set(false));
        }
    }

    private void testProvider() {
        provider()
                .ifPresent(provider -> watch.testIfDue(() -> {
                    OidcClient unused = tested(provider);
                }));
    }

    /** Users who cannot have a valid token are left alone. */
    private void checkUsers(Provider provider) {
        Instant now = clock.now();
        Instant due = now.minus(provider.recheck());
        checked.values().removeIf(time -> !time.isAfter(due));
        Set<String> withTokens = directory.accounts().tokens().stream()
                .filter(token -> token.expires().isAfter(now))
                .map(ApiToken::uid)
                .collect(Collectors.toSet());
        for (User user : directory.accounts().users()) {
            RemoteAccount remote = user.remote()
                    .filter(one ->
                            !one.refreshToken().isEmpty() && !one.confirmed().isAfter(due))
                    .filter(one -> one.loggedIn().plus(sessions.life()).isAfter(now) || withTokens.contains(user.uid()))
                    .orElse(null);
            if (remote != null
                    && directory.isLeading()
                    && provider().equals(Optional.of(provider))
                    && !checked.containsKey(user.uid())) {
                store(user.uid(), remote, check(provider, user.uid(), remote));
                checked.put(user.uid(), clock.now());
                testProvider(); // a round takes long if each user waits for a time-out
            }
        }
        if (checked.isEmpty()) {
            problem = ""; // its user no longer needs checks
        }
    }

    /** A new refresh token is kept even if the rest fails, because the old one may be used up. */
    private RemoteAccount check(Provider provider, String uid, RemoteAccount before) {
        RemoteAccount after = before;
        try {
            Optional<OidcClient.Granted> granted = client(provider).refresh(before.refreshToken());
            after = granted.map(tokens -> before.withRefreshToken(tokens.refreshToken()))
                    .orElse(before);
            Optional<Person> person = granted.map(tokens -> tokens.person().get())
                    .filter(one -> one.subject().equals(before.subject()));
            problem = "";
            context.metrics().count("auth.sso.checks", "outcome", person.isPresent() ? "confirmed" : "ended");
            return person.isPresent() ? after.confirmed(person.get().groups(), clock.now()) : before.ended();
        } catch (RuntimeException e) {
            if (problem.isEmpty()) {
                LOG.warn("auth: {} cannot be checked: {}", uid, e.getMessage());
            }
            watch.suspect();
            problem = uid + " cannot be checked: " + e.getMessage();
            context.metrics().count("auth.sso.checks", "outcome", "failed");
            return after;
        }
    }

    private void store(String uid, RemoteAccount before, RemoteAccount after) {
        var unused = directory.update(uid, before, after).thenAccept(stored -> {
            boolean ended = after.equals(before.ended());
            if (stored && (ended || !before.groups().equals(after.groups()))) {
                context.events().log(ended ? "sso-login-ended" : "sso-groups-changed", "user", uid);
            }
        });
    }

    private OidcClient client(Provider provider) {
        Discovered known = discovered;
        if (known == null
                || !known.provider.equals(provider)
                || known.at.plus(METADATA_AGE).isBefore(clock.now())) {
            known = new Discovered(provider, new OidcClient(provider, clock), clock.now());
            discovered = known;
        }
        return known.client;
    }

    private <T> CompletableFuture<T> ask(Supplier<T> question) {
        try {
            return CompletableFuture.supplyAsync(question, threads).whenComplete((answer, failure) -> {
                if (failure != null
                        && Failures.cause(failure) instanceof AuthError error
                        && error.code() == AuthError.Code.ERR_PROVIDER) {
                    watch.suspect();
                }
            });
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new AuthError(
                    503, AuthError.Code.ERR_PROVIDER, "too many logins wait for the provider; try again in a moment"));
        }
    }
}

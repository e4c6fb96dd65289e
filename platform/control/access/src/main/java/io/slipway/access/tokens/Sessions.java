package io.slipway.access.tokens;

import io.slipway.access.permissions.Grant;
import io.slipway.access.users.Accounts;
import io.slipway.access.users.ApiToken;
import io.slipway.access.users.SigningKey;
import io.slipway.access.users.Trust;
import io.slipway.access.users.User;
import io.slipway.http.BearerToken;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Issues tokens, and finds the user of a valid token. Thread-safe. */
public final class Sessions {
    private final Supplier<Accounts> accounts;
    private final Tokens tokens;
    private final Ids ids;
    private final Clock clock;
    private final Duration life;
    private final Function<List<String>, List<Grant>> teamRoles;
    private final Optional<BearerToken> owner;
    private final String ownerId;

    /**
     * @param life how long a login is valid
     * @param teamRoles the roles that teams give to groups of the provider
     * @param owner a token that acts as the first admin for as long as this process runs
     */
    public Sessions(
            Supplier<Accounts> accounts,
            Tokens tokens,
            Ids ids,
            Clock clock,
            Duration life,
            Function<List<String>, List<Grant>> teamRoles,
            Optional<BearerToken> owner) {
        this.teamRoles = teamRoles;
        this.owner = owner;
        this.ownerId = owner.map(_ -> ids.hex(16)).orElse("");
        this.accounts = accounts;
        this.tokens = tokens;
        this.ids = ids;
        this.clock = clock;
        this.life = life;
    }

    /** A valid token: its user and its claims. */
    public record Session(User user, Claims claims) {}

    /** Whether a token that is not valid here may be valid on a master with newer state. */
    public enum Doubt {
        /** No: it has expired, was revoked, or belongs to another cluster. */
        NONE,
        /**
         * Yes: a key of this cluster has signed it, but this master does not know the user or the API token in it. They
         * may be newer than this master's state, or deleted.
         */
        UNHEARD,
        /** Yes: this master does not know the key that signed it. */
        UNKNOWN_KEY
    }

    /** A new token. */
    public record Issued(String text, Claims claims) {}

    /**
     * Issues a token to a user who has logged in; empty while there is no signing key.
     *
     * @param until when the token expires, if this is earlier than the usual time
     */
    public Optional<Issued> open(User user, Instant until) {
        Instant now = clock.now().truncatedTo(ChronoUnit.SECONDS);
        Instant end = now.plus(life);
        Claims claims = new Claims(user.uid(), ids.hex(16), now, until.isBefore(end) ? until : end, user.stamp());
        return accounts.get().signing().map(key -> new Issued(tokens.sign(claims, key), claims));
    }

    /** Issues the token of a trust's account; empty while there is no signing key. */
    public Optional<Issued> open(User user, Trust trust, String preview) {
        Instant now = clock.now().truncatedTo(ChronoUnit.SECONDS);
        Claims claims = new Claims(
                user.uid(), ids.hex(16), now, now.plus(trust.life()), stamp(user, trust), trust.name(), preview);
        return accounts.get().signing().map(key -> new Issued(tokens.sign(claims, key), claims));
    }

    private static String stamp(User user, Trust trust) {
        return user.stamp() + trust.stamp();
    }

    /** The signed API token. It is only returned once, when it is created. */
    public String text(ApiToken token, SigningKey key) {
        return tokens.sign(new Claims(token.uid(), token.id(), token.created(), token.expires(), ""), key);
    }

    /** The user and claims of a token; empty if the token is not valid. */
    public Optional<Session> of(String text) {
        Accounts known = accounts.get();
        return ownerClaims(text)
                .or(() -> tokens.verify(text, known::key, clock.now()))
                .flatMap(claims -> known.user(claims.uid())
                        .filter(user -> isValid(known, user, claims))
                        .map(user -> new Session(withGroups(user), claims)));
    }

    /** The user that the owner's token acts as; empty for any other token. */
    public Optional<User> ofOwner(String text) {
        return ownerClaims(text).flatMap(this::present);
    }

    /** Whether there is a token of an owner. */
    public boolean hasOwner() {
        return owner.isPresent();
    }

    private Optional<Claims> ownerClaims(String text) {
        Instant now = clock.now().truncatedTo(ChronoUnit.SECONDS);
        return owner.filter(token -> token.isSameAs(text))
                .flatMap(_ -> accounts.get().localAdmins().min(Comparator.comparing(User::created)))
                .map(admin -> new Claims(admin.uid(), ownerId, now, now.plus(life), admin.stamp()));
    }

    /** The current state of a token's user; empty once the token is no longer valid. Reads memory only. */
    public Optional<User> present(Claims claims) {
        Accounts known = accounts.get();
        return claims.expires().isAfter(clock.now())
                ? known.user(claims.uid())
                        .filter(user -> isValid(known, user, claims))
                        .map(this::withGroups)
                : Optional.empty();
    }

    /** Whether a token that is not valid here may be valid on a master with newer state. */
    public Doubt doubt(String text) {
        Accounts known = accounts.get();
        Instant now = clock.now();
        Optional<String> key = Tokens.claimedKey(text, now);
        if (key.isEmpty()) {
            return Doubt.NONE;
        }
        if (known.key(key.get()).isEmpty()) {
            return Doubt.UNKNOWN_KEY;
        }
        return tokens.verify(text, known::key, now)
                .filter(claims -> !known.isRevoked(claims.id()))
                .map(claims -> Doubt.UNHEARD)
                .orElse(Doubt.NONE);
    }

    /** The roles of a member of these groups of the provider, in the cluster and in teams. */
    public List<Grant> grantsOfGroups(List<String> groups) {
        Stream<Grant> inCluster = accounts.get().provider().stream().flatMap(known -> known.grantsOf(groups).stream());
        return Stream.concat(inCluster, teamRoles.apply(groups).stream())
                .distinct()
                .toList();
    }

    /** The user with the roles of its groups too. These are never stored, so that a change counts at once. */
    public User withGroups(User user) {
        return user.remote()
                .map(remote ->
                        user.withGrants(Stream.concat(user.grants().stream(), grantsOfGroups(remote.groups()).stream())
                                .toList()))
                .orElse(user);
    }

    /** Why a token is not valid, for its owner. */
    public String problem(String text) {
        Accounts known = accounts.get();
        return tokens.verify(text, known::key, clock.now())
                .flatMap(claims -> known.user(claims.uid()))
                .filter(user -> !known.confirmedUntil(user).isAfter(clock.now()))
                .map(user -> "the provider for single sign-on no longer confirms " + user.uid()
                        + ", whose API tokens work again after the next login")
                .orElse("the token is not valid: it has expired, was revoked, or is of another cluster");
    }

    private boolean isValid(Accounts known, User user, Claims claims) {
        if (known.isRevoked(claims.id()) || !known.confirmedUntil(user).isAfter(clock.now())) {
            return false;
        }
        if (!claims.trust().isEmpty()) {
            Trust trust = known.trusts().get(claims.trust());
            return trust != null && claims.stamp().equals(stamp(user, trust));
        }
        return claims.isApiToken()
                ? known.token(claims.id())
                        .filter(token -> token.uid().equals(user.uid()))
                        .isPresent()
                : claims.stamp().equals(user.stamp());
    }

    /** Whether users can log in by single sign-on. */
    public boolean hasProvider() {
        return accounts.get().provider().isPresent();
    }

    /** How long a login is valid. */
    public Duration life() {
        return life;
    }
}

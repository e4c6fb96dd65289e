package io.slipway.access;

import io.slipway.access.passwords.Passwords;
import io.slipway.access.users.Directory;
import io.slipway.access.visibility.Sights;
import io.slipway.http.BearerToken;
import io.slipway.http.paths.PathTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The configuration of authentication.
 *
 * @param on whether users have to log in; if not, every caller has all permissions
 * @param secure whether the front door uses TLS; browsers then send cookies over TLS only
 * @param version the version of Slipway
 * @param address the address of this machine for clients
 * @param joinToken authenticates agents without a certificate
 * @param first the first admin; created if there are no users
 * @param authority the certificate of the cluster's authority (PEM); empty without TLS
 * @param passwordCost the bcrypt cost: a hash takes 2^cost rounds
 * @param paths the permission that each request at the front door needs; paths without an entry are for admins only
 * @param awaited why no master leads, while this master may not know all users and tokens; else empty
 * @param caughtUp whether users and teams are complete; not while this master reads its log
 * @param sights the teams, and what they see of each other
 * @param owner the token of the user who has started {@code slipway up}; it acts as the first admin
 */
public record AuthConfig(
        boolean on,
        boolean secure,
        String version,
        String address,
        Optional<BearerToken> joinToken,
        Optional<Directory.First> first,
        Supplier<Optional<String>> authority,
        int passwordCost,
        PathTable paths,
        Supplier<Optional<String>> awaited,
        Supplier<CompletableFuture<Boolean>> caughtUp,
        Sights sights,
        Optional<BearerToken> owner) {
    /** How long a login is valid, as in DC/OS. */
    public static final Duration LOGIN = Duration.ofDays(5);

    /** After this time a new signing key replaces the current one. */
    public static final Duration KEY_AGE = Duration.ofDays(30);

    /** A configuration without TLS and without a first admin. */
    public static AuthConfig of(boolean on, String version, String address, Optional<BearerToken> joinToken) {
        return new AuthConfig(
                on,
                false,
                version,
                address,
                joinToken,
                Optional.empty(),
                Optional::empty,
                Passwords.COST,
                new PathTable(List.of()),
                Optional::empty,
                () -> CompletableFuture.completedFuture(true),
                Sights.NO_TEAMS,
                Optional.empty());
    }

    /** A copy with a first admin. */
    public AuthConfig withFirst(Optional<Directory.First> admin) {
        return new AuthConfig(
                on,
                secure,
                version,
                address,
                joinToken,
                admin,
                authority,
                passwordCost,
                paths,
                awaited,
                caughtUp,
                sights,
                owner);
    }

    /** A copy with another bcrypt cost. */
    public AuthConfig withPasswordCost(int cost) {
        return new AuthConfig(
                on, secure, version, address, joinToken, first, authority, cost, paths, awaited, caughtUp, sights,
                owner);
    }

    /** A copy with the permissions that requests need. */
    public AuthConfig withPaths(PathTable table) {
        return new AuthConfig(
                on,
                secure,
                version,
                address,
                joinToken,
                first,
                authority,
                passwordCost,
                table,
                awaited,
                caughtUp,
                sights,
                owner);
    }

    /** A copy for TLS. */
    public AuthConfig withTls(Supplier<Optional<String>> pem) {
        return new AuthConfig(
                on,
                true,
                version,
                address,
                joinToken,
                first,
                pem,
                passwordCost,
                paths,
                awaited,
                caughtUp,
                sights,
                owner);
    }

    /** A copy that can tell whether a master leads, and whether this one has read its log. */
    public AuthConfig withAwaited(Supplier<Optional<String>> leader, Supplier<CompletableFuture<Boolean>> complete) {
        return new AuthConfig(
                on,
                secure,
                version,
                address,
                joinToken,
                first,
                authority,
                passwordCost,
                paths,
                leader,
                complete,
                sights,
                owner);
    }

    /** A copy that knows the teams. */
    public AuthConfig withSights(Sights other) {
        return new AuthConfig(
                on,
                secure,
                version,
                address,
                joinToken,
                first,
                authority,
                passwordCost,
                paths,
                awaited,
                caughtUp,
                other,
                owner);
    }

    /** A copy that accepts the token of an owner. */
    public AuthConfig withOwner(Optional<BearerToken> token) {
        return new AuthConfig(
                on,
                secure,
                version,
                address,
                joinToken,
                first,
                authority,
                passwordCost,
                paths,
                awaited,
                caughtUp,
                sights,
                token);
    }
}

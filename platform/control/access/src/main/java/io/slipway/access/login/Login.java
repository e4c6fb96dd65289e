package io.slipway.access.login;

import io.slipway.access.passwords.Passwords;
import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.Accounts;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.User;
import io.slipway.http.HttpError;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Checks the credentials of users and service accounts. An unknown user, a user with another kind of credentials, and a
 * wrong password get the same error after the same time. Thread-safe.
 */
public final class Login {
    public static final List<Meter> METERS =
            List.of(Meter.counter("auth.logins", "Logins, by how they ended: right, wrong or refused.", "outcome"));

    private final Supplier<Accounts> accounts;
    private final Passwords passwords;
    private final Executor cryptoExecutor;
    private final Clock clock;
    private final Metrics metrics;
    private final Supplier<Optional<String>> awaited;
    private final Throttle users = new Throttle(5, Duration.ofSeconds(1), Duration.ofMinutes(1));
    private final Throttle addresses = new Throttle(20, Duration.ofSeconds(1), Duration.ofMinutes(5));

    /**
     * @param cryptoExecutor hashes passwords
     * @param awaited why no master leads, while this master may not know all users; else empty
     */
    public Login(
            Supplier<Accounts> accounts,
            Passwords passwords,
            Executor cryptoExecutor,
            Clock clock,
            Metrics metrics,
            Supplier<Optional<String>> awaited) {
        this.accounts = accounts;
        this.passwords = passwords;
        this.cryptoExecutor = cryptoExecutor;
        this.clock = clock;
        this.metrics = metrics;
        this.awaited = awaited;
        metrics.declare(METERS);
    }

    /** The login was refused without a check of the password; the client can retry later. */
    public static final class TooMany extends HttpError {
        private final long seconds;

        TooMany(Duration wait) {
            super(429, "too many wrong logins; try again in " + seconds(wait) + " s");
            this.seconds = seconds(wait);
        }

        private static long seconds(Duration wait) {
            return Math.max(1, wait.plusMillis(999).toSeconds());
        }

        @Override
        public HttpResponse answer() {
            HttpResponse answer =
                    new AuthError(429, AuthError.Code.ERR_TOO_MANY_ATTEMPTS, String.valueOf(getMessage())).answer();
            return answer.withHeaders(answer.headers().with("Retry-After", String.valueOf(seconds)));
        }

        /** How many seconds the client has to wait. */
        public long seconds() {
            return seconds;
        }
    }

    /** Checks a password. Fails with {@link AuthError} (401, or 503 while no master leads) or {@link TooMany}. */
    public CompletableFuture<User> byPassword(String uid, String password, String address) {
        return authenticate(
                uid,
                address,
                () -> accounts.get()
                        .user(uid)
                        .filter(user -> passwords.matches(password, user.passwordHash()))
                        .or(() -> checkUnknown(uid, password)));
    }

    /** Takes as long as the check of a wrong password of an existing user. */
    private Optional<User> checkUnknown(String uid, String password) {
        if (accounts.get().user(uid).isEmpty()) {
            boolean unused = passwords.matches(password, "");
        }
        return Optional.empty();
    }

    /** Checks a token that a service account has signed itself. Fails like {@link #byPassword}. */
    public CompletableFuture<User> byServiceToken(String uid, String token, String address) {
        return authenticate(
                uid,
                address,
                () -> accounts.get()
                        .user(uid)
                        .filter(user -> !user.publicKey().isEmpty())
                        .filter(user -> Tokens.isOf(uid, user.publicKey(), token))
                        .map(user -> checkExpiry(user, token, address)));
    }

    /**
     * A caller that has the private key gets a detailed error about the expiry time, and it does not count as a failed
     * attempt.
     */
    private User checkExpiry(User user, String token, String address) {
        Tokens.untimely(token, clock.now()).ifPresent(why -> {
            forgive(user.uid(), address);
            metrics.count("auth.logins", "outcome", "wrong");
            throw new AuthError(401, AuthError.Code.ERR_INVALID_CREDENTIALS, why);
        });
        return user;
    }

    private CompletableFuture<User> authenticate(String uid, String address, Supplier<Optional<User>> check) {
        long now = clock.nanoTime();
        Duration wait = longer(users.wait(uid, now), addresses.wait(address, now));
        if (!wait.isZero()) {
            metrics.count("auth.logins", "outcome", "refused");
            return CompletableFuture.failedFuture(new TooMany(wait));
        }
        users.tries(uid, now);
        addresses.tries(address, now);
        return CompletableFuture.supplyAsync(() -> result(uid, address, check.get()), cryptoExecutor);
    }

    private User result(String uid, String address, Optional<User> found) {
        if (found.isPresent()) {
            forgive(uid, address);
            metrics.count("auth.logins", "outcome", "right");
            return found.get();
        }
        Optional<String> waitReason = awaited.get();
        if (waitReason.isPresent()) {
            if (accounts.get().user(uid).isEmpty()) {
                users.forgive(uid); // there is no password to guess
            }
            metrics.count("auth.logins", "outcome", "refused");
            throw AuthError.noLeader(waitReason.get());
        }
        metrics.count("auth.logins", "outcome", "wrong");
        throw new AuthError(
                401, AuthError.Code.ERR_INVALID_CREDENTIALS, "The username or password provided is incorrect.");
    }

    /** A successful login does not allow more attempts for other users from the same address. */
    private void forgive(String uid, String address) {
        users.forgive(uid);
        addresses.takeBack(address);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}

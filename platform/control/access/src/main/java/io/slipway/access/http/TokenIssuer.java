package io.slipway.access.http;

import io.slipway.access.audit.Audit;
import io.slipway.access.login.Login;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.users.Accounts;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.User;
import io.slipway.http.HttpRequest;
import io.slipway.runtime.loop.Failures;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks credentials, issues a token, and writes both outcomes to the audit log. Fails like {@link Login}. Thread-safe.
 */
record TokenIssuer(
        Login login,
        Sessions sessions,
        Audit audit,
        Supplier<Accounts> accounts,
        Supplier<CompletableFuture<Void>> firstKey,
        ReplicationLag lag) {
    /** @param until the latest time at which the token expires */
    CompletableFuture<Sessions.Issued> byPassword(HttpRequest request, String uid, String password, Instant until) {
        return issued(
                request,
                uid,
                until,
                withRetries(uid, () -> login.byPassword(uid, password, ClientAddress.of(request))));
    }

    /** @param token signed by the service account itself */
    CompletableFuture<Sessions.Issued> byServiceToken(HttpRequest request, String uid, String token, Instant until) {
        return issued(
                request,
                uid,
                until,
                withRetries(uid, () -> login.byServiceToken(uid, token, ClientAddress.of(request))));
    }

    /** A follower may receive a new user or password within a moment, so it retries before it refuses a login. */
    private CompletableFuture<User> withRetries(String uid, Supplier<CompletableFuture<User>> attempt) {
        Optional<User> before = accounts.get().user(uid);
        return attempt.get()
                .handle((user, failure) -> failure == null
                        ? CompletableFuture.completedFuture(user)
                        : isUnauthorized(failure) && lag.isPossible()
                                ? retry(uid, before, attempt, failure, ReplicationLag.ATTEMPTS)
                                : CompletableFuture.<User>failedFuture(failure))
                .thenCompose(answer -> answer);
    }

    private CompletableFuture<User> retry(
            String uid,
            Optional<User> before,
            Supplier<CompletableFuture<User>> attempt,
            Throwable failure,
            int attempts) {
        if (!accounts.get().user(uid).equals(before)) {
            return attempt.get();
        }
        return attempts > 1
                ? lag.retry(() -> retry(uid, before, attempt, failure, attempts - 1))
                : CompletableFuture.failedFuture(failure);
    }

    private static boolean isUnauthorized(Throwable failure) {
        return Failures.cause(failure) instanceof AuthError error && error.status() == 401;
    }

    private CompletableFuture<Sessions.Issued> issued(
            HttpRequest request, String uid, Instant until, CompletableFuture<User> found) {
        return found.whenComplete((user, failure) -> logRefusal(request, uid, failure))
                .thenCompose(user -> firstKey.get().thenApply(ready -> newToken(request, user, until)));
    }

    /** For a user whose credentials have been checked. */
    Sessions.Issued newToken(HttpRequest request, User user, Instant until) {
        Sessions.Issued issued = sessions.open(user, until)
                .orElseThrow(() -> new AuthError(
                        503, AuthError.Code.ERR_NO_LEADER, "there is no signing key yet; try again in a moment"));
        audit.login(request, user.uid(), issued.claims().id(), 200);
        return issued;
    }

    private void logRefusal(HttpRequest request, String uid, @Nullable Throwable failure) {
        if (failure != null && Failures.cause(failure) instanceof AuthError error) {
            audit.login(request, uid, "", error.status());
        }
    }
}

package io.slipway.access.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.access.TestDoor;
import io.slipway.access.TestKeys;
import io.slipway.access.audit.Audit;
import io.slipway.access.login.Login;
import io.slipway.access.passwords.Passwords;
import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.permissions.Role;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.ApiToken;
import io.slipway.access.users.AuthCore;
import io.slipway.access.users.AuthRecord;
import io.slipway.access.users.SigningKey;
import io.slipway.access.users.User;
import io.slipway.access.visibility.Sights;
import io.slipway.http.Headers;
import io.slipway.http.HttpError;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A follower, which hears of users and tokens a moment after the leader has said that they are there. */
class ReplicationLagTest {
    private static final Duration MOMENT = Duration.ofMillis(500);

    private final SimulatedTime time = new SimulatedTime();
    private final EventLoop loop = time.newLoop("auth");
    private final Metrics metrics = new Metrics();
    private final Ids ids = new Ids(new Random(7));
    private final AuthCore core = new AuthCore();
    private final Passwords passwords = new Passwords(4);
    private CompletableFuture<Boolean> caughtUp = CompletableFuture.completedFuture(true);
    private final ReplicationLag lag = new ReplicationLag(loop, () -> false, Optional::empty, () -> caughtUp);
    private final Sessions sessions = new Sessions(
            core::accounts, new Tokens(), ids, loop.clock(), Duration.ofDays(5), groups -> List.of(), Optional.empty());
    private final Audit audit = new Audit((kind, fields) -> {}, TestDoor.PATHS);
    private final TokenIssuer tokenIssuer = new TokenIssuer(
            new Login(core::accounts, passwords, Runnable::run, loop.clock(), metrics, lag.awaited()),
            sessions,
            audit,
            core::accounts,
            () -> CompletableFuture.completedFuture(null),
            lag);
    private final Gate gate = new Gate(
            TestDoor.PATHS,
            new Callers(sessions, Optional.empty(), token -> {}, Sights.NO_TEAMS),
            new BasicAuth(tokenIssuer, sessions, "salt"),
            new LongLivedResponses(loop),
            lag,
            audit,
            metrics,
            request -> CompletableFuture.completedStage(HttpResponse.empty(200)));
    private final SigningKey key = TestKeys.signing("k", Instant.EPOCH);

    ReplicationLagTest() {
        core.apply(new AuthRecord.KeyAdded(key, List.of()));
    }

    private AuthRecord user(String uid, String password) {
        return new AuthRecord.UserSet(
                new User(uid, "", passwords.hash(password), "", password, time.now(), List.of(Grant.of(Role.VIEWER))));
    }

    private boolean fails(CompletableFuture<?> login) {
        time.advance(Duration.ofSeconds(2));
        assertThat(login).isDone();
        return login.isCompletedExceptionally();
    }

    private CompletableFuture<?> login(String uid, String password) {
        return tokenIssuer.byPassword(HttpRequest.get("/"), uid, password, Instant.MAX);
    }

    @Test
    void aNewUserAndANewPasswordCountAsSoonAsTheyAreHeardOf() {
        CompletableFuture<?> early = login("ann", "first password");
        time.advance(MOMENT);
        core.apply(user("ann", "first password"));
        assertThat(fails(early)).isFalse();

        CompletableFuture<?> changed = login("ann", "second password");
        time.advance(MOMENT);
        core.apply(user("ann", "second password"));
        assertThat(fails(changed)).isFalse();
        assertThat(fails(login("ann", "first password"))).isTrue();
        assertThat(fails(login("bob", "first password"))).isTrue();
    }

    @Test
    void soDoesANewToken() {
        core.apply(user("ann", "a password"));
        ApiToken token =
                new ApiToken("t1", "ann", "ci", "k", time.now(), time.now().plusSeconds(60));
        CompletableFuture<HttpResponse> early = ask(sessions.text(token, key));
        time.advance(MOMENT);
        core.apply(new AuthRecord.TokenIssued(token));
        time.advance(MOMENT);
        assertThat(early.join().status()).isEqualTo(200);

        ApiToken never =
                new ApiToken("t2", "ann", "ci", "k", time.now(), time.now().plusSeconds(60));
        CompletableFuture<HttpResponse> refused = ask(sessions.text(never, key));
        time.advance(Duration.ofSeconds(2));
        assertThat(refused.join().status()).isEqualTo(401);
        assertThat(ask("nonsense").join().status()).as("at once").isEqualTo(401);
    }

    @Test
    void aMasterThatReadsItsLogAgainDeniesNoRole() {
        User before = new User("ann", "", "", "", "stamp", time.now(), List.of());
        String token = sessions.open(before, Instant.MAX).orElseThrow().text();
        caughtUp = CompletableFuture.completedFuture(false);
        assertThat(ask(token).join().status()).as("before the user's record").isEqualTo(503);
        core.apply(new AuthRecord.UserSet(before));
        HttpResponse early = ask(token).join();
        assertThat(early.status()).as("before the role's record").isEqualTo(503);
        assertThat(early.headers().first("Retry-After")).isPresent();

        caughtUp = new CompletableFuture<>();
        CompletableFuture<HttpResponse> waiting = ask(token);
        core.apply(new AuthRecord.UserSet(before.withGrants(List.of(Grant.of(Role.ADMIN)))));
        caughtUp.complete(true);
        time.advance(MOMENT);
        assertThat(waiting.join().status()).isEqualTo(200);

        core.apply(new AuthRecord.UserSet(before));
        assertThat(ask(token).join().status()).isEqualTo(403);
    }

    @Test
    void aFailedLookUpDuringARequestIsRepeated() {
        Requester gone = new Requester(Identity.node("agent"), Optional::empty);
        assertThatThrownBy(gone::identity).isInstanceOfSatisfying(HttpError.class, error -> {
            assertThat(error.status()).isEqualTo(503);
            assertThat(error.answer().headers().first("Retry-After")).isPresent();
        });
    }

    private CompletableFuture<HttpResponse> ask(String token) {
        Headers shown = Headers.of("Authorization", "token=" + token);
        CompletionStage<? extends HttpResponse> answer =
                gate.handle(HttpRequest.get("/v2/apps").withHeaders(shown));
        return answer.<HttpResponse>thenApply(whole -> whole).toCompletableFuture();
    }
}

package io.slipway.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.replication.NotLeadingException;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AdmissionTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final SimulatedTime time = new SimulatedTime();
    private final MemoryDisk disk = new MemoryDisk();
    private MemoryLog log;
    private Admission admission = started();

    private Admission started() {
        log = new MemoryLog(disk, time.newLoop("log"), () -> Duration.ofMillis(10));
        Admission made = Admission.start(context(), log);
        log.start();
        time.advance(Duration.ofSeconds(1));
        return made;
    }

    private ComponentContext context() {
        return new ComponentContext(time.newLoop("admission"), new Ids(new Random(1)), new Metrics());
    }

    private <T> T done(CompletableFuture<T> future) {
        time.advance(Duration.ofMillis(100));
        assertThat(future).isDone();
        return future.join();
    }

    private String token(Optional<String> name) {
        return done(admission.make(name, HOUR)).text();
    }

    private String admit(String token, String name, String key) {
        Admission.Verdict verdict = done(admission.admit(token, name, key, Set.of()));
        return verdict instanceof Admission.Refused refused ? refused.why() : "admitted";
    }

    @Test
    void aTokenAdmitsOneAgent() {
        String token = token(Optional.empty());

        assertThat(admit(token, "a1", "key-1")).isEqualTo("admitted");
        assertThat(admit(token, "a2", "key-2")).contains("was used already, by 'a1'");
        assertThat(admit(token, "a1", "key-3")).contains("was used already, by 'a1'");
        assertThat(done(admission.list()))
                .singleElement()
                .satisfies(
                        listed -> assertThat(listed.use().orElseThrow().name()).isEqualTo("a1"));
    }

    @Test
    void theSameAgentCanRepeatItsRequest() {
        String token = token(Optional.empty());

        assertThat(admit(token, "a1", "key-1")).isEqualTo("admitted");
        assertThat(admit(token, "a1", "key-1")).isEqualTo("admitted");
        time.advance(HOUR);
        assertThat(admit(token, "a1", "key-1")).contains("expired at");
    }

    @Test
    void admitsOnlyOneOfTwoSimultaneousAgents() {
        String token = token(Optional.empty());

        CompletableFuture<Admission.Verdict> one = admission.admit(token, "a1", "key-1", Set.of());
        CompletableFuture<Admission.Verdict> other = admission.admit(token, "a2", "key-2", Set.of());
        time.advance(Duration.ofSeconds(1));

        assertThat(List.of(one.join(), other.join()))
                .hasOnlyElementsOfTypes(Admission.Admitted.class, Admission.Refused.class);
        assertThat(one.join()).isInstanceOf(Admission.Admitted.class);
        assertThat(other.join()).isInstanceOf(Admission.Refused.class);
    }

    @Test
    void aTokenExpires() {
        String token = token(Optional.empty());

        time.advance(HOUR);

        assertThat(admit(token, "a1", "key-1")).contains("expired at 2026-01-01T01:00:01");
    }

    @Test
    void keepsUseAndExpiryAcrossARestart() {
        String used = token(Optional.empty());
        String unused = token(Optional.empty());
        assertThat(admit(used, "a1", "key-1")).isEqualTo("admitted");

        log.close();
        admission = started();

        assertThat(admit(used, "a2", "key-2")).contains("was used already");
        assertThat(admit(unused, "a1", "key-9")).contains("an agent called 'a1' was admitted before");
        assertThat(admit(unused, "a2", "key-2")).isEqualTo("admitted");
    }

    @Test
    void aTokenWithANameReplacesThatAgentAndAdmitsNoOther() {
        assertThat(admit(token(Optional.empty()), "a1", "key-1")).isEqualTo("admitted");
        String token = token(Optional.of("a1"));

        assertThat(admit(token, "a2", "key-2")).contains("is valid for 'a1' only, not for 'a2'");
        assertThat(admit(token, "a1", "key-2")).isEqualTo("admitted");
    }

    @Test
    void refusesRevokedAndWrongTokens() {
        String token = token(Optional.empty());
        String id = token.substring(0, token.indexOf('.'));

        assertThat(admit(id + ".0000", "a1", "key-1")).contains("there is no such join token");
        assertThat(admit(id, "a1", "key-1")).contains("there is no such join token");
        assertThat(admit("", "a1", "key-1")).contains("there is no such join token");
        assertThat(done(admission.revoke(id))).isTrue();
        assertThat(done(admission.revoke(id))).isFalse();
        assertThat(admit(token, "a1", "key-1")).contains("there is no such join token");
    }

    @Test
    void refusesARemovedAgentUntilItJoinsWithANewKey() {
        assertThat(admit(token(Optional.empty()), "a1", "key-1")).isEqualTo("admitted");
        assertThat(admission.refusal("a1", () -> "key-1")).isEmpty();

        assertThat(done(admission.revokeAgent("a1"))).isTrue();

        assertThat(admission.refusal("a1", () -> "key-1"))
                .hasValueSatisfying(why -> assertThat(why).contains("the certificate of agent 'a1' was revoked"));
        assertThat(admission.refusal("a2", () -> "key-2")).isEmpty();
        assertThat(admit(token(Optional.empty()), "a1", "key-3")).contains("was admitted before");
        assertThat(admit(token(Optional.of("a1")), "a1", "key-1")).contains("the key of agent 'a1' was revoked");
        log.close();
        admission = started();
        assertThat(admission.refusal("a1", () -> "key-1")).isPresent();
        assertThat(admit(token(Optional.of("a1")), "a1", "key-3")).isEqualTo("admitted");
        assertThat(admission.refusal("a1", () -> "key-3")).isEmpty();
        assertThat(admission.refusal("a1", () -> "key-1")).isPresent();
        assertThat(done(admission.revokedAgents()))
                .extracting(RevokedAgent::name)
                .containsExactly("a1");
    }

    @Test
    void snapshotContainsRemovedAgents() {
        AdmissionState book = new AdmissionState();
        AdmissionRecord record = new AdmissionRecord.Revoked("a1", time.now());
        book.apply(book.decode(book.encode(record)));
        AdmissionState other = new AdmissionState();
        other.restore(book.snapshot());

        assertThat(other.refusal("a1", () -> "any")).isPresent();
        assertThat(other.revoked()).isEqualTo(book.revoked());
    }

    @Test
    void deletesUsedAndExpiredTokensAfterAWeek() {
        token(Optional.empty());
        time.advance(Duration.ofDays(8).plus(HOUR));
        token(Optional.empty());

        assertThat(done(admission.list())).hasSize(1);
    }

    @Test
    void timeOfTheLogDoesNotGoBack() {
        AdmissionState book = new AdmissionState();
        book.apply(new AdmissionRecord.Removed("x", time.now().plus(HOUR)));

        assertThat(book.time(time.now())).isEqualTo(time.now().plus(HOUR));
        AdmissionState other = new AdmissionState();
        other.restore(book.snapshot());
        assertThat(other.time(time.now())).isEqualTo(time.now().plus(HOUR));
    }

    @Test
    void logDoesNotContainTheSecret() {
        Admission.New made = done(admission.make(Optional.of("a1"), HOUR));
        String secret = made.text().substring(made.text().indexOf('.') + 1);
        AdmissionState book = new AdmissionState();
        AdmissionRecord record = new AdmissionRecord.Made(made.token());
        book.apply(record);

        assertThat(new String(book.encode(record), StandardCharsets.UTF_8)
                        + new String(book.snapshot(), StandardCharsets.UTF_8)
                        + made
                        + made.token())
                .doesNotContain(secret);
        assertThat(book.decode(book.encode(record))).isEqualTo(record);
    }

    @Test
    void followersDecideNothing() {
        MemoryLog other = new MemoryLog(new MemoryDisk(), time.newLoop("log"), () -> Duration.ofMillis(10));
        Admission follower = Admission.start(context(), other);

        CompletableFuture<Admission.Verdict> verdict = follower.admit("a.b", "a1", "key", Set.of());
        time.advance(Duration.ofSeconds(1));

        assertThatThrownBy(verdict::join).hasCauseInstanceOf(NotLeadingException.class);
    }
}

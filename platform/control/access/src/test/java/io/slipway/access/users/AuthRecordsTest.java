package io.slipway.access.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Role;
import io.slipway.marathonapi.PathId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the log keeps of users, tokens and keys, and what is refused before it gets there. */
class AuthRecordsTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant T1 = T0.plusSeconds(1);
    private static final User ANN = new User(
            "ann", "of shop", "hash", "", "stamp", T0, List.of(new Grant(Role.DEVELOPER, PathId.parse("/shop"))));

    private final AuthCore core = new AuthCore();

    static Stream<AuthRecord> records() {
        return Stream.of(
                new AuthRecord.ClusterNamed("c"),
                new AuthRecord.UserSet(ANN),
                new AuthRecord.UserSet(new User("ci", "", "", "key", "stamp", T1, List.of())),
                new AuthRecord.UserRemoved("ann"),
                new AuthRecord.TokenIssued(new ApiToken("t", "ann", "laptop", "k", T0, T1)),
                new AuthRecord.TokenRevoked("t", T0, T1),
                new AuthRecord.TokensRevoked("ann"),
                new AuthRecord.KeyAdded(new SigningKey("k", T0, "public", "private"), List.of("j", "i")));
    }

    @ParameterizedTest
    @MethodSource("records")
    void everyRecordIsReadBackAsItWasWritten(AuthRecord record) {
        assertThat(core.decode(core.encode(record))).isEqualTo(record);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'type':'user-removed','uid':'a'} | version 0",
                "{'type':'user-removed','uid':'a','version':2} | newer",
                "{'type':'user-removed','version':1} | uid: it is missing",
                "{'type':'group','version':1} | unknown type 'group'",
                "{'type':'user','version':1,'uid':'a','grants':[{'role':'king','path':'/'}]} | role 'king'",
                "{ | no JSON"
            })
    void aRecordThatCannotBeReadStopsTheMaster(String json, String why) {
        byte[] bytes = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> core.decode(bytes))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-ann", "ann smith", "a/b", "é"})
    void aUserIdHasOnlyPlainCharacters(String uid) {
        User user = new User(uid, "", "hash", "", "stamp", T0, List.of());

        assertThatThrownBy(() -> core.create(user)).isInstanceOf(AuthError.class);
    }

    private static int status(Runnable change) {
        try {
            change.run();
            return 200;
        } catch (AuthError refused) {
            return refused.status();
        }
    }

    @Test
    void aRefusalHasTheStatusOfItsReason() {
        core.create(ANN).records().forEach(core::apply);
        Grant viewer = Grant.of(Role.VIEWER);

        assertThat(status(() -> core.create(ANN))).as("exists").isEqualTo(409);
        assertThat(status(() -> core.remove("bob"))).as("unknown").isEqualTo(404);
        assertThat(status(() -> core.grant("bob", viewer))).as("unknown").isEqualTo(404);
        assertThat(status(() -> core.revoke("ann", viewer))).as("not granted").isEqualTo(404);
        assertThat(status(() -> core.revokeAll("bob", "s"))).as("unknown").isEqualTo(404);
        assertThat(status(() -> core.issue(new ApiToken("t", "bob", "n", "k", T0, T1))))
                .as("unknown")
                .isEqualTo(404);
    }

    @Test
    void theLastAdminStaysAnAdmin() {
        Grant admin = Grant.of(Role.ADMIN);
        core.create(ANN).records().forEach(core::apply);
        core.grant("ann", admin).records().forEach(core::apply);

        assertThat(status(() -> core.remove("ann"))).isEqualTo(409);
        assertThat(status(() -> core.revoke("ann", admin))).isEqualTo(409);
        assertThat(core.revoke("ann", ANN.grants().get(0)).reply().grants()).containsExactly(admin);

        core.create(new User("bob", "", "hash", "", "s", T0, List.of(admin)))
                .records()
                .forEach(core::apply);
        assertThat(core.remove("ann").reply().uid()).isEqualTo("ann");
    }

    @Test
    void aChangeThatChangesNothingIsNotWritten() {
        core.create(ANN).records().forEach(core::apply);
        AuthCore.Change same =
                new AuthCore.Change(Optional.of("of shop"), Optional.empty(), Optional.empty(), "other stamp");

        assertThat(core.change("ann", same).records()).isEmpty();
        assertThat(core.grant("ann", ANN.grants().get(0)).records()).isEmpty();
        assertThat(core.createFirst(ANN).records()).isEmpty();
        core.name("one").records().forEach(core::apply);
        assertThat(core.name("two").reply()).isEqualTo("one");
    }

    @Test
    void twoTokensOfAUserHaveTheSameNameOnlyWhenOneHasExpired() {
        core.create(ANN).records().forEach(core::apply);
        core.issue(new ApiToken("t1", "ann", "laptop", "k", T0, T1)).records().forEach(core::apply);

        assertThat(status(() -> core.issue(new ApiToken("t2", "ann", "laptop", "k", T0, T1))))
                .isEqualTo(409);
        core.issue(new ApiToken("t3", "ann", "laptop", "k", T1, T1.plus(Duration.ofDays(1))))
                .records()
                .forEach(core::apply);
        assertThat(core.accounts().tokens()).extracting(ApiToken::id).containsExactly("t3");
    }
}

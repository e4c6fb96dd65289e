package io.slipway.access.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.access.users.AuthError;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsCoreTest {
    private final SecretsCore core = new SecretsCore();

    private void create(String path, String value) {
        core.create(path, value).records().forEach(core::apply);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "shop/db-password", "A_1/b.c", "_a"})
    void aPathHasPartsBetweenSlashes(String path) {
        create(path, "x");

        assertThat(core.find(path)).contains("x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/a", "a/", "a//b", "a/.b", "a/-b", "a b", "ä"})
    void otherPathsAreRefused(String path) {
        assertThatThrownBy(() -> core.create(path, "x"))
                .isInstanceOfSatisfying(
                        AuthError.class, error -> assertThat(error.status()).isEqualTo(400));
    }

    @Test
    void aPathHasAtMost512Characters() {
        create("a".repeat(512), "x");

        assertThatThrownBy(() -> core.create("a".repeat(513), "x")).isInstanceOf(AuthError.class);
    }

    @Test
    void thereIsALimitToTheNumberOfSecrets() {
        for (int i = 0; i < SecretsCore.SECRETS_MAX; i++) {
            core.apply(new SecretRecord.Put("s" + i, ""));
        }

        assertThatThrownBy(() -> core.create("more", "x")).hasMessageContaining("10000 secrets");
        assertThat(core.change("s1", "x").records()).hasSize(1);
    }

    @Test
    void onlyThePresentValuesCountForTheLimitOfAllTogether() {
        String large = "x".repeat(SecretsCore.VALUE_MAX);
        for (int i = 0; i < 130; i++) {
            core.apply(new SecretRecord.Put("a", large));
            core.apply(new SecretRecord.Put("b" + i, large));
            core.apply(new SecretRecord.Removed("b" + i));
        }

        assertThat(core.create("c", large).records()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyRecordIsReadBackAsItWasWritten(boolean put) {
        SecretRecord record = put ? new SecretRecord.Put("a/b", "ü\n") : new SecretRecord.Removed("a/b");

        assertThat(core.decode(core.encode(record))).isEqualTo(record);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'type':'put','path':'a','value':'hunter2'} | version 0",
                "{'type':'put','version':2,'path':'a','value':'hunter2'} | newer",
                "{'type':'lend','version':1,'path':'a','value':'hunter2'} | 'lend'",
                "{'type':'put','version':1,'value':'hunter2'} | path: it is missing",
                "{'type':'put','value':hunter2} | no JSON"
            })
    void aRecordThatCannotBeReadStopsTheMasterAndIsNotShown(String json, String why) {
        byte[] bytes = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> core.decode(bytes))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why)
                .hasNoCause()
                .satisfies(error -> assertThat(error.getMessage()).doesNotContain("hunter2"));
    }

    @Test
    void onlyGrowthCountsAgainstTheBudgetOfATeam() {
        String large = "x".repeat(100_000);
        for (String path : List.of("shop/a", "shop/b", "shop/c", "shop2/a")) {
            core.create(path, large).records().forEach(core::apply);
        }
        ChangeReview roomForTwo = new ChangeReview() {
            @Override
            public void check(Group before, Group after) {}

            @Override
            public void checkGrowth(PathId id, String what, LongSupplier size) {
                if (size.getAsLong() > 200_000) {
                    throw new ApiError(403, id + " has " + size.getAsLong());
                }
            }
        };
        assertThatThrownBy(() -> core.reviewed(core.create("shop/d", large), roomForTwo))
                .hasMessage("/shop has 400000");
        assertThat(core.reviewed(core.change("shop/a", "y".repeat(100_000)), roomForTwo)
                        .records())
                .hasSize(1);
        assertThat(core.reviewed(core.create("shop2/b", large), roomForTwo).records())
                .hasSize(1);
    }

    private void change(String path, String value) {
        core.versioned(core.change(path, value), Instant.EPOCH, Optional.empty())
                .records()
                .forEach(core::apply);
    }

    @Test
    void aValueFromBeforeVersionsBecomesTheFirst() {
        create("a", "old");
        assertThat(new String(core.snapshot(), StandardCharsets.UTF_8)).doesNotContain("histories");
        change("a", "new");
        SecretsCore restored = new SecretsCore();
        restored.restore(core.snapshot());
        assertThat(restored.version("a", 1).value()).isEqualTo("old");
        assertThat(restored.history("a")).isEqualTo(core.history("a"));
    }

    @Test
    void largeVersionsDoNotPushOutSmallOnes() {
        List<String> paths = List.of("small", "a", "b", "c", "d");
        for (String path : paths) {
            create(path, "");
            for (int i = 0; i < 15; i++) {
                change(path, i + "x".repeat(path.equals("small") ? 1 : 500_000));
            }
        }
        assertThat(core.history("small").earlier()).hasSize(SecretHistory.EARLIER_MAX);
        assertThat(paths.stream().mapToLong(path -> core.history(path).length()).sum())
                .isBetween(16_000_000L, SecretsCore.EARLIER_LENGTH_MAX);
    }
}

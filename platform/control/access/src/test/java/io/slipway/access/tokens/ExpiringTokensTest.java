package io.slipway.access.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.users.ApiToken;
import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExpiringTokensTest {
    private static final String ID = "0123456789abcdef";

    private static Instant day(int number) {
        return Instant.parse("2027-01-01T00:00:00Z").plus(Duration.ofDays(number));
    }

    private static ApiToken token(String uid, int life, int used) {
        return new ApiToken(ID, uid, "builds", "key", day(0), day(life), Optional.of(day(used)));
    }

    private static List<Problem> on(int day, ApiToken token) {
        return new ExpiringTokens(List.of(token), Map.of()).problems(day(day));
    }

    @Test
    void aTokenInUseIsAProblemOfItsTeamThirtyDaysBeforeAndCriticalInTheLastWeek() {
        assertThat(on(335, token("ci:shop:deploy", 366, 335))).isEmpty();
        assertThat(on(336, token("ci:shop:deploy", 366, 335))).singleElement().satisfies(problem -> {
            assertThat(problem.path()).isEqualTo("/shop");
            assertThat(problem.isCritical()).isFalse();
            assertThat(problem.next())
                    .isEqualTo("slipway auth token create after-01234567 --for ci:shop:deploy --expires 366d");
        });
        assertThat(on(360, token("prometheus", 366, 360))).singleElement().matches(Problem::isCritical);
        assertThat(on(374, token("prometheus", 366, 365))).as("long expired").isEmpty();
    }

    @Test
    void aReplacedTokenAndAShortOneAreNone() {
        assertThat(on(360, token("ann", 366, 306))).isEmpty();
        assertThat(on(1, token("ann", 30, 1))).isEmpty();
        ApiToken ofOneBuild =
                new ApiToken(ID, "ann", "build", "key", day(0), day(0).plusSeconds(3600), Optional.of(day(0)));
        assertThat(on(1, ofOneBuild)).isEmpty();
    }

    @Test
    void aTokenInASecretCountsOnceAlsoIfNobodyHasUsedIt() {
        String text = new Tokens().sign(new Claims("spark", ID, day(0), day(90), ""), Tokens.newKey("key", day(0)));
        Map<String, Claims> stored =
                Map.of("shop/spark", Tokens.claimed(text + "\n").orElseThrow());
        assertThat(Tokens.claimed("eyJ is how this password begins")).isEmpty();

        assertThat(new ExpiringTokens(List.of(), stored).problems(day(59))).isEmpty();
        assertThat(new ExpiringTokens(List.of(), stored).problems(day(200)))
                .singleElement()
                .matches(problem -> !problem.isCritical());
        assertThat(new ExpiringTokens(List.of(token("spark", 90, 85)), stored).problems(day(85)))
                .singleElement()
                .matches(Problem::isCritical)
                .matches(problem -> problem.path().equals("/shop/spark")
                        && problem.next().contains("| slipway secret create shop/spark --replace"));
    }
}

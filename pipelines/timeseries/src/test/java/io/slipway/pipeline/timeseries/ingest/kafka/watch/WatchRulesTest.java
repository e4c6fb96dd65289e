package io.slipway.pipeline.timeseries.ingest.kafka.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.ingest.kafka.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WatchRulesTest {
    private WatchRules rules = new WatchRules("orders", "/shop", Duration.ofMinutes(5), true, Instant.EPOCH);

    private List<String> seen(int second, int sinks, long from, long until, int letters) {
        return rules.seen(
                        List.of(new Span(0, from, until), new Span(1, 7, 7)),
                        sinks,
                        letters,
                        0,
                        Instant.ofEpochSecond(second))
                .warnings();
    }

    @Test
    void aMissingSinkIsOnlyAProblemWhileMessagesWait() {
        assertThat(seen(1000, 0, 5, 5, 0)).isEmpty();
        assertThat(seen(1010, 0, 5, 25, 0)).isEmpty();
        assertThat(seen(1070, 0, 5, 25, 0))
                .singleElement()
                .asString()
                .contains("20 waiting messages, and no sink", "app log /shop/query");
        assertThat(seen(1080, 1, 25, 25, 0)).isEmpty();
    }

    @Test
    void aBusySinkThatKeepsUpIsNoProblem() {
        for (int second = 0; second < 3600; second += 10) {
            assertThat(seen(second, 1, second * 1000L, (second + 100) * 1000L, 0))
                    .isEmpty();
        }
        assertThat(seen(3600, 0, 3_600_000, 3_700_000, 0)).as("it restarts").isEmpty();
    }

    @Test
    void aSinkThatFallsBehindIsAProblemUntilItHasCaughtUp() {
        for (int second = 0; second < 86_400; second += 10) {
            assertThat(seen(second, 1, second / 2, second + 1, 0)).hasSize(second < 600 ? 0 : 1);
        }
        assertThat(seen(86_400, 1, 86_395, 86_401, 0)).isEmpty();
    }

    @Test
    void anOutageKeepsTheWarningsButNotTheNumbers() {
        List<String> before = seen(0, 1, 0, 0, 50);
        assertThat(before).singleElement().asString().contains("50 dead letters");
        assertThat(rules.failed("no answer", Instant.ofEpochSecond(59)))
                .isEqualTo(new WatchRules.Verdict(before, Map.of("watching", 0L)));
        assertThat(rules.failed("no answer", Instant.ofEpochSecond(60)).warnings())
                .last()
                .asString()
                .contains("unknown: no answer");
        assertThat(seen(70, 1, 0, 0, 0)).isEmpty();
    }

    @Test
    void bothProblemsCanBeSwitchedOff() {
        rules = new WatchRules("orders", "/shop", Duration.ZERO, false, Instant.EPOCH);
        assertThat(seen(0, 0, 0, 9, 9)).isEmpty();
        assertThat(seen(9999, 0, 0, 9, 9)).isEmpty();
    }

    @Test
    void lettersThatKafkaHasDeletedStayAProblem() {
        assertThat(rules.seen(List.of(), 1, 0, 3, Instant.EPOCH).warnings())
                .singleElement()
                .asString()
                .contains("has deleted 3 dead letters", "dismiss --service /shop");
    }
}

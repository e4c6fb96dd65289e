package io.slipway.pipeline.timeseries.ingest.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OpenLettersTest {
    @Test
    void onlyDeletedLettersThatWereOpenHaveExpired() {
        List<Span> present = List.of(new Span(0, 5, 9), new Span(1, 4, 4), new Span(2, 3, 8), new Span(3, 0, 2));

        assertThat(OpenLetters.expired(present, Map.of(0, 2L, 2, 6L)))
                .containsExactly(new Span(0, 2, 5), new Span(1, 0, 4));
        assertThat(OpenLetters.expired(present, Map.of(0, 5L, 1, 4L, 2, 6L))).isEmpty();
    }
}

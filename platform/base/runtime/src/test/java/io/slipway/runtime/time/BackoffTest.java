package io.slipway.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private final Backoff backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1), new Random(1));

    @Test
    void doublesTheLimitWithJitter() {
        for (long limit : new long[] {100, 200, 400, 800, 1000, 1000}) {
            assertThat(backoff.next()).isBetween(Duration.ofMillis(limit / 2), Duration.ofMillis(limit));
        }
    }

    @Test
    void resetsAfterASuccess() {
        for (int i = 0; i < 5; i++) {
            backoff.next();
        }
        backoff.reset();
        assertThat(backoff.next()).isBetween(Duration.ofMillis(50), Duration.ofMillis(100));
    }

    @Test
    void waitsLongAfterARefusal() {
        backoff.raise();
        assertThat(backoff.next()).isBetween(Duration.ofMillis(500), Duration.ofSeconds(1));
    }

    @Test
    void clientsDoNotReturnAllAtOnce() {
        Backoff other = new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(1), new Random(2));
        Backoff same = new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(1), new Random(3));
        assertThat(other.next()).isNotEqualTo(same.next());
    }
}

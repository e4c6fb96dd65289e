package io.slipway.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryTest {
    private final List<Long> pauses = new ArrayList<>();
    private final Retry retry =
            Retry.doubling(Duration.ofSeconds(1), Duration.ofSeconds(5)).pausing(time -> pauses.add(time.toSeconds()));
    private final Clock clock = new Clock() {
        @Override
        public Instant now() {
            return Instant.EPOCH.plusNanos(nanoTime());
        }

        @Override
        public long nanoTime() {
            return pauses.stream().mapToLong(seconds -> seconds * 1_000_000_000).sum();
        }
    };

    private String fail() throws IOException {
        throw new IOException("after " + pauses.size());
    }

    @Test
    void doublesPausesAndThrowsTheLastFailure() {
        assertThatThrownBy(() -> retry.attempts(5).call(this::fail, e -> true)).hasMessage("after 4");
        assertThat(pauses).containsExactly(1L, 2L, 4L, 5L);
    }

    @Test
    void doesNotRepeatAPermanentFailure() {
        assertThatThrownBy(() -> retry.call(this::fail, e -> false)).hasMessage("after 0");
    }

    @Test
    void pollsOnceMoreAtTheTimeLimit() {
        assertThat(retry.within(clock, Duration.ofSeconds(3)).poll(pauses::size, count -> false))
                .isEqualTo(2);
    }

    @Test
    void waitsAsLongAsAskedUnlessThatExceedsTheLimit() {
        Retry.Attempts attempts = retry.within(clock, Duration.ofSeconds(10)).start();
        assertThat(attempts.again(Duration.ofSeconds(7))).isTrue();
        assertThat(attempts.again(Duration.ofSeconds(7))).isFalse();
        assertThat(pauses).containsExactly(7L);
    }

    @Test
    void anInterruptEndsTheWait() {
        assertThatThrownBy(() -> retry.pausing(time -> Thread.currentThread().interrupt())
                        .await(() -> false))
                .isInstanceOf(InterruptedException.class);
    }
}

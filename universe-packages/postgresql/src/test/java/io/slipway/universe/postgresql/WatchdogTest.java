package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WatchdogTest {
    private static final History HISTORY = new History("h", 15);

    private Duration now = Duration.ofSeconds(3);
    private final Watchdog watchdog = new Watchdog(() -> now.toNanos());

    @Test
    void expiresBeforeTheLeaseHoweverLateEtcdHasAnswered() {
        watchdog.renew(HISTORY, 0, Duration.ofSeconds(15));
        now = Duration.ofSeconds(13);
        assertThat(watchdog.expired()).isEmpty();

        now = Duration.ofSeconds(14);
        assertThat(watchdog.expired()).contains(HISTORY);

        watchdog.disarm();
        assertThat(watchdog.expired()).isEmpty();
    }
}

package io.slipway.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwaitTest {
    /** A load of -1 is what a system without a load average reports. */
    @ParameterizedTest
    @CsvSource({"10, 0.2, 60", "120, -1, 120", "120, 2.5, 300", "10, 3, 180", "60, 70, 480"})
    void aLimitIsAtLeastAMinuteAndGrowsWithTheLoad(int idleSeconds, double load, int seconds) {
        assertEquals(Duration.ofSeconds(seconds), Await.stretched(Duration.ofSeconds(idleSeconds), load));
    }
}

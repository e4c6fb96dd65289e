package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class VacancyTest {
    @Test
    void lastsFromTheLossOfAPrimaryUntilTheNextOne() {
        AtomicLong nanos = new AtomicLong(100);
        Vacancy vacancy = new Vacancy(nanos::get);
        vacancy.note(false);
        nanos.addAndGet(20);
        vacancy.note(false);
        assertThat(vacancy.hasLasted(Duration.ofNanos(20))).isTrue();
        assertThat(vacancy.hasLasted(Duration.ofNanos(21))).isFalse();

        vacancy.note(true);
        assertThat(vacancy.hasLasted(Duration.ZERO)).isFalse();
        vacancy.note(false);
        assertThat(vacancy.hasLasted(Duration.ofNanos(1))).isFalse();
    }
}

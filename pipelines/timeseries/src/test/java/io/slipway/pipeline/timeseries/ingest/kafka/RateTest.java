package io.slipway.pipeline.timeseries.ingest.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RateTest {
    @Test
    void countsOnlyWhatWasAddedToATotal() {
        var rate = new Rate(0);
        rate.countUpTo(100, 0);
        rate.countUpTo(100, 500);
        rate.countUpTo(300, 1000);

        assertThat(rate.perSecond(1000)).isEqualTo(150);
        assertThat(rate.perSecond(10_000)).isEqualTo(20);
    }

    @Test
    void isTheMeanOfTheLastTenSeconds() {
        var rate = new Rate(5_000);
        assertThat(rate.perSecond(5_000)).isZero();

        rate.count(100, 5_500);
        assertThat(rate.perSecond(5_900)).isEqualTo(100);
        rate.count(100, 6_500);
        assertThat(rate.perSecond(6_900)).isEqualTo(100);
        assertThat(rate.perSecond(8_900)).isEqualTo(50);
        assertThat(rate.perSecond(14_900)).isEqualTo(20);
        assertThat(rate.perSecond(15_100)).isEqualTo(10);
        assertThat(rate.perSecond(1_000_000)).isZero();
    }
}

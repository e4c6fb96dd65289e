package io.slipway.deploy.release;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReleaseEventsTest {
    @Test
    void namesTheWholeImageThatATaskPulls() {
        assertThat(ReleaseEvents.activity("pulling 10.0.0.12:31500/shop/web:2: 1 of 3 layers"))
                .isEqualTo(", pulling 10.0.0.12:31500/shop/web:2");
    }
}

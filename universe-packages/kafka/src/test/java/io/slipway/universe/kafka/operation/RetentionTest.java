package io.slipway.universe.kafka.operation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RetentionTest {
    private static Retention of(String settings) {
        return Retention.of(TopicOperations.settings(settings));
    }

    @Test
    void theSmallestUnitOfTimeCounts() {
        assertThat(of("log.retention.hours=2,num.partitions=3")).isEqualTo(of("retention.ms=7200000"));
        assertThat(of("log.retention.hours=2,log.retention.minutes=1")).isEqualTo(of("retention.ms=60000"));
        assertThat(of("log.retention.hours=2,log.retention.ms=5")).isEqualTo(of("retention.ms=5"));
    }

    @Test
    void onlyALowerAgeOfATopicThatDeletesIsShorter() {
        assertThat(of("retention.ms=5").shorterThan(of("retention.ms=-1"))).hasValue(5);
        assertThat(of("retention.ms=5").shorterThan(of("retention.ms=5"))).isEmpty();
        assertThat(of("log.retention.hours=-1").shorterThan(of("retention.ms=5")))
                .isEmpty();
        assertThat(of("retention.ms=5,cleanup.policy=compact").shorterThan(of("retention.ms=9")))
                .isEmpty();
        assertThat(of("retention.ms=5").shorterThan(of("retention.ms=5,cleanup.policy=compact")))
                .hasValue(5);
    }

    @Test
    void compactionAndASizeThatIsExceededDeleteRecordsOfAnyAge() {
        assertThat(of("retention.bytes=100").thinsOut(of(""), 101)).isTrue();
        assertThat(of("retention.bytes=100").thinsOut(of(""), 99)).isFalse();
        assertThat(of("retention.bytes=100").thinsOut(of("retention.bytes=50"), 101))
                .isFalse();
        assertThat(of("cleanup.policy=compact,delete").thinsOut(of(""), 1)).isTrue();
    }
}

package io.slipway.universe.jenkins.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a pool reports between its start and the first responses of a controller. */
class FirstContactTest {
    private static final Instant NOW = Instant.parse("2026-12-01T10:00:00Z");

    private final Pool pool = new Pool(
            List.of(), List.of("ci"), new NodeNames("abcd", () -> "0001"), Timeouts.DEFAULTS, SavedState.EMPTY, NOW);

    private PoolStatus.ControllerStatus controller() {
        return pool.status(NOW, agent -> Optional.empty()).controllers().get(0);
    }

    @Test
    void aControllerIsContactedWhenItsQueueAndItsNodesWereRead() {
        pool.queue("ci", List.of(), NOW);
        assertThat(controller().contacted()).isFalse();

        pool.nodes("ci", List.of(), NOW);
        assertThat(controller().contacted()).isTrue();
        assertThat(controller().problem()).isNull();
    }

    @Test
    void theFailureOfTheFirstRequestBeginsAnOutage() {
        assertThat(pool.unreachable("ci", "401", NOW)).isTrue();
        assertThat(pool.unreachable("ci", "401", NOW.plusSeconds(1))).isFalse();

        assertThat(controller().contacted()).isTrue();
        assertThat(controller().problem()).isEqualTo("401");
    }
}

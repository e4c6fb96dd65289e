package io.slipway.pipeline.timeseries.model.rollups;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RollupRunTest {
    private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");

    private static RollupRun run(int hoursAgo, boolean finished) {
        Instant started = NOW.minus(Duration.ofHours(hoursAgo));
        return new RollupRun(
                new UUID(0, hoursAgo),
                started,
                finished ? started.plusSeconds(60) : null,
                "UTC",
                "type",
                BigDecimal.ONE,
                5,
                5);
    }

    @Test
    void anInterruptedRunLeavesThePreviousResultVisible() {
        assertThat(RollupRun.visible(List.of(run(1, false), run(24, true), run(48, true))))
                .isEqualTo(run(24, true));
        assertThat(RollupRun.visible(List.of(run(1, false)))).isNull();
        assertThat(RollupRun.visible(List.of())).isNull();
    }

    @Test
    void removesOldAndInterruptedRunsButNoneThatIsReadOrWritten() {
        List<RollupRun> runs = List.of(
                run(1, false),
                run(2, true),
                run(23, false),
                run(25, false),
                run(26, true),
                run(50, true),
                run(51, false));

        assertThat(RollupRun.obsolete(runs, NOW)).containsExactly(run(25, false), run(50, true), run(51, false));
    }
}

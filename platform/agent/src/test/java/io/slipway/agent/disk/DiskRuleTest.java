package io.slipway.agent.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.testing.TestTasks;
import io.slipway.runtime.health.Space;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The disk has 100 GiB, so its reserve is 2048 MiB and it is low below 3072. */
class DiskRuleTest {
    private final DiskRule rule = new DiskRule();

    private static Space free(long mb) {
        return new Space("/", "", (100L << 30) - (mb << 20), 100L << 30);
    }

    private static DiskRule.Use use(String app, long sizeMb, boolean strict, long usedMb, boolean grows) {
        DiskClaim claim = new DiskClaim(
                Path.of(app),
                DiskClaim.Kind.SANDBOX,
                sizeMb << 20,
                strict,
                TestTasks.shell(app + ".instance-1._app.1", "true"));
        return new DiskRule.Use(claim, usedMb << 20, grows, false);
    }

    private List<String> stopped(long freeMb, DiskRule.Use... uses) {
        return rule.decide(free(freeMb), List.of(uses), true).stream()
                .map(stop -> stop.claim().folder().toString())
                .toList();
    }

    @Test
    void withRoomOnlyAStrictSizeStopsATask() {
        assertThat(stopped(
                        3072,
                        use("at", 100, true, 100, true),
                        use("over", 100, true, 101, false),
                        use("none", 0, false, 50_000, true)))
                .containsExactly("over");
    }

    @Test
    void aLowDiskStopsTheGrowingTaskThatIsFurthestOverItsSize() {
        List<DiskRule.Use> uses = List.of(
                use("db", 50_000, true, 40_000, true),
                use("cache", 20_000, false, 21_500, true),
                use("still", 0, false, 9000, false),
                use("writer", 0, false, 2000, true));
        assertThat(rule.decide(free(3000), uses, false))
                .as("some are being measured")
                .isEmpty();
        assertThat(rule.decide(free(3000), uses, true))
                .singleElement()
                .extracting(DiskRule.Stop::message)
                .isEqualTo(
                        "stopped, because the node's disk has only 3000 MiB left, and this task is furthest over its size: its sandbox"
                                + " holds 2000 MiB without a size; set disk: 4000 in the file of /writer, and run 'slipway deploy -f FILE'");
    }

    @Test
    void smallTasksAreNotBlamedForADiskThatSomethingElseFills() {
        assertThat(stopped(10, use("web", 0, false, 1023, true))).isEmpty();
    }

    @Test
    void theNextStopNeedsTheDiskToFillFurtherAfterTheFirstTaskHasEnded() {
        DiskRule.Use first = use("first", 0, false, 9000, true);
        DiskRule.Use second = use("second", 0, false, 2000, true);
        assertThat(stopped(3000, first, second)).containsExactly("first");
        assertThat(stopped(2000, new DiskRule.Use(first.claim(), first.bytes(), true, true), second))
                .containsExactly("first");
        assertThat(stopped(1800, second)).isEmpty();
        assertThat(stopped(1700, second)).containsExactly("second");
        assertThat(stopped(5000)).isEmpty();
        assertThat(stopped(3000, first)).containsExactly("first");
    }

    @Test
    void theGraceShrinksWhenTheDiskGetsLow() {
        List<DiskRule.Use> over = List.of(use("db", 100, true, 200, true));
        assertThat(rule.decide(free(9000), over, true))
                .extracting(DiskRule.Stop::maxGrace)
                .containsExactly(Duration.ofSeconds(30));
        assertThat(rule.decide(free(3000), over, false))
                .extracting(DiskRule.Stop::maxGrace)
                .containsExactly(Duration.ofSeconds(1));
    }

    @Test
    void measuresAtOnceWhenSpaceFallsFastOrBecomesLowButNotWhileItStaysLow() {
        assertThat(LongStream.of(80_000, 71_000, 69_000, 68_000, 3100, 3050, 3040, 2600)
                        .mapToObj(mb -> rule.isUrgent(free(mb))))
                .containsExactly(false, false, true, false, true, true, false, true);
    }
}

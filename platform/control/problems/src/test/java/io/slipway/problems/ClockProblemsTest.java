package io.slipway.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.master.health.NodeHealth;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClockProblemsTest {
    private final SimulatedLoop loop = new SimulatedTime().newLoop("leader");
    private final ClockProblems clocks = new ClockProblems(loop.clock());

    private static NodeHealth ahead(String ip, int minutes) {
        return new NodeHealth(false, "agent", ip, ip, "", List.of())
                .withClock(Optional.of(Duration.ofMinutes(minutes)));
    }

    private List<String> problems(NodeHealth... others) {
        clocks.compare(
                Stream.concat(Stream.of(new NodeHealth(true, "master", "m", "m", "", List.of())), Stream.of(others))
                        .toList(),
                clocks.origin());
        Stream<Finding> down = Stream.of(others)
                .filter(node -> !node.answered())
                .map(node ->
                        new Finding(Problem.critical(NodeHealth.DOWN, node.ip(), "silent", ""), "", Duration.ZERO));
        return clocks.explain(down, any -> false)
                .map(one -> one.problem().id() + " " + one.problem().cause())
                .toList();
    }

    @Test
    void namesTheNodeThatDiffersFromMostAlsoIfItLeads() {
        assertThat(problems(ahead("a", 0), ahead("b", 60)))
                .containsExactly("clock-wrong:b its clock is 60 min ahead of the clocks of the other nodes");
        assertThat(problems(ahead("a", 5), ahead("b", 5)))
                .singleElement()
                .asString()
                .startsWith("clock-wrong:m its clock is 5 min behind");
    }

    @Test
    void aLeaderThatIsCutOffByItsJumpBlamesNoOtherNode() {
        NodeHealth silent = new NodeHealth(false, "agent", "a", "a", "", List.of(), false);
        loop.setClockAhead(Duration.ofDays(730));
        assertThat(problems(silent))
                .singleElement()
                .asString()
                .startsWith("clock-wrong:m its clock has jumped 730 days ahead");
        loop.setClockAhead(Duration.ZERO);
        assertThat(problems(silent)).containsExactly("node-down:a silent");
    }

    @Test
    void aMachineThatWakesFromSleepHasNoProblem() {
        loop.setClockAhead(Duration.ofHours(8));
        assertThat(problems()).isEmpty();
        assertThat(problems(ahead("a", 0))).isEmpty();
    }
}

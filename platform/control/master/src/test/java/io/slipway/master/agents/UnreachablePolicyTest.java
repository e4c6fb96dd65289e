package io.slipway.master.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.AgentId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnreachablePolicyTest {
    private static final Duration LIMIT = Duration.ofSeconds(75);

    private final UnreachablePolicy unreachablePolicy = new UnreachablePolicy(UnreachablePolicy.Settings.DEFAULT, 0);
    private long second;
    private final Set<Integer> lost = new HashSet<>();
    private String heldBack = "";

    @Test
    void marksAnAgentOnceItIsOverdue() {
        assertThat(after(Duration.ofSeconds(74), 10, 1)).isEmpty();
        assertThat(after(Duration.ofSeconds(1), 10, 1)).containsExactly(0);
        assertThat(heldBack).isEmpty();
    }

    @Test
    void marksNoAgentWhileNoneAnswers() {
        assertThat(after(Duration.ofDays(3), 10, 10)).isEmpty();
        assertThat(heldBack).contains("none of 10 agents answers");
    }

    @Test
    void marksNeitherOfTwoSilentAgents() {
        assertThat(after(Duration.ofHours(1), 2, 2)).isEmpty();
    }

    @Test
    void marksTheOnlyAgentOfACluster() {
        assertThat(after(Duration.ofSeconds(75), 1, 1)).containsExactly(0);
    }

    @Test
    void marksOneAgentPerFiveMinutesIfMoreThanHalfAreSilent() {
        assertThat(after(Duration.ofMinutes(5), 10, 6)).isEmpty();
        assertThat(heldBack).contains("6 of 10 agents do not answer");
        assertThat(after(Duration.ofMinutes(1), 10, 6)).hasSize(1);
        assertThat(after(Duration.ofSeconds(270), 10, 6)).isEmpty();
        assertThat(after(Duration.ofSeconds(20), 10, 6)).hasSize(1);
    }

    @Test
    void countsMarkedAgentsAsSilentToDetectASpreadingFault() {
        assertThat(after(Duration.ofSeconds(80), 5, 1)).hasSize(1);
        assertThat(after(Duration.ofSeconds(60), 5, 2)).hasSize(1);
        assertThat(after(Duration.ofMinutes(4), 5, 3))
                .as("three of five are silent")
                .isEmpty();
    }

    @Test
    void givesAgentsTimeToReturnAfterANetworkFault() {
        assertThat(after(Duration.ofHours(1), 10, 10)).isEmpty();
        assertThat(after(Duration.ofSeconds(10), 10, 9))
                .as("the first agent has returned")
                .isEmpty();
        assertThat(after(Duration.ofSeconds(10), 10, 5))
                .as("half of the agents have returned")
                .isEmpty();
        assertThat(after(Duration.ofSeconds(285), 10, 2)).isEmpty();
        assertThat(heldBack).contains("time to return");
        assertThat(after(Duration.ofSeconds(10), 10, 1)).containsExactly(0);
    }

    @Test
    void limitsTheAgentsMarkedPerMinute() {
        assertThat(after(Duration.ofSeconds(75), 100, 12)).hasSize(5);
        assertThat(heldBack).contains("no more than 5 of 100");
        assertThat(after(Duration.ofSeconds(59), 100, 12)).isEmpty();
        assertThat(after(Duration.ofSeconds(1), 100, 12)).hasSize(5);
        assertThat(after(Duration.ofSeconds(60), 100, 12)).hasSize(2);
        assertThat(heldBack).isEmpty();
    }

    @Test
    void waitsForAnswersAfterAPauseOfTheMaster() {
        assertThat(after(Duration.ofSeconds(1), 10, 1)).isEmpty();
        second += 300;
        assertThat(evaluate(10, 1, second)).isEmpty();
        assertThat(heldBack).contains("was paused");
        assertThat(after(Duration.ofSeconds(29), 10, 1)).isEmpty();
        assertThat(after(Duration.ofSeconds(1), 10, 1)).containsExactly(0);
    }

    @Test
    void awaitedAgentsDoNotProveThatTheMasterIsConnected() {
        List<UnreachablePolicy.Silence> fleet = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            fleet.add(new UnreachablePolicy.Silence(id(i), i == 0 ? LIMIT.toNanos() : 0, LIMIT.toNanos(), i == 0));
        }
        fleet.set(1, new UnreachablePolicy.Silence(id(1), LIMIT.toNanos(), LIMIT.toNanos(), true));
        assertThat(unreachablePolicy.evaluate(fleet, 0).toMark()).isEmpty();
        assertThat(unreachablePolicy.evaluate(fleet, 0).heldBack()).contains("none of 3");
    }

    @Test
    void marksTheLongestSilentAgentFirst() {
        long limit = LIMIT.toNanos();
        List<UnreachablePolicy.Silence> fleet = List.of(
                new UnreachablePolicy.Silence(id(0), limit, limit, true),
                new UnreachablePolicy.Silence(id(1), limit + 1, limit, true),
                new UnreachablePolicy.Silence(id(2), 0, limit, true),
                new UnreachablePolicy.Silence(id(3), 0, limit, true));
        assertThat(unreachablePolicy.evaluate(fleet, 0).toMark()).containsExactly(id(1));
    }

    /**
     * Advances the time while the first {@code silent} of {@code all} agents do not answer. Returns the marked agents.
     */
    private List<Integer> after(Duration time, int all, int silent) {
        List<Integer> marked = new ArrayList<>();
        for (long end = second + time.toSeconds(); second < end; ) {
            second++;
            marked.addAll(evaluate(all, silent, second));
        }
        return marked;
    }

    private List<Integer> evaluate(int all, int silent, long silentSeconds) {
        List<UnreachablePolicy.Silence> fleet = new ArrayList<>();
        for (int i = 0; i < all; i++) {
            if (!lost.contains(i)) {
                long nanos = i < silent ? Duration.ofSeconds(silentSeconds).toNanos() : 0;
                fleet.add(new UnreachablePolicy.Silence(id(i), nanos, LIMIT.toNanos(), true));
            }
        }
        UnreachablePolicy.Verdict verdict =
                unreachablePolicy.evaluate(fleet, Duration.ofSeconds(second).toNanos());
        heldBack = verdict.heldBack() == null ? "" : verdict.heldBack();
        List<Integer> marked = verdict.toMark().stream()
                .map(id -> Integer.parseInt(id.value()))
                .toList();
        lost.addAll(marked);
        return marked;
    }

    private static AgentId id(int number) {
        return new AgentId(String.valueOf(number));
    }
}

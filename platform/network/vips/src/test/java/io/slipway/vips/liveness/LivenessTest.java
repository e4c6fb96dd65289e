package io.slipway.vips.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.vips.TestTables;
import io.slipway.vips.table.VipTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LivenessTest {
    private final List<Target> asked = new ArrayList<>();
    private Function<Target, Answer> answer = target -> Answer.ACCEPTED;
    private final Liveness liveness = new Liveness(targets -> {
        asked.addAll(targets);
        return targets.stream().collect(Collectors.toMap(target -> target, answer));
    });

    @Test
    void oneLostPacketIsNoFailure() {
        Set<Target> lost = new HashSet<>();
        answer = target -> lost.add(target) || target.port() == 2 ? Answer.NONE : Answer.ACCEPTED;
        assertThat(liveness.round(TestTables.of("tcp", 80, 1, 2), any -> true))
                .extracting(Target::port)
                .containsExactly(2);
    }

    @Test
    void aUdpBackendIsDeadWhenItsMachineFallsSilent() {
        VipTable table = TestTables.of("udp", 53, 1, 2);
        answer = target -> Answer.NONE;
        assertThat(liveness.round(table, any -> true)).as("behind a firewall").isEmpty();
        answer = target -> Answer.REFUSED;
        assertThat(liveness.round(table, any -> true)).isEmpty();
        answer = target -> Answer.NONE;
        assertThat(liveness.round(table, any -> true)).hasSize(2);
    }

    @Test
    void manyBackendsTakeTurnsButAMachineGoesAndReturnsInOneRound() {
        VipTable table = TestTables.of(
                "tcp", 80, IntStream.rangeClosed(1, 2 * Liveness.PER_ROUND).toArray());
        liveness.round(table, any -> true);
        liveness.round(table, any -> true);
        assertThat(asked).hasSize(2 * Liveness.PER_ROUND).doesNotHaveDuplicates();

        answer = target -> Answer.NONE;
        assertThat(liveness.round(table, any -> true)).hasSize(2 * Liveness.PER_ROUND);
        answer = target -> Answer.ACCEPTED;
        assertThat(liveness.round(table, any -> true)).isEmpty();
    }

    @Test
    void theLastBackendsAreNeverTakenOut() {
        VipTable table = TestTables.of("tcp", 80, 1, 2);
        assertThat(table.avoiding((vip, backend) -> true)).isEqualTo(table);
    }
}

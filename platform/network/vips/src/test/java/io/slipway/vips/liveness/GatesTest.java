package io.slipway.vips.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GatesTest {
    private static final Vip VIP = new Vip(
            "db",
            "11.0.0.1",
            "tcp",
            5432,
            "/db",
            List.of(
                    new Backend("a", "10.0.0.1", 100, Backend.State.READY, 1, 1),
                    new Backend("b", "10.0.0.2", 100, Backend.State.STOPPING, 1, 2)));
    private static final VipTable TABLE = new VipTable(VipTable.EMPTY.vips().with(VIP.key(), VIP), List.of());

    private Function<Target, Answer> answer = only(1);
    private final Gates gates =
            new Gates(targets -> targets.stream().collect(Collectors.toMap(target -> target, answer)));

    private static Function<Target, Answer> only(int port) {
        return target -> target.port() == port ? Answer.ACCEPTED : Answer.REFUSED;
    }

    private Stream<String> serving() {
        return gates.applyTo(TABLE).vips().values().stream()
                .flatMap(vip -> vip.serving().stream())
                .map(Backend::task);
    }

    @Test
    void connectionsFollowTheOpenGateAndGoNowhereWithoutOne() {
        assertThat(serving()).as("before the first round").containsExactly("a");

        answer = only(2);
        assertThat(gates.round(TABLE)).isTrue();
        assertThat(serving()).containsExactly("b");

        answer = target -> Answer.NONE;
        assertThat(gates.round(TABLE)).isTrue();
        assertThat(serving()).isEmpty();
    }

    @Test
    void oneLostPacketClosesNoGate() {
        gates.round(TABLE);
        Set<Target> lost = new HashSet<>();
        answer = target -> lost.add(target) ? Answer.NONE : only(1).apply(target);

        assertThat(gates.round(TABLE)).isFalse();
    }

    @Test
    void onlyLongSilenceEndsConnectionsAndOnlyOnce() {
        answer = target -> target.port() == 1 ? Answer.NONE : Answer.REFUSED;
        for (int round = 1; round <= 2 * Gates.SILENT_ROUNDS; round++) {
            gates.round(TABLE);

            assertThat(VIP.backends().stream().filter(gates::hasJustVanished).map(Backend::task))
                    .isEqualTo(round == Gates.SILENT_ROUNDS ? List.of("a") : List.of());
        }
    }
}

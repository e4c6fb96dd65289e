package io.slipway.vips.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.text.ShortNames;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VipTest {
    @ParameterizedTest
    @CsvSource({
        "true, READY UNHEALTHY, READY",
        "true, UNHEALTHY UNCHECKED STANDBY, UNHEALTHY UNCHECKED",
        "true, UNHEALTHY STOPPING, STOPPING",
        "false, UNHEALTHY UNCHECKED, ''"
    })
    void aShortNameLeadsToWhatRunsIfNothingIsHealthy(boolean isShort, String states, String serving) {
        List<Backend> backends = Stream.of(states.split(" "))
                .map(state -> new Backend(state, "10.0.0.1", 80, Backend.State.valueOf(state)))
                .toList();
        Vip vip = new Vip(isShort ? "db.shop" + ShortNames.SUFFIX : "db", "11.0.0.1", "tcp", 80, "/shop/db", backends);

        assertThat(vip.serving().stream().map(Backend::task).collect(Collectors.joining(" ")))
                .isEqualTo(serving);
    }

    @Test
    void aTableIsCutDownToItsOwners() {
        Vip own = new Vip("a", "11.0.0.1", "tcp", 80, "/shop/a", List.of());
        Vip other = new Vip("b", "11.0.0.2", "tcp", 80, "/lab/b", List.of());
        VipTable table = new VipTable(
                VipTable.EMPTY.vips().with(own.key(), own).with(other.key(), other),
                List.of(new VipTable.Problem("/lab/b", "x", "why")));

        assertThat(table.ofOwners(owner -> owner.startsWith("/shop/")))
                .isEqualTo(new VipTable(VipTable.EMPTY.vips().with(own.key(), own), List.of()));
    }
}

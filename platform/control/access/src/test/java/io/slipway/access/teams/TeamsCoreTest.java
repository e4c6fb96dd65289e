package io.slipway.access.teams;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.permissions.Role;
import io.slipway.marathonapi.NetworkName;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TeamsCoreTest {
    @Test
    void aSnapshotKeepsTeamsAndPreventsTheReuseOfUsers() {
        TeamsCore core = new TeamsCore();
        Team.Reserved name = new Team.Reserved(NetworkName.parse("host:*.bank.example"), List.of("lab"));
        core.put(new Team("bank", "Pays", List.of(new Team.Member("tellers", Role.VIEWER)), List.of(name)))
                .records()
                .forEach(core::apply);
        core.assignUser("shop").records().forEach(core::apply);
        core.remove("shop", Instant.EPOCH).records().forEach(core::apply);
        TeamsCore restored = new TeamsCore();
        restored.restore(core.snapshot());
        assertThat(restored.view()).isEqualTo(core.view());
        assertThat(restored.assignUser("shop").reply()).isEqualTo(new UnixUser("team-shop_70002", 70_002));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "vip:/Bank/Ledger/",
                "vip:_.a_b",
                "service:/ci/Web/",
                "host:*",
                "host:A.example",
                "port:80",
                "dns:A_b"
            })
    void aStoredNameIsReadAsItWasWritten(String text) {
        NetworkName name = NetworkName.parse(text);
        assertThat(NetworkName.parse(name.toString())).isEqualTo(name);
    }
}

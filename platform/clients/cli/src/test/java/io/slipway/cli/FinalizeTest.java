package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Finalizing closes what an upgrade has left open, as far as the masters find that nothing is refused. */
class FinalizeTest {
    private static final String ENFORCE = "POST /system/v1/policies";
    private static final String CLOSE = "PATCH /slipway/v1/network";

    private final FakeDoor door = new FakeDoor()
            .on("GET /system/v1/format", 200, "{\"level\":4,\"latest\":5}")
            .on("POST /system/v1/format/finalize", 200, "{\"level\":5,\"latest\":5}")
            .on("GET /system/v1/policies/report", 200, "{\"enforce\":false}")
            .on("GET /slipway/v1/network", 200, "{\"ports\":\"report\"}")
            .on(ENFORCE, 200, "{\"enforce\":true}")
            .on(CLOSE, 200, "{\"ports\":\"closed\"}");

    @AfterEach
    void close() {
        door.close();
    }

    private String finalizeUpgrade() {
        CommandRun run = CommandRun.of(door, "master", "finalize");
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.err();
    }

    @Test
    void enforcesPoliciesAndClosesPortsWithoutForce() {
        assertThat(finalizeUpgrade()).contains("Policies are now enforced", "now closed to machines outside");
        assertThat(door.bodies(ENFORCE)).containsExactly("{\"enforce\":true}");
        assertThat(door.bodies(CLOSE)).containsExactly("{\"ports\":\"closed\"}");
    }

    @Test
    void namesWhoWouldBeRefusedAndTheCommandForLater() {
        door.on(ENFORCE, 409, "{\"message\":\"/shop/vpn is privileged\"}")
                .on(CLOSE, 409, "{\"message\":\"192.0.2.7 to /kafka\"}");

        assertThat(finalizeUpgrade())
                .containsSubsequence("/shop/vpn", "slipway policy enforce", "192.0.2.7", "network close --ports")
                .doesNotContain("are now");
    }

    @Test
    void aClusterWithoutLoginsOrNetworkHasNothingToClose() {
        door.on("GET /system/v1/policies/report", 404, "{}").on("GET /slipway/v1/network", 200, "{\"ports\":\"open\"}");

        assertThat(finalizeUpgrade()).isEmpty();
        assertThat(door.bodies(CLOSE)).isEmpty();
    }

    @Test
    void aRepetitionKeepsWhatAnAdminHasOpenedSince() {
        door.on("GET /system/v1/format", 200, "{\"level\":5,\"latest\":5}");

        finalizeUpgrade();
        assertThat(door.bodies(ENFORCE)).isEmpty();
        assertThat(door.bodies(CLOSE)).isEmpty();
    }
}

package io.slipway.universe.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.universe.framework.Sharing;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.Drivers;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryServerTest {
    private final Drivers drivers = new Drivers(List.of(), "", Sharing.NONE);

    private Driver.State state() {
        return drivers.find(HistoryServer.ID).orElseThrow().state();
    }

    @Test
    void runsWhileThereIsAFolder() {
        HistoryServer.keep(drivers, "", 0);
        assertThat(drivers.all()).isEmpty();
        HistoryServer.keep(drivers, "file:/a", 0);
        assertThat(state()).isEqualTo(Driver.State.SUBMITTED);
        HistoryServer.keep(drivers, "", 0);
        assertThat(state()).isEqualTo(Driver.State.KILLED);
    }

    @Test
    void restartsWithAnotherFolder() {
        HistoryServer.keep(drivers, "file:/a", 0);
        drivers.launch(HistoryServer.ID, "agent", "host", 0);
        HistoryServer.keep(drivers, "file:/b", 0);
        assertThat(drivers.killed()).containsExactly("history.1");
        drivers.ended(drivers.byTask("history.1").orElseThrow(), 143, "", 0);

        HistoryServer.keep(drivers, "file:/b", 0);

        assertThat(drivers.find(HistoryServer.ID).orElseThrow().submission().properties())
                .containsEntry("spark.history.fs.logDirectory", "file:/b");
    }
}

package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real broker from the catalogue of the web UI. It needs a cluster without logins, or with TLS. */
@Needs(Need.CHROMIUM)
@LongTest(guards = "ui")
@SystemTest
class UiKafkaSystemTest {
    @Test
    void aBrokerRunsWithChangedOptions(@TempDir Path folder) {
        try (Slipway slipway = Slipway.up(folder.resolve("home"));
                UiBrowser ui = new UiBrowser(slipway.url())) {
            ui.open("/ui/packages/kafka");
            ui.click("Install");
            ui.click("Kafka");
            ui.fill("retention-hours", "23");
            ui.click("Review");
            ui.sees("What it takes from the cluster");
            ui.seesNo("It cannot start");
            ui.click("Install");
            ui.click("Watch it start");
            ui.seesStatus("Running");
            ui.sees("1 of 1 instance is ready");

            ui.click("Files");
            ui.click("conf/");
            assertThat(ui.page()
                            .waitForDownload(() -> ui.click("server.properties"))
                            .path())
                    .content()
                    .contains("log.retention.hours=23");
            assertThat(ui.takeFaults()).isEmpty();
        }
    }
}

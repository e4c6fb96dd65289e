package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the guide from PostgreSQL to a chart as it is written, and checks what it promises. */
@LongTest(guards = {"kafka-connect", "postgresql"})
@SystemTest(part = Part.SERVICES)
@Needs(Need.POSTGRESQL)
class ChangeCaptureSystemTest {
    private static final String EXPORT = "slipway pipeline export orders";
    private static final String RESTART = "slipway service kafka-connect connector restart orders";

    @TempDir
    Path folder;

    @Test
    void rowsReachTheChart() throws IOException {
        List<String> blocks =
                TypedCommands.of(Checkout.section("docs/data/kafka-connect.md", "Capture changes from PostgreSQL"));
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", "cpus:4;mem:6144;disk:40000")) {
            TypedCommands shell = new TypedCommands(folder, Map.of("SLIPWAY_URL", cluster.url()));
            try {
                blocks.subList(0, blocks.size() - 1).forEach(shell::run);
                List.of("72.25,Kyoto", "19.9,Oslo", "45.5,Lima").forEach(point -> shell.await(EXPORT, point));
                assertThat(cluster.get("/service/timeseries/").statusCode()).isEqualTo(200);
                assertThat(cluster.get("/service/timeseries/api/v1/metricnames").body())
                        .contains("\"orders\"");
                keepsThePassword(shell);
                continuesWithAnotherWorker(shell);
            } catch (AssertionError e) {
                throw shell.withLog("kafka-connect", e);
            }
            shell.run(blocks.get(blocks.size() - 1));
            Slipway.await(
                    "no apps",
                    Duration.ofMinutes(2),
                    () -> cluster.json("/v2/apps").path("apps").isEmpty() ? true : null);
        }
    }

    private static void keepsThePassword(TypedCommands shell) {
        String password = shell.run("slipway secret get kafka-connect/shop").strip();
        assertThat(shell.run("slipway service kafka topic consume kafka-connect.config"))
                .contains("${secret:kafka-connect/shop}")
                .doesNotContain(password);
        assertThat(shell.run("slipway app log kafka-connect --lines 5000"))
                .contains("shop_capture")
                .doesNotContain(password);

        shell.run("echo wrong | slipway secret create kafka-connect/shop --replace");
        shell.run(RESTART + " || true");
        shell.await("slipway service kafka-connect connector list", "password authentication failed");
        shell.run("slipway secret get postgresql/users/shop_capture"
                + " | slipway secret create kafka-connect/shop --replace");
        shell.run(RESTART);
    }

    private static void continuesWithAnotherWorker(TypedCommands shell) {
        shell.run("""
                slipway app scale kafka-connect 0 --wait
                slipway service postgresql shell -- -d shop -c "DELETE FROM orders WHERE city = 'Lima'" \
                    -c "UPDATE orders SET total = 21.5 WHERE city = 'Oslo'"
                slipway app scale kafka-connect 1 --wait
                """);
        shell.await(EXPORT, "21.5,Oslo");
        assertThat(shell.run(EXPORT)).contains("45.5,Lima").doesNotContain("19.9,Oslo");
    }
}

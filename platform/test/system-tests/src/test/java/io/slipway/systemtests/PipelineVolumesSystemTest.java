package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of three nodes of Cassandra gets an older volume while the pipeline is under load, as 0.2.0 allowed. */
@Needs(Need.LOOPBACK_ADDRESSES)
@SystemTest(part = Part.SERVICES)
@LongTest(guards = "timeseries")
class PipelineVolumesSystemTest {
    private MasterFleet fleet;

    @Test
    void onlyChunksBlockTheRestoreOfAVolume(@TempDir Path folder, @TempDir Path backups) {
        Path saved = backups.resolve("node.tar.gz");
        String restore = "volume import /cassandra --instance 1 " + saved + " --yes";
        try (var started = new MasterFleet(
                folder, MasterFleet.Site.LOOPBACK, 3, Map.of("max-pings", "120"), "cpus:4;mem:6144;disk:30000")) {
            fleet = started;
            fleet.start();
            run("package install kafka");
            run("package install cassandra --wait --set=node.count=3 --set=cassandra.ring-delay-ms=3000");
            run("package install timeseries --wait --set=storage.format=rows");
            run("volume export /cassandra --instance 1 " + saved + " --live");
            var broker = fleet.frontDoor(0)
                    .awaitRunning("kafka", 1, Duration.ofMinutes(5))
                    .get(0);
            try (var load = new PointLoad(fleet, broker.path("host").asText() + ":" + broker.at("/ports/0"))) {
                load.verify("before the restore");
                run(restore);
                run("service cassandra plan start repair --wait");
                load.verify("after the restore");

                run("service timeseries/schema plan start convert --wait");
                Slipway.Outcome refused = fleet.cli(restore.split(" "));
                assertThat(refused.exitCode()).isEqualTo(1);
                assertThat(refused.err()).contains("/timeseries/query, /timeseries/schema, /timeseries/sink would mix");
                load.verify("after the refusal");
            }
        }
    }

    private void run(String command) {
        fleet.run(command.split(" "));
    }
}

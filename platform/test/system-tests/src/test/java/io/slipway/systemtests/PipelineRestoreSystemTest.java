package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chunks on three nodes of Cassandra, under load: the nodes restart, and a backup is restored as the manual says. */
@Needs(Need.LOOPBACK_ADDRESSES)
@SystemTest(part = Part.SERVICES)
@LongTest(guards = "timeseries")
class PipelineRestoreSystemTest {
    private static final String RESTORE =
            "service cassandra plan start restore -p name=monday -p keyspace=timeseries --wait";

    private MasterFleet fleet;

    @Test
    void aRestoreHasAllPointsOfTheBackupAndOfKafkaOnce(@TempDir Path folder, @TempDir Path backups) throws IOException {
        try (var started = new MasterFleet(
                folder, MasterFleet.Site.LOOPBACK, 3, Map.of("max-pings", "120"), "cpus:4;mem:6144;disk:30000")) {
            fleet = started;
            fleet.start();
            run("package install kafka");
            run("package install cassandra --wait --set=node.count=3 --set=cassandra.ring-delay-ms=3000"
                    + " --set=backup.location=" + backups);
            run("package install timeseries --wait");
            JsonNode broker = fleet.frontDoor(0)
                    .awaitRunning("kafka", 1, Duration.ofMinutes(5))
                    .get(0);
            try (var load = new PointLoad(fleet, broker.path("host").asText() + ":" + broker.at("/ports/0"))) {
                run("service cassandra plan start restart --wait");
                load.verify("after all nodes have restarted");
                run("app restart timeseries/query --wait"); // it compacts when it starts
                Slipway.await("the first block", Duration.ofMinutes(3), () -> hasBlocks() ? true : null);
                Set<Long> saved = load.read("before the backup");
                run("service cassandra plan start backup -p name=monday --wait");
                refusesTheRestoreOfOneVolume(backups.resolve("node.tar.gz"));
                load.verify("after the backup");

                restore();
                assertThat(hasBlocks()).isTrue();
                load.expectOnly(saved);
                run("app scale timeseries/query 1 --wait");
                load.verify("after the restore");
            }
        }
    }

    private boolean hasBlocks() {
        return cql("SELECT JSON part FROM timeseries.chunk_blocks LIMIT 1").contains("\"part\"");
    }

    private void refusesTheRestoreOfOneVolume(Path saved) {
        run("volume export /cassandra --instance 1 " + saved + " --live");

        Slipway.Outcome refused = fleet.cli(("volume import /cassandra --instance 1 " + saved + " --yes").split(" "));

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("/timeseries/query would mix");
    }

    private void restore() {
        Slipway.Outcome refused = fleet.cli(RESTORE.split(" "));
        assertThat(refused.out() + refused.err()).contains("use table timeseries.flyway_schema_history");
        run("service cassandra plan stop restore");

        run("group scale timeseries 0 --wait");
        cql("DROP KEYSPACE timeseries");
        run(RESTORE);
    }

    private String cql(String statement) {
        return fleet.run("service", "cassandra", "shell", "--", "-e", statement).out();
    }

    private void run(String command) {
        fleet.run(command.split(" "));
    }
}

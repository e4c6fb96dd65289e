package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.sample.CrimeGenerator;
import io.slipway.pipeline.timeseries.testing.CassandraServer;
import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Servers.Extension.class)
@LongTest(guards = "timeseries")
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class StoreOutageTest {
    @TempDir
    private Path folder;

    @Test
    void waitsForTheStoreAndSurvivesItsOutage(Servers servers) throws IOException {
        Path file = Files.write(
                folder.resolve("crimes.csv"),
                new CrimeGenerator(new CrimeGenerator.Plan(40_000, 6, LocalDate.of(2025, 10, 17), 200, 0)).lines());
        try (var cassandra = new CassandraServer(folder.resolve("cassandra"), 256);
                Pipeline pipeline =
                        new Pipeline(folder, "outage", servers.kafka().address(), cassandra.address())) {
            ProgramProcess server = pipeline.start();
            pipeline.with("RATE", "2500").with("SOURCE", file.toString());
            ProgramProcess source = pipeline.start("SourceProgram");
            server.await(
                    "it says that it waits",
                    Pipeline.LONG,
                    () -> server.http()
                            .get("/health")
                            .path("reason")
                            .asText()
                            .contains("cannot connect to Cassandra at " + cassandra.address()));
            assertThat(server.http()
                            .get("/api/v1/metricnames")
                            .path("errors")
                            .path(0)
                            .asText())
                    .contains("cannot connect to Cassandra");

            cassandra.start();
            server.await(
                    "some rows are stored",
                    Pipeline.LONG,
                    () -> server.status().path("pointsStored").asInt() > 500);
            cassandra.kill();
            server.await(
                    "it retries",
                    Pipeline.LONG,
                    () -> server.status().path("retries").asInt() > 0);
            assertThat(server.http().get("/health").path("healthy").asBoolean()).isTrue();
            assertThat(server.status().path("lastError").asText()).isNotEmpty();
            cassandra.start();
            source.await(
                    "everything is sent",
                    Pipeline.LONG,
                    () -> source.status().path("done").asBoolean());
            Pipeline.awaitCaughtUp(server);

            Map<String, Long> counts = Pipeline.counts(server, "crimes", "type");
            assertThat(counts.values().stream().mapToLong(Long::longValue).sum())
                    .isEqualTo(40_000);
            assertThat(server.status().path("deadLettered").asInt()).isZero();
            assertThat(server.status().path("lastError").isNull()).isTrue();
        }
    }
}

package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.pipeline.timeseries.sample.CrimeGenerator;
import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class EndToEndTest {
    private static final LocalDate DAY = LocalDate.of(2025, 10, 17);

    @TempDir
    private Path folder;

    @Test
    void returnsEveryRowOnceEvenIfItWasSentSeveralTimes(Servers servers) throws IOException {
        try (Pipeline pipeline = pipeline("rows", servers).with("KAFKA_PARTITIONS", "1")) {
            ProgramProcess server = pipeline.start().awaitReady();
            Map<String, ChicagoFile.Crime> expected =
                    ChicagoFile.read(Files.readAllLines(Path.of("sample/crimes-1000.csv")));

            JsonNode sent = pipeline.send("sample");
            Pipeline.awaitCaughtUp(server);

            assertThat(sent.path("rowsSent").asInt()).isEqualTo(1000);
            assertThat(server.status().path("partitions")).hasSize(1);
            assertThat(answered(server)).isEqualTo(expected);

            pipeline.send("sample");
            Pipeline.awaitCaughtUp(server);

            assertThat(server.status().path("messagesRead").asInt()).isEqualTo(2000);
            assertThat(answered(server)).isEqualTo(expected);
            assertThat(server.process().terminate(Duration.ofSeconds(30))).isEqualTo(143);
        }
    }

    @Test
    void losesAndDuplicatesNothingWhenASinkIsKilled(Servers servers) throws IOException {
        List<String> lines = new CrimeGenerator(new CrimeGenerator.Plan(15_000, 3, DAY, 75, 0)).lines();
        Path file = Files.write(folder.resolve("crimes.csv"), lines);
        try (Pipeline pipeline = pipeline("crash", servers)) {
            pipeline.send(file.toString());
            // Few points at a time, so that it is far from the end when it is killed.
            ProgramProcess killed = pipeline.with("BATCH_ROWS", "5")
                    .with("MAX_IN_FLIGHT", "4")
                    .start()
                    .awaitReady();
            var stored = new AtomicLong();
            killed.await("it is in the middle", Pipeline.LONG, () -> {
                stored.set(killed.status().path("pointsStored").asLong());
                return stored.get() > 1500;
            });
            killed.process().kill();
            assertThat(stored.get()).as("killed during the load").isLessThan(15_000);

            ProgramProcess server = pipeline.with("BATCH_ROWS", "")
                    .with("MAX_IN_FLIGHT", "")
                    .start()
                    .awaitReady();
            Pipeline.awaitCaughtUp(server);

            assertThat(Pipeline.counts(server, "crimes", "type")).isEqualTo(byType(lines));
            assertThat(server.status().path("partitions")).hasSize(4);
            assertThat(server.status().path("deadLettered").asInt()).isZero();
        }
    }

    @Test
    @LongTest(guards = "timeseries")
    void twoSinksShareThePartitionsAndOneContinuesAlone(Servers servers) throws IOException {
        List<String> lines = new CrimeGenerator(new CrimeGenerator.Plan(20_000, 4, DAY, 100, 0)).lines();
        Path file = Files.write(folder.resolve("crimes.csv"), lines);
        try (Pipeline pipeline = pipeline("two", servers)) {
            ProgramProcess first = pipeline.start().awaitReady();
            ProgramProcess second = pipeline.start().awaitReady();
            for (ProgramProcess server : List.of(first, second)) {
                server.await(
                        "it has half of the partitions",
                        Pipeline.LONG,
                        () -> server.status().path("partitions").size() == 2);
            }
            pipeline.with("RATE", "4000");
            ProgramProcess source = pipeline.with("SOURCE", file.toString()).start("SourceProgram");
            first.await(
                    "it works",
                    Pipeline.LONG,
                    () -> first.status().path("pointsStored").asInt() > 500);
            assertThat(first.status().path("keeper").asBoolean()).isTrue();
            assertThat(second.status().path("keeper").asBoolean()).isFalse();
            assertThat(first.process().terminate(Duration.ofSeconds(30))).isEqualTo(143);
            source.await(
                    "all is sent",
                    Pipeline.LONG,
                    () -> source.status().path("done").asBoolean());
            Pipeline.awaitCaughtUp(second);

            assertThat(second.status().path("partitions")).hasSize(4);
            second.await(
                    "it is the keeper",
                    Pipeline.LONG,
                    () -> second.status().path("keeper").asBoolean());
            assertThat(Pipeline.counts(second, "crimes", "type")).isEqualTo(byType(lines));
        }
    }

    @Test
    @LongTest(guards = "timeseries")
    void readsGithubEvents(Servers servers) throws IOException {
        var events = new StringBuilder();
        for (int i = 0; i < 40; i++) {
            events.append(i == 0 ? "[" : ",")
                    .append(String.format(
                            "{\"id\":\"%d\",\"type\":\"%s\",\"repo\":{\"name\":\"o/r%d\"},\"actor\":{\"login\":\"a\"},"
                                    + "\"created_at\":\"2016-02-10T%02d:00:00Z\"}",
                            i, i % 4 == 0 ? "PushEvent" : "ForkEvent", i % 3, i % 24));
        }
        Path file = Files.writeString(folder.resolve("events.json"), events.append("]"));
        try (Pipeline pipeline = pipeline("github", servers)) {
            ProgramProcess server = pipeline.start().awaitReady();
            pipeline.send(file.toString());
            Pipeline.awaitCaughtUp(server);

            assertThat(Pipeline.counts(server, "github.events", "type"))
                    .isEqualTo(Map.of("PushEvent", 10L, "ForkEvent", 30L));
            assertThat(Pipeline.counts(server, "github.events", "id")).hasSize(40);
            assertThat(server.http().get("/api/v1/metricnames").path("results").toString())
                    .isEqualTo("[\"github.events\"]");
            assertThat(server.http().get("/api/v1/tagnames").path("results").toString())
                    .isEqualTo("[\"actor\",\"id\",\"repo\",\"type\"]");
        }
    }

    private Pipeline pipeline(String name, Servers servers) {
        return new Pipeline(
                folder, name, servers.kafka().address(), servers.cassandra().address());
    }

    /** The crimes that the query returns, by id. Fails if one is returned twice. */
    private static Map<String, ChicagoFile.Crime> answered(ProgramProcess query) {
        JsonNode answer = query.http()
                .post(
                        "/api/v1/datapoints/query",
                        "{\"start_absolute\":0,\"metrics\":[{\"name\":\"crimes\",\"group_by\":[{\"name\":\"tag\",\"tags\":"
                                + "[\"id\"]}]}]}");
        JsonNode only = answer.path("queries").path(0);
        var crimes = new HashMap<String, ChicagoFile.Crime>();
        for (JsonNode group : only.path("results")) {
            assertThat(group.path("values")).as("values of %s", group).hasSize(1);
            assertThat(group.path("values").path(0).path(1).asInt()).isEqualTo(1);
            var tags = new TreeMap<String, String>();
            group.path("tags").properties().forEach(tag -> {
                assertThat(tag.getValue()).hasSize(1);
                tags.put(tag.getKey(), tag.getValue().path(0).asText());
            });
            long atMs = group.path("values").path(0).path(0).asLong();
            assertThat(crimes.put(tags.get("id"), new ChicagoFile.Crime(atMs, tags)))
                    .isNull();
        }
        assertThat(only.path("sample_size").asInt()).isEqualTo(crimes.size());
        return crimes;
    }

    private static Map<String, Long> byType(List<String> lines) {
        return ChicagoFile.read(lines).values().stream()
                .map(crime -> crime.tags().get("type"))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }
}

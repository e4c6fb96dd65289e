package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.compaction.Upkeep;
import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Today's programs on the {@link SavedKeyspace}. */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class SavedKeyspaceTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static Pipeline load(String release, String keyspace, Servers servers, Path folder) throws IOException {
        SavedKeyspace.load(release, keyspace, servers);
        return new Pipeline(
                folder, keyspace, servers.kafka().address(), servers.cassandra().address());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.2.0", "0.3.0", "0.4.0-shared", "0.4.0-rows", "0.4.0-converting"})
    void migratesItAndAnswersAsTheReleaseDid(String release, Servers servers, @TempDir Path folder) throws IOException {
        try (Pipeline pipeline = load(release, "saved_" + release.replaceAll("\\W", ""), servers, folder)) {
            ProgramProcess query = pipeline.start().awaitReady();
            compare(query, release);

            try (Keyspace keyspace = Keyspace.open(pipeline.address());
                    PointStore store = PointStore.open(keyspace)) {
                assertThat(keyspace.tables()).doesNotContain("points", "series_ends", "series", "buckets");
                Upkeep upkeep = store.upkeep(Duration.ZERO, Duration.ZERO);
                Await.value("the log is compacted", Pipeline.LONG, () -> {
                    upkeep.run();
                    return upkeep.unsettled() == 0 ? true : null;
                });
            }
            compare(query, release);
        }
    }

    /** Each run gets one step further than the last. The definition of release 0.4.0 still asks for rows. */
    @Test
    void aStartEndsAnInterruptedMigration(Servers servers, @TempDir Path folder) throws IOException {
        try (Pipeline pipeline = load("0.4.0-rows", "resumed", servers, folder).with("STORAGE", "rows");
                Keyspace keyspace = Keyspace.open(pipeline.address());
                PointStore store = PointStore.toConvert(keyspace)) {
            Set<String> steps = new HashSet<>();
            while (steps.stream().noneMatch(step -> step.startsWith("verified") && step.endsWith(", 1 left"))) {
                assertThatThrownBy(() -> store.conversion().run((phase, done, total) -> {
                            if (steps.add(phase + " " + done + ", " + (total - done) + " left")) {
                                throw new CancellationException();
                            }
                        }))
                        .isInstanceOf(CancellationException.class);
                assertThatThrownBy(() -> PointStore.open(keyspace)).hasMessageContaining("is not migrated yet");
            }
            assertThat(steps).hasSizeGreaterThan(40);

            ProgramProcess server = pipeline.start().awaitReady();

            assertThat(server.process().output()).containsPattern("resumed is being migrated .* buckets are verified");
            assertThat(server.http().get("/storage").path("sharedLog").asBoolean())
                    .isTrue();
            compare(server, "0.4.0-rows");
        }
    }

    @Test
    @LongTest(guards = "timeseries")
    void aProgramEndsAfterARestoreAndMigratesIfSchemaDoesNot(Servers servers, @TempDir Path folder) throws IOException {
        try (var pipeline = new Pipeline(
                folder,
                "restored",
                servers.kafka().address(),
                servers.cassandra().address())) {
            ProgramProcess before = pipeline.start().awaitReady();

            SavedKeyspace.load("0.2.0", "restored", servers);

            Await.value("it has ended", Pipeline.LONG, () -> before.process().isAlive() ? null : true);
            assertThat(before.process().output()).contains("restored from a backup");
            ProgramProcess query = pipeline.start("QueryProgram");
            awaitWaiting(query);
            compare(query.awaitHealthy(), "0.2.0");
        }
    }

    private static void awaitWaiting(ProgramProcess program) {
        program.await(
                "it says why it waits",
                Pipeline.LONG,
                () -> program.status().path("lastError").asText().contains("is not migrated yet"));
    }

    private static void compare(ProgramProcess query, String release) throws IOException {
        JsonNode answers = JSON.readTree(
                SavedKeyspace.FOLDER.resolve("answers-" + release + ".json").toFile());
        assertThat(answers).hasSizeGreaterThan(15);
        for (var answer : answers.properties()) {
            // Rows still named the tags of a metric whose points were all deleted.
            String expected = answer.getValue().asText().replaceFirst("^(metric,time,value),\\w+(\r\n)\\z", "$1$2");
            if (release.matches("0.4.0-(rows|converting)")) {
                // The correction of this order was not applied yet. The migration applies it, as a later write would.
                expected = expected.replace("orders,2025-06-01T10:00:00Z,20,1,a\r\n", "");
            }
            try (InputStream in =
                    URI.create(query.http().root() + answer.getKey()).toURL().openStream()) {
                assertThat(parsed(new String(in.readAllBytes(), StandardCharsets.UTF_8)))
                        .as(answer.getKey())
                        .isEqualTo(parsed(expected));
            }
        }
        if (release.equals("0.2.0")) {
            JsonNode overRollUps =
                    query.http().get("/api/v1/query?query=sum_over_time(meter%5B7d%5D)&time=2025-01-03T00:00:00Z");
            assertThat(overRollUps.at("/data/result/0/value/1").asText()).isEqualTo("5");
            assertThat(query.http().get("/api/v1/sinks").toString()).contains("timeseries-points");
        }
    }

    private static Object parsed(String body) throws IOException {
        return body.startsWith("{") ? JSON.readTree(body) : body;
    }
}

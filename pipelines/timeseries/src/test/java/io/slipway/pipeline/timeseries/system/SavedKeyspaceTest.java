package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Today's programs on the {@link SavedKeyspace}. */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class SavedKeyspaceTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void migratesItAndAnswersAsTheReleaseDid(Servers servers, @TempDir Path folder) throws IOException {
        SavedKeyspace.loadAs("saved", servers);
        JsonNode answers =
                JSON.readTree(SavedKeyspace.FOLDER.resolve("answers-0.2.0.json").toFile());
        assertThat(answers).hasSize(16);
        try (var pipeline = new Pipeline(
                folder, "saved", servers.kafka().address(), servers.cassandra().address())) {
            try (ProgramProcess first = pipeline.start("SchemaProgram").awaitHealthy()) {
                assertThat(first.http().get("/storage").path("format").asText()).isEqualTo("rows");
            }
            ProgramProcess query = pipeline.start("QueryProgram").awaitHealthy();
            compareWithRollUps(query, answers);

            ProgramProcess schema =
                    pipeline.with("STORAGE", "convert").start("SchemaProgram").awaitHealthy();
            assertThat(schema.http().get("/storage").path("format").asText()).isEqualTo("chunks");
            compareWithRollUps(query, answers);
            assertThat(query.http().get("/api/v1/sinks").toString()).contains("timeseries-points");
        }
    }

    @Test
    void readsBlocksAndLogOfChunksAndCompactsThem(Servers servers, @TempDir Path folder) throws IOException {
        SavedKeyspace.load("0.3.0", "chunked", servers);
        JsonNode answers =
                JSON.readTree(SavedKeyspace.FOLDER.resolve("answers-0.3.0.json").toFile());
        assertThat(answers).hasSize(21);
        try (var pipeline = new Pipeline(
                folder,
                "chunked",
                servers.kafka().address(),
                servers.cassandra().address())) {
            ProgramProcess query = pipeline.start("QueryProgram").awaitHealthy();
            compare(query, answers);

            ProgramProcess schema = pipeline.with("COMPACT_AFTER_SECONDS", "1")
                    .with("KEEP_REPLACED_SECONDS", "0")
                    .start("SchemaProgram")
                    .awaitHealthy();
            assertThat(schema.http().get("/storage").path("format").asText()).isEqualTo("chunks");
            schema.await(
                    "the log is compacted",
                    Pipeline.LONG,
                    () -> schema.http().get("/storage").path("uncompacted").asInt(-1) == 0);
            assertThat(schema.http().get("/storage").path("sharedLog").asBoolean())
                    .isFalse();
            compare(query, answers);

            ProgramProcess sharing =
                    pipeline.with("STORAGE", "share-log").start("SchemaProgram").awaitHealthy();
            assertThat(sharing.http().get("/storage").path("sharedLog").asBoolean())
                    .isTrue();
            compare(query, answers);
        }
    }

    private static void compareWithRollUps(ProgramProcess query, JsonNode answers) throws IOException {
        compare(query, answers);
        JsonNode overRollUps =
                query.http().get("/api/v1/query?query=sum_over_time(meter%5B7d%5D)&time=2025-01-03T00:00:00Z");
        assertThat(overRollUps.at("/data/result/0/value/1").asText()).isEqualTo("5");
    }

    private static void compare(ProgramProcess query, JsonNode answers) throws IOException {
        for (var answer : answers.properties()) {
            try (InputStream in =
                    URI.create(query.http().root() + answer.getKey()).toURL().openStream()) {
                assertThat(parsed(new String(in.readAllBytes(), StandardCharsets.UTF_8)))
                        .as(answer.getKey())
                        .isEqualTo(parsed(answer.getValue().asText()));
            }
        }
    }

    private static Object parsed(String body) throws IOException {
        return body.startsWith("{") ? JSON.readTree(body) : body;
    }
}

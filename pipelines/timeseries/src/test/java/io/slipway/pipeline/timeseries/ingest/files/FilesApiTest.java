package io.slipway.pipeline.timeseries.ingest.files;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilesApiTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String CONTENT = "time,site,kw\n2024-03-25 14:30:00,a,12.5\n2024-03-25 15:00:00,b,x\n"
            + "2024-03-25 15:00:00,b,1\n2024-03-25 16:00:00,b,2\n2024-03-25 17:00:00,b,3\n";

    private static final Map<String, String> ANSWERS = Map.of("zone", "UTC", "invalid-rows", "skip");

    private final MemoryStore store = new MemoryStore();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);

    @TempDir
    private Path folder;

    private FilesApi api;

    @BeforeEach
    void start() {
        api = new FilesApi(store, now::get, folder);
    }

    @AfterEach
    void close() {
        api.close();
    }

    private Response answer(String method, String path, Map<String, String> query, String body) {
        return api.respond(new Request(method, "/api/v1/files" + path, query, body.getBytes(StandardCharsets.UTF_8)));
    }

    private static JsonNode json(Response answer) throws IOException {
        var out = new ByteArrayOutputStream();
        answer.body().writeTo(out);
        return JSON.readTree(out.toByteArray());
    }

    private String upload(String content) throws IOException {
        int half = content.length() / 2;
        String id = json(answer("POST", "", Map.of("name", "power.csv"), content.substring(0, half)))
                .path("id")
                .asText();
        answer("POST", "/" + id, Map.of("offset", "" + half), "wrong, and sent again");
        assertThat(answer("POST", "/" + id, Map.of("offset", "" + half), content.substring(half))
                        .status())
                .isEqualTo(200);
        return "/" + id;
    }

    private JsonNode run(String file, String work, Map<String, String> options) throws Exception {
        assertThat(answer("POST", file + "/" + work, options, "").status()).isEqualTo(202);
        Await.despiteErrors("the file to be ready", Duration.ofSeconds(30), () -> {
            String state = json(answer("GET", file, Map.of(), "")).path("state").asText();
            return !state.equals("checking") && !state.endsWith("loading");
        });
        return json(answer("GET", file, Map.of(), ""));
    }

    private long stored() {
        long[] points = {0};
        store.read("power", 0, Long.MAX_VALUE / 2, tags -> true, (series, detail, atMs, value) -> ++points[0] > 0);
        return points[0];
    }

    @Test
    void storesNothingBeforeLoading() throws Exception {
        String file = upload(CONTENT);

        JsonNode asking = run(file, "check", Map.of());
        assertThat(asking.path("state").asText()).isEqualTo("asking");
        assertThat(asking.path("questions").path(0).path("option").asText()).isEqualTo("zone");

        assertThat(run(file, "load", Map.of("zone", "UTC"))
                        .at("/questions/0/option")
                        .asText())
                .isEqualTo("invalid-rows");

        JsonNode checked = run(file, "check", ANSWERS);
        assertThat(checked.path("state").asText()).isEqualTo("checked");
        assertThat(checked.path("result").path("points").asInt()).isEqualTo(4);
        assertThat(checked.path("result")
                        .path("rejections")
                        .path(0)
                        .path("line")
                        .asInt())
                .isEqualTo(3);
        assertThat(stored()).isZero();

        assertThat(run(file, "load", ANSWERS).path("state").asText()).isEqualTo("loaded");
        assertThat(stored()).isEqualTo(4);
    }

    @Test
    void refusesAFileWithoutARowThatFits() throws Exception {
        JsonNode failed = run(upload(CONTENT), "load", Map.of("zone", "UTC", "value", "site"));

        assertThat(failed.path("state").asText()).isEqualTo("failed");
        assertThat(failed.path("errors").path(0).asText())
                .isEqualTo("none of the 5 rows of power.csv fits, so nothing can be stored; line 2: site is 'a',"
                        + " expected a number");
        assertThat(stored()).isZero();
    }

    @Test
    void storesNothingOfAFileThatIsNotComplete() throws Exception {
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(CONTENT.getBytes(StandardCharsets.UTF_8));
        }
        byte[] half = Arrays.copyOf(packed.toByteArray(), packed.size() - 12);
        Response created = api.respond(new Request("POST", "/api/v1/files", Map.of("name", "power.csv.gz"), half));

        JsonNode failed = run("/" + json(created).path("id").asText(), "load", Map.of("zone", "UTC"));

        assertThat(failed.path("state").asText()).isEqualTo("failed");
        assertThat(failed.path("errors").path(0).asText())
                .isEqualTo("power.csv.gz is not complete: its compressed content ends too early; load the whole file");
        assertThat(stored()).isZero();
    }

    @Test
    void refusesAnEmptyFile() throws Exception {
        JsonNode failed = run(upload("\n \n"), "load", Map.of());

        assertThat(failed.path("errors").path(0).asText()).isEqualTo("the file power.csv is empty");
    }

    @Test
    void refusesInvalidRequests() throws IOException {
        String file = upload(CONTENT);

        assertThat(answer("POST", "", Map.of(), "").status()).isEqualTo(400);
        assertThat(answer("POST", file, Map.of("offset", "99999"), "").status()).isEqualTo(409);
        assertThat(answer("POST", file, Map.of("offset", "-1"), "").status()).isEqualTo(400);
        assertThat(answer("POST", file + "/load", Map.of("zone", "Mars"), "").status())
                .isEqualTo(400);
        assertThat(answer("GET", "/unknown", Map.of(), "").status()).isEqualTo(404);
        assertThat(answer("PUT", file, Map.of(), "").status()).isEqualTo(405);
    }

    @Test
    void deletesFiles() throws IOException {
        String first = upload(CONTENT);
        assertThat(answer("DELETE", first, Map.of(), "").status()).isEqualTo(204);
        String second = upload(CONTENT);
        now.set(Instant.EPOCH.plusSeconds(3601));
        String third = upload(CONTENT);

        assertThat(answer("GET", second, Map.of(), "").status()).isEqualTo(404);
        assertThat(answer("GET", third, Map.of(), "").status()).isEqualTo(200);
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).hasSize(1);
        }
    }

    @Test
    void unloadsOnlyThePointsOfTheFile() throws Exception {
        store.add("power", Instant.parse("2024-03-25T15:30:00Z").toEpochMilli(), Map.of("site", "b"));
        run(upload(CONTENT), "load", ANSWERS);

        assertThat(run(upload(CONTENT), "unload", ANSWERS).path("deleted").asInt())
                .isEqualTo(4);

        assertThat(stored()).isOne();
    }

    @Test
    void correctsThePointsOfAnyMetricWithAnIdentity() throws Exception {
        store.setLayout("power", new Layout(List.of("site"), "reading"));

        JsonNode loaded = run(
                upload("time,site,reading,kw\n2024-03-25,a,1,5\n2024-03-25,a,2,6\n2024-03-25,b,1,7\n"),
                "load",
                Map.of("zone", "UTC"));

        List<String> points = new ArrayList<>();
        store.read(
                "power",
                0,
                Long.MAX_VALUE / 2,
                tags -> true,
                (series, detail, atMs, value) -> points.add(series + " " + detail + " " + value));
        assertThat(points).containsExactly("site=a reading=2 6", "site=b reading=1 7");
        assertThat(loaded.at("/result/points").asInt()).isEqualTo(2);
    }
}

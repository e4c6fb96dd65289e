package io.slipway.pipeline.timeseries.query.kairos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueryApiTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final MemoryStore store = new MemoryStore();
    private final QueryApi api =
            new QueryApi(store, InstantSource.system(), new ProgramStatus("query", InstantSource.system()), 10);

    private Response answer(String method, String path, Map<String, String> query, String body) {
        return api.respond(new Request(method, path, query, body.getBytes(StandardCharsets.UTF_8)));
    }

    private static JsonNode json(Response answer) throws IOException {
        var out = new ByteArrayOutputStream();
        answer.body().writeTo(out);
        return JSON.readTree(out.toByteArray());
    }

    private JsonNode heat(String more) throws IOException {
        return json(
                answer("POST", "/heat", Map.of(), "{\"start_absolute\":0,\"metrics\":[{\"name\":\"m\"}]" + more + "}"));
    }

    private static Map<String, String> place(double latitude, double longitude) {
        return Map.of("latitude", String.valueOf(latitude), "longitude", String.valueOf(longitude));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2025-10-17T05:00:00Z", "1969-01-01T00:00:00Z", "2025-10-02T00:00:00Z"})
    void returnsTheTimeRangeForAnyNumberOfPoints(Instant first) throws IOException {
        Instant last = first.plus(Duration.ofDays(1000));
        for (long at = first.toEpochMilli(); at < last.toEpochMilli(); at += 7 * 24 * HOUR) {
            store.add("m", at, Map.of("type", "t" + at % 5));
        }
        for (int i = 0; i < 300; i++) {
            store.add("m", first.toEpochMilli() + i * HOUR / 5, Map.of("type", "t" + i % 7));
            store.add("m", last.toEpochMilli() - i * HOUR / 5, Map.of("type", "t" + i % 7));
        }
        store.add("other", 0, Map.of("type", "t"));

        JsonNode extent = json(answer("GET", "/extent", Map.of("metric", "m"), ""));

        assertThat(extent.path("start").asLong()).isBetween(first.toEpochMilli() - HOUR, first.toEpochMilli());
        assertThat(extent.path("end").asLong()).isBetween(last.toEpochMilli(), last.toEpochMilli() + HOUR);
    }

    @Test
    void returnsNoTimeRangeWithoutPoints() throws IOException {
        assertThat(json(answer("GET", "/extent", Map.of("metric", "m"), ""))).isEmpty();
        assertThat(answer("GET", "/extent", Map.of(), "").status()).isEqualTo(400);
    }

    /** The page uses the number to query smaller parts. */
    @Test
    void reportsTheMaximumNumberOfPoints() throws IOException {
        for (int i = 0; i < 11; i++) {
            store.add("m", i, Map.of("type", "t"));
        }

        Response refused = answer(
                "POST", "/api/v1/datapoints/query", Map.of(), "{\"start_absolute\":0,\"metrics\":[{\"name\":\"m\"}]}");

        assertThat(refused.status()).isEqualTo(400);
        assertThat(json(refused).path("errors").path(0).asText()).contains("matches more than 10 points");
        assertThat(json(refused).path("maxPoints").asInt()).isEqualTo(10);
    }

    @Test
    void heatMapsWithTheSameGridCanBeAdded() throws IOException {
        store.add("m", 1, place(41, -88));
        store.add("m", 2, place(42, -87));
        JsonNode first = heat("");
        store.add("m", 3, place(41.5, -87.5));
        store.add("m", 4, place(50, -87.5));

        JsonNode second = heat(",\"grid\":" + first);

        for (String field : new String[] {"south", "west", "north", "east", "rows", "columns"}) {
            assertThat(second.path(field)).as(field).isEqualTo(first.path(field));
        }
        assertThat(second.path("points").asInt()).isEqualTo(4);
        assertThat(second.path("cells")).hasSize(3).containsAll(first.path("cells"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "5",
                "{}",
                "{\"south\":1,\"west\":1,\"north\":1,\"east\":2,\"rows\":16}",
                "{\"south\":1,\"west\":1,\"north\":2,\"east\":2,\"rows\":1000000000}",
                "{\"south\":\"a\",\"west\":1,\"north\":2,\"east\":2,\"rows\":16}"
            })
    void rejectsInvalidGrids(String grid) throws IOException {
        assertThat(heat(",\"grid\":" + grid).path("errors").path(0).asText()).startsWith("grid is");
    }
}

package io.slipway.pipeline.timeseries.query.rollups;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.testing.SampleRollups;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollupsApiTest {
    private static final JsonMapper JSON = new JsonMapper();

    private static Response respond(Map<String, String> query) {
        return new RollupsApi(new SampleRollups("crimes"))
                .respond(new Request("GET", RollupsApi.PATH, query, new byte[0]));
    }

    private static JsonNode json(Response response) throws IOException {
        var out = new ByteArrayOutputStream();
        response.body().writeTo(out);
        return JSON.readTree(out.toByteArray());
    }

    @Test
    void returnsTheLastRunWithDaysAndHotSpots() throws IOException {
        JsonNode result = json(respond(Map.of("metric", "crimes", "days", "2")));

        assertThat(result).isEqualTo(JSON.readTree("""
            {"metric":"crimes",
             "run":{"started":1000,"finished":5000,"zone":"America/Chicago","tag":"type",
               "cellDegrees":0.01,"points":7,"located":6},
             "days":[{"day":"2025-10-17","points":{"<b>THEFT</b>":1,"ARSON":1}},
               {"day":"2025-10-16","points":{"<b>THEFT</b>":2,"ARSON":1}}],
             "hotSpots":[{"south":41.75,"west":-87.74,"north":41.76,"east":-87.73,"points":6}]}
            """));
        assertThat(json(respond(Map.of("metric", "crimes"))).path("days")).hasSize(90);
    }

    @Test
    void returnsTheCellsOfOneDay() throws IOException {
        JsonNode result = json(respond(Map.of("metric", "crimes", "day", "2025-10-17")));

        assertThat(result.path("cells")).isEqualTo(JSON.readTree("[{\"points\":1,\"type\":\"THEFT\"}]"));
        assertThat(result.has("days")).isFalse();
    }

    @Test
    void returnsNothingForAMetricWithoutRuns() throws IOException {
        assertThat(json(respond(Map.of("metric", "power")))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "day, 17.10.2025, 'day is ''17.10.2025'', expected a day such as 2026-01-31'",
        "days, 0, 'days is ''0'', expected a whole number from 1 to 36600'",
        "days, 99999999999, 'days is ''99999999999'', expected a whole number from 1 to 36600'",
        "metric, '', 'the parameter metric is missing, expected /api/v1/rollups?metric=NAME'",
        "from, 5, 'unknown parameter ''from'', expected metric, days or day'"
    })
    void refusesInvalidParameters(String name, String value, String error) throws IOException {
        var query = new TreeMap<>(Map.of("metric", "crimes"));
        query.put(name, value);

        Response response = respond(query);

        assertThat(response.status()).isEqualTo(400);
        assertThat(json(response).path("errors").path(0).asText()).isEqualTo(error);
    }
}

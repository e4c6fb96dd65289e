package io.slipway.pipeline.timeseries.query.kairos;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.query.aggregation.History;
import io.slipway.pipeline.timeseries.query.aggregation.QueryJson;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeletingTest {
    private static final long YEAR_2099 = 4_100_000_000_000L;

    private final MemoryStore store = new MemoryStore();
    private final QueryApi api =
            new QueryApi(store, () -> Instant.EPOCH, new ProgramStatus("query", () -> Instant.EPOCH), 1000);

    private int send(String method, String path, String body) {
        return api.respond(new Request(
                        method,
                        "/api/v1/" + path,
                        Map.of("metric", "m"),
                        body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)))
                .status();
    }

    @Test
    void deletesByDetailTagAndShrinksTheRangeOfTime() {
        assertThat(send("PUT", "layout", "{'seriesTags':['shop']}")).isEqualTo(200);
        store.add("m", -5, Map.of("shop", "a", "id", "1"));
        store.add("m", 5, Map.of("shop", "a", "id", "2"));
        store.add("m", YEAR_2099, Map.of("shop", "a", "id", "1"));

        assertThat(send(
                        "POST",
                        "datapoints/delete",
                        "{'start_absolute':" + QueryJson.FIRST_MS + ",'end_absolute':" + QueryJson.LAST_MS
                                + ",'metrics':[{'name':'m','tags':{'id':['1']}}]}"))
                .isEqualTo(204);

        assertThat(MetricTimeRange.of(
                        new History(store.storage(), store.metricNames(), History.Stamp.START), "m", 1000, () -> {}))
                .isEqualTo(new MetricTimeRange(5, 5));
    }

    @Test
    void seriesTagsChangeOnlyAfterTheMetricIsDeleted() {
        store.add("m", YEAR_2099, Map.of("shop", "a"));
        store.add("other", 0, Map.of("shop", "a"));
        assertThat(send("PUT", "layout", "{'seriesTags':['shop']}")).isEqualTo(409);

        assertThat(send("DELETE", "metric/m", "")).isEqualTo(204);

        assertThat(store.listedMetrics()).containsExactly("other");
        assertThat(send("PUT", "layout", "{'seriesTags':['shop'],'identity':'shop'}"))
                .isEqualTo(400);
        assertThat(send("PUT", "layout", "{'seriesTags':['shop'],'identity':'id'}"))
                .isEqualTo(200);
    }
}

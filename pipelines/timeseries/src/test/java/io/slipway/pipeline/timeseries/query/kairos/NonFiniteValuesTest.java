package io.slipway.pipeline.timeseries.query.kairos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.query.export.ExportApi;
import io.slipway.pipeline.timeseries.query.promql.PrometheusApi;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each reader makes of a series without tags that has NaN and infinities. */
class NonFiniteValuesTest {
    private static final double[] FIRST = {Double.NaN, Double.NaN, 7, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY
    };

    private final MemoryStore store = new MemoryStore();

    private static String text(Response response) throws IOException {
        var out = new ByteArrayOutputStream();
        response.body().writeTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private String kairos(String more) throws IOException {
        String body = "{'start_absolute':0,'metrics':[{'name':'m'," + more + "}]}";
        var api = new QueryApi(store, InstantSource.system(), new ProgramStatus("query", InstantSource.system()), 100);
        Response response = api.respond(new Request(
                "POST",
                "/api/v1/datapoints/query",
                Map.of(),
                body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        return new JsonMapper()
                .readTree(text(response))
                .at("/queries/0/results/0/values")
                .toString();
    }

    private String aggregated(String function) throws IOException {
        return kairos("'aggregators':[{'name':'" + function + "','sampling':{'value':1,'unit':'days'}}]");
    }

    private String promQl(String query) throws IOException {
        Response response = new PrometheusApi(store, InstantSource.system(), 100)
                .respond(new Request("GET", "/api/v1/query", Map.of("query", query, "time", "86000"), new byte[0]));
        return new JsonMapper()
                .readTree(text(response))
                .at("/data/result/0/value/1")
                .asText();
    }

    /** The points are in the shared log, in a block, and in a block with summaries. */
    @ParameterizedTest
    @CsvSource({"6, false", "6, true", "20000, true"})
    void kairosDbLeavesThemOutAndTheOthersShowThem(int count, boolean compacted) throws IOException {
        new PointWriter(store)
                .write(IntStream.range(0, count)
                        .mapToObj(
                                i -> new Point("m", Tags.NONE, i * 1000L, Value.ofAny(i < FIRST.length ? FIRST[i] : 1)))
                        .toList());
        if (compacted) {
            store.compact();
        }

        assertThat(kairos("'limit':2")).isEqualTo("[[2000,7],[5000,1]]");
        assertThat(aggregated("count")).isEqualTo("[[2000," + (count - 4) + "]]");
        assertThat(aggregated("sum")).isEqualTo("[[2000," + (count + 2) + "]]");
        assertThat(aggregated("min")).isEqualTo("[[2000,1]]");
        assertThat(aggregated("max")).isEqualTo("[[2000,7]]");

        assertThat(promQl("count_over_time(m[1d])")).isEqualTo("" + count);
        assertThat(promQl("avg_over_time(m[1d])")).isEqualTo("NaN");
        assertThat(promQl("min_over_time(m[1d])")).isEqualTo("-Inf");
        assertThat(promQl("max_over_time(m[1d])")).isEqualTo("+Inf");

        Response export =
                new ExportApi(store).respond(new Request("GET", ExportApi.PATH, Map.of("metric", "m"), new byte[0]));
        assertThat(text(export).lines().map(line -> line.substring(line.lastIndexOf(',') + 1)))
                .startsWith("value", "NaN", "NaN", "7", "+Inf", "-Inf", "1");
    }
}

package io.slipway.pipeline.timeseries.query.promql;

import static io.slipway.pipeline.timeseries.query.promql.RemoteWriteApiTest.STALE;
import static io.slipway.pipeline.timeseries.query.promql.RemoteWriteApiTest.series;
import static java.lang.Double.NaN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.ingest.remotewrite.RemoteWriteApi;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xerial.snappy.Snappy;

/** The rules of the language, on samples that are one second apart. Instant queries ask for the time of the fourth. */
class PromQlTest {
    private static final long START = 1_700_000_000L;
    private static final double INF = Double.POSITIVE_INFINITY;
    private static final MemoryStore STORE = new MemoryStore();

    @BeforeAll
    static void store() throws IOException {
        write("up", 10, 20, 30, 40);
        write("down", 4, 3, 2, 1);
        write("ratio,s,a", 1, 1, 1, NaN);
        write("ratio,s,b", NaN, NaN, 5, 2);
        write("ratio,s,c", 1, 1, 1, 8);
        write("ratio,s,ended", 1, 1, 1, STALE);
        write("peak", 1, INF, INF, 3);
        write("marked", 1, 1, 1, Series.NONE);
        write("huge", 0x1p1023, 0x1p1023, 0x1p1023, 0x1p1023);
        write("mixed", 3, 1e50, 4, -1e50);
        write("typed,__type__,gauge,__unit__,watts", 5);
        write("flat", 0.1, 0.1, 0.1);
        write("wait,le,1", 1);
        write("wait,le,1.0", 1);
        write("wait,le,3", 6);
        write("wait,le,+Inf", 8);
    }

    /** @param labels the name of the metric, and then names and values */
    private static void write(String labels, double... values) throws IOException {
        byte[] message = RemoteWriteApiTest.message(out ->
                        out.writeBytes(1, series(List.of(("__name__," + labels).split(",")), values)))
                .toByteArray();
        var request = new Request("POST", RemoteWriteApi.PATH, Map.of(), Snappy.compress(message));
        assertThat(new RemoteWriteApi(STORE, new LongAdder()).respond(request).status())
                .isEqualTo(204);
    }

    private static String instant(String query) throws IOException {
        return answer("query", Map.of("query", query, "time", "" + (START + 3)));
    }

    /** Three steps from the first sample on. */
    private static String range(String query, int step, String lookback) throws IOException {
        return answer(
                "query_range",
                Map.of(
                        "query",
                        query,
                        "start",
                        "" + START,
                        "end",
                        "" + (START + 2L * step),
                        "step",
                        "" + step,
                        "lookback_delta",
                        lookback));
    }

    /** The error, or the values of the labels and the samples of each series in the order of the answer. */
    private static String answer(String path, Map<String, String> parameters) throws IOException {
        var out = new ByteArrayOutputStream();
        new PrometheusApi(STORE, () -> Instant.EPOCH, 1000)
                .respond(new Request("GET", "/api/v1/" + path, parameters, new byte[0]))
                .body()
                .writeTo(out);
        JsonNode answer = new JsonMapper().readTree(out.toByteArray());
        JsonNode result = answer.at("/data/result");
        if (answer.has("error") || result.path(0).isNumber()) {
            return answer.path("error").asText(result.path(1).asText());
        }
        return result.isEmpty()
                ? "nothing"
                : result.valueStream().map(PromQlTest::text).collect(Collectors.joining("; "));
    }

    private static String text(JsonNode series) {
        String labels =
                series.path("metric").valueStream().map(JsonNode::asText).collect(Collectors.joining(",", "{", "} "));
        return labels
                + series.at("/value/1").asText()
                + series.path("values")
                        .valueStream()
                        .map(one -> one.path(1).asText())
                        .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ratio                                     | {ratio,a} NaN; {ratio,b} 2; {ratio,c} 8
            marked                                    | {marked} NaN
            count(ratio)                              | {} 3
            avg(ratio)                                | {} NaN
            min(ratio) + max(ratio)                   | {} 10
            count((up - up) / 0)                      | {} 1
            absent(ratio{s="a"})                      | nothing
            ratio{s="a"} or vector(1)                 | {ratio,a} NaN; {} 1
            up unless on () ratio{s="a"}              | nothing
            ratio != 2                                | {ratio,a} NaN; {ratio,c} 8
            ratio > bool 2                            | {a} 0; {b} 0; {c} 1
            sort(ratio)                               | {ratio,b} 2; {ratio,c} 8; {ratio,a} NaN
            sort_desc(ratio)                          | {ratio,c} 8; {ratio,b} 2; {ratio,a} NaN
            topk(2, ratio)                            | {ratio,c} 8; {ratio,b} 2
            bottomk(3, ratio)                         | {ratio,b} 2; {ratio,c} 8; {ratio,a} NaN
            quantile(0.5, ratio)                      | {} 2
            quantile(0.25, ratio)                     | {} NaN
            count_values("s", ratio) by (s)           | {2} 1; {8} 1; {NaN} 1
            vector(scalar(ratio))                     | {} NaN
            clamp(up, 2, 1)                           | nothing
            changes(ratio{s="b"}[4s])                 | {b} 2
            changes(peak[4s])                         | {} 2
            min_over_time(ratio{s="b"}[4s])           | {b} 2
            max_over_time(ratio{s="a"}[4s])           | {a} 1
            sum_over_time(peak[4s])                   | {} +Inf
            quantile_over_time(1, peak[4s])           | {} +Inf
            count_over_time(ratio{s="b"}[4s:1s])      | {b} 4
            count_over_time(ratio{s="ended"}[4s])     | {ended} 3
            1 ^ NaN                                   | 1
            """)
    void nanAndInfinitiesAreValues(String query, String expected) throws IOException {
        assertThat(instant(query)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            sum_over_time(mixed[4s])                        | {} 7
            avg_over_time(huge[4s]) / huge                  | {} 1
            avg_over_time(huge[4s:1s]) / huge               | {} 1
            avg(huge or label_replace(huge, "a", "b", "", "")) / huge | {} 1
            stddev_over_time(flat[4s])                      | {} 0
            deriv(flat[4s])                                 | {} 0
            log2(vector(2 ^ 29))                            | {} 29
            round(vector(0.31), 0.1)                        | {} 0.3
            count_values("v", vector(0.0001))               | {0.0001} 1
            """)
    void roundingAndOverflowsDoNotShow(String query, String expected) throws IOException {
        assertThat(instant(query)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            up @ 1700000001                                    | {up} 20
            up @ 1700000002 offset 2s                          | {up} 10
            up offset -1s @ 1700000001                         | {up} 30
            up offset (1s * 2)                                 | {up} 20
            up offset 1 * 2                                    | {} 60
            timestamp(up @ 1700000001.5)                       | {} 1700000001
            sum_over_time(up[2s] @ 1700000001)                 | {} 30
            sum_over_time((up * 2)[2s:1s] @ 1700000001)        | {} 60
            sum_over_time((up @ 1700000001)[3s:1s])            | {} 60
            sum_over_time(up[1 + 2 ^ 2 / 4])                   | {} 70
            predict_linear(up[2s] @ 1700000001, 1)             | {} 50
            predict_linear(up[2s] offset 2s, 1)                | {} 50
            up[2s] @ 1700000001                                | {up} 10 20
            (up + 1)[2s:1s] offset 1s                          | {} 21 31
            """)
    void modifiersMoveTheTime(String query, String expected) throws IOException {
        assertThat(instant(query)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SUM BY (s) (ratio{s="c"}) OR Count(up)   | {c} 8; {} 1
            -typed                                   | {} -5
            "a text"                                 | a text
            1 + up bitand 12                         | {} 9
            6 bitor 3 bitxor 1                       | 6
            up bitand 0.5                            | {} NaN
            first_over_time(up[2s])                  | {up} 30
            absent(none{a="1",a="2",b="3",c=""})     | {3} 1
            histogram_quantile(0.5, wait)            | {} 2
            histogram_quantile(0.5, wait{le="3"})    | {} NaN
            histogram_quantile(2, wait{le="3"})      | {} +Inf
            histogram_fraction(0.5, 2, wait)         | {} 0.375
            histogram_fraction(3, Inf, wait)         | {} 0.25
            histogram_count(wait) or down            | {down} 1
            """)
    void knowsAllOfTheStableLanguage(String query, String expected) throws IOException {
        assertThat(instant(query)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            up @ start()                                 | {up} 10 10 10
            up @ end() - up                              | {} 20 10 0
            sum_over_time(up[range()] @ end())           | {} 50 50 50
            quantile_over_time(scalar(up) / 40, up[3s] @ end()) | {} 15 20 25
            sum_over_time(up[max_of(2 * step(), 1ms)])   | {} 10 30 50
            sum_over_time(up[min_of(1h, step())])        | {} 10 20 30
            scalar(none)                                 | {} NaN NaN NaN
            """)
    void modifiersKnowTheStepsOfTheQuery(String query, String expected) throws IOException {
        assertThat(range(query, 1, "")).isEqualTo(expected);
    }

    @Test
    void looksBackFiveMinutesWhateverTheStep() throws IOException {
        assertThat(range("up", 302, "")).isEqualTo("{up} 10 40");
        assertThat(range("up", 303, "")).isEqualTo("{up} 10");
        assertThat(range("up", 3600, "")).isEqualTo("{up} 10");
        assertThat(range("up", 3600, "1h")).isEqualTo("{up} 10 40");
    }

    @Test
    void refusesSeriesThatOnlyTheirNamesToldApart() throws IOException {
        assertThat(instant("abs({__name__=~'up|down'})")).startsWith("several series have the labels {} without");
        assertThat(range("-({__name__=~'up|down'} == 4 or {__name__=~'up|down'} == 30)", 1, ""))
                .as("they may take turns")
                .isEqualTo("{} -4 -30");
    }
}

package io.slipway.pipeline.timeseries.query.promql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import io.slipway.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrometheusApiTest {
    private static final JsonMapper JSON = new JsonMapper();
    /** In seconds. */
    private static final long START = 1_700_000_000L;

    private final MemoryStore store = new MemoryStore();
    private final PrometheusApi api = new PrometheusApi(store, () -> Instant.ofEpochSecond(START + 60), 100);

    /** A counter that is read every 15 s and reset once, and two other metrics. */
    @BeforeEach
    void store() {
        double[] requests = {10, 40, 70, 5, 20};
        for (int i = 0; i < requests.length; i++) {
            add("requests", START + 15L * i, requests[i], Map.of("site", "north", "code", "200"));
            add("requests", START + 15L * i, 3, Map.of("site", "north", "code", "500"));
        }
        add("requests", START, 7, Map.of("site", "süd", "code", "200"));
        add("power.kw", START + 30, -2.5, Map.of("site", "north"));
        add("crimes", START, 1, Map.of("type", "THEFT", "district", "008", "id", "1"));
        add("crimes", START, 1, Map.of("type", "THEFT", "district", "008", "id", "2"));
    }

    private void add(String metric, long at, double value, Map<String, String> tags) {
        store.write(List.of(
                StoredPoint.of(new Point(metric, Tags.of(tags), at * 1000, Value.of(value)), Layouts.DEFAULTS)));
    }

    private JsonNode answer(int status, String path, String... parameters) throws IOException {
        Map<String, List<String>> all = Arrays.stream(parameters)
                .collect(Collectors.groupingBy(
                        one -> one.substring(0, one.indexOf('=')),
                        Collectors.mapping(one -> one.substring(one.indexOf('=') + 1), Collectors.toList())));
        Response response = api.respond(new Request("GET", "/api/v1/" + path, Map.of(), new byte[0], "", all));
        var out = new ByteArrayOutputStream();
        response.body().writeTo(out);
        JsonNode json = JSON.readTree(out.toByteArray());
        assertThat(response.status()).as(json.toString()).isEqualTo(status);
        return json;
    }

    /** The labels and value of each series, such as {@code {site=north} 3}. */
    private String query(String expression) throws IOException {
        JsonNode data = answer(200, "query", "query=" + expression).path("data");
        if (data.path("resultType").asText().equals("scalar")) {
            return data.path("result").path(1).asText();
        }
        return data.path("result")
                .valueStream()
                .map(one -> one.path("metric").toString().replace("\"", "").replace(':', '=') + " "
                        + one.path("value").path(1).asText())
                .sorted()
                .collect(Collectors.joining("; "));
    }

    /** The increase was computed by hand with the formula of Prometheus: (20 - 40 + 70) * 60 / 45. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1+1                                        | 2",
                "2 + 3 * -(4 - 1) / 2                       | -2.5",
                "power.kw                                   | {__name__=power_kw,site=north} -2.5",
                "{\"power.kw\", site!=\"x\"}                | {__name__=power_kw,site=north} -2.5",
                "power_kw                                   | {__name__=power_kw,site=north} -2.5",
                "{__name__=~\"power_.*\"}                   | {__name__=power_kw,site=north} -2.5",
                "{__name__=~\"power[.].*\"}                 | {__name__=power_kw,site=north} -2.5",
                "count({__name__!~\"power_.*\",site=~\".+\"}) | {} 3",
                "abs(power.kw) * 2                          | {site=north} 5",
                "requests{code=\"500\"}                     | {__name__=requests,code=500,site=north} 3",
                "requests{site=~\"s.*\",code!~\"5..\"}      | {__name__=requests,code=200,site=süd} 7",
                "sum(requests)                              | {} 30",
                "sum by (site) (requests)                   | {site=north} 23; {site=süd} 7",
                "max(requests) without (site, code)         | {} 20",
                "count(requests > 5)                        | {} 2",
                "sum(crimes)                                | {} 1",
                "sum by (type) (count_over_time(crimes[1h]))| {type=THEFT} 2",
                "increase(requests{code=\"200\",site=\"north\"}[1m]) | {code=200,site=north} 66.66666666666667",
                "rate(requests{code=\"500\"}[1m])           | {code=500,site=north} 0",
                "irate(requests{code=\"200\",site=\"north\"}[1m])    | {code=200,site=north} 1",
                "avg_over_time(requests{code=\"200\",site=\"north\"}[30s]) | {code=200,site=north} 12.5",
                "requests{site=\"süd\"} offset 1m           | {__name__=requests,code=200,site=süd} 7"
            })
    void evaluatesExpressions(String expression, String result) throws IOException {
        assertThat(query(expression)).isEqualTo(result);
    }

    @Test
    void readsSeveralMetricsAtATime() {
        var both = new java.util.concurrent.CyclicBarrier(2);
        List<String> results = new ArrayList<>();

        new MetricReaders()
                .forEach(
                        List.of("a", "b"),
                        metric -> Await.value(
                                "the other read",
                                Duration.ofMinutes(1),
                                () -> both.await(1, java.util.concurrent.TimeUnit.MINUTES)),
                        (metric, arrival) -> results.add(metric));

        assertThat(results).containsExactly("a", "b");
    }

    @Test
    void returnsNothingWithoutAPartner() throws IOException {
        assertThat(query("requests{code=\"500\"} - power.kw")).isEmpty();
        assertThat(query("unknown")).isEmpty();
    }

    @Test
    void returnsValuesForEachStep() throws IOException {
        JsonNode data = answer(
                        200,
                        "query_range",
                        "query=requests{site=\"north\",code=\"200\"}",
                        "start=" + (START - 15),
                        "end=" + (START + 30.5),
                        "step=15s")
                .path("data");

        assertThat(data.path("resultType").asText()).isEqualTo("matrix");
        assertThat(data.path("result").path(0).path("values").toString())
                .isEqualTo("[[1700000000,\"10\"],[1700000015,\"40\"],[1700000030,\"70\"]]");
    }

    @Test
    void returnsSamplesOfARange() throws IOException {
        JsonNode data = answer(200, "query", "query=requests{code=\"200\",site=\"north\"}[20s]")
                .path("data");

        assertThat(data.path("result").path(0).path("values").toString())
                .isEqualTo("[[1700000045,\"5\"],[1700000060,\"20\"]]");
    }

    @Test
    void listsLabelsAndSeries() throws IOException {
        assertThat(answer(200, "labels").path("data").toString())
                .isEqualTo("[\"__name__\",\"code\",\"district\",\"site\",\"type\"]");
        assertThat(answer(200, "label/__name__/values").path("data").toString())
                .isEqualTo("[\"crimes\",\"power_kw\",\"requests\"]");
        assertThat(answer(200, "label/site/values", "match[]=power.kw", "match[]=crimes")
                        .path("data")
                        .toString())
                .isEqualTo("[\"north\"]");
        assertThat(answer(200, "label/__name__/values", "limit=2").path("data").toString())
                .isEqualTo("[\"crimes\",\"power_kw\"]");
        assertThat(answer(200, "series", "match[]=power.kw").path("data").toString())
                .isEqualTo("[{\"__name__\":\"power_kw\",\"site\":\"north\"}]");
        assertThat(answer(200, "metadata").path("status").asText()).isEqualTo("success");
    }

    /** Clients such as {@code promtool} reject an answer with a label {@code place.my_city}. */
    @Test
    void answersWithValidNamesAndUnderstandsAllForms() throws IOException {
        add("weather", START, 3, Map.of("place.my_city", "Köln"));

        String answer = "{__name__=weather,place_my_city=Köln} 3";
        assertThat(query("weather")).isEqualTo(answer);
        assertThat(query("{\"weather\", \"place.my_city\"=\"Köln\"}")).isEqualTo(answer);
        assertThat(query("weather{place_my_city=\"Köln\"}")).isEqualTo(answer);
        assertThat(query("sum by (place.my_city) (weather)")).isEqualTo("{place_my_city=Köln} 3");
        assertThat(query("sum by (place_my_city) (weather)")).isEqualTo("{place_my_city=Köln} 3");
        assertThat(query("sum without (place.my_city) (weather)")).isEqualTo("{} 3");
        assertThat(query("sum by (a_b) (label_replace(weather, \"a.b\", \"$1\", \"place.my_city\", \"(.).*\"))"))
                .isEqualTo("{a_b=K} 3");
        assertThat(query("absent(weather{place.my_city=\"Bonn\"})")).isEqualTo("{place_my_city=Bonn} 1");
        for (String label : List.of("place_my_city", "place.my_city", "U__place_2e_my__city")) {
            assertThat(answer(200, "label/" + label + "/values").path("data").toString())
                    .isEqualTo("[\"Köln\"]");
        }
        assertThat(answer(200, "labels", "match[]=weather").path("data").toString())
                .isEqualTo("[\"__name__\",\"place_my_city\"]");
    }

    @Test
    void answersWithStoredNamesOnRequest() throws IOException {
        add("weather.now", START, 3, Map.of("place.city", "Köln"));

        assertThat(answer(200, "query", "query=sum by (place_city, __name__) (weather_now)", "names=stored")
                        .findPath("metric")
                        .toString())
                .isEqualTo("{\"__name__\":\"weather.now\",\"place.city\":\"Köln\"}");
        assertThat(answer(200, "labels", "match[]=weather.now", "names=stored")
                        .path("data")
                        .toString())
                .isEqualTo("[\"__name__\",\"place.city\"]");
        assertThat(answer(400, "labels", "names=raw").path("error").asText())
                .isEqualTo("names is 'raw', expected stored");
    }

    @Test
    void aSimilarTagOfAnotherMetricRenamesNoLabel() throws IOException {
        add("calls", START, 1, Map.of("service.name", "shop"));
        add("other", START, 2, Map.of("service_name", "shop"));

        assertThat(query("sum by (service_name) (calls{service_name=\"shop\"})"))
                .isEqualTo("{service_name=shop} 1");
        assertThat(query("other{service_name=\"shop\"}")).isEqualTo("{__name__=other,service_name=shop} 2");
        assertThat(answer(200, "label/service_name/values", "match[]=calls")
                        .path("data")
                        .toString())
                .isEqualTo("[\"shop\"]");

        store.delete("other", 0, START * 1000, Selection.ANY_SERIES);
        assertThat(answer(200, "labels").path("data").toString())
                .contains("service_name")
                .doesNotContain("U__");
    }

    @Test
    void theEndOfARequestNeedNotBeAStep() throws IOException {
        String query = "query=requests{code=\"200\",site=\"north\"} @ end()";

        assertThat(answer(200, "query_range", query, "start=" + START, "end=" + (START + 31), "step=20")
                        .findPath("values")
                        .toString())
                .isEqualTo("[[1700000000,\"70\"],[1700000020,\"70\"]]");
    }

    @Test
    void keepsSeriesWithSimilarNamesApart() throws IOException {
        add("power_kw", START, 8, Map.of("site", "north"));
        add("weather", START, 1, Map.of("place.city", "Bonn"));
        add("weather", START, 2, Map.of("place_city", "Bonn"));
        add("disk.io", START, 1, Map.of("host", "a"));
        add("disk-io", START, 2, Map.of("host", "a"));

        assertThat(query("power_kw")).isEqualTo("{__name__=power_kw,site=north} 8");
        assertThat(query("power.kw")).isEqualTo("{__name__=U__power_2e_kw,site=north} -2.5");
        assertThat(query("U__power_2e_kw")).isEqualTo("{__name__=U__power_2e_kw,site=north} -2.5");
        assertThat(query("weather"))
                .isEqualTo("{U__place_2e_city=Bonn,__name__=weather} 1; {__name__=weather,place_city=Bonn} 2");
        assertThat(answer(400, "query", "query=disk_io").path("error").asText())
                .isEqualTo("the name 'disk_io' can mean 'disk-io' or 'disk.io'; use one of these in quotes, or"
                        + " U__disk_2d_io or U__disk_2e_io");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "requests[5m] + 1          | a range such as [5m] needs a function",
                "rate(requests)            | rate needs a range",
                "top(3, requests)          | function 'top' is not supported, expected one of abs, absent",
                "limitk(1, requests)       | function 'limitk' is not supported, use topk",
                "requests @ noon           | 'noon' is not a time in seconds, start() or end()",
                "requests @ 1 @ 2          | unexpected '@ 2'",
                "requests @ 1e300          | seconds are out of range",
                "requests offset 1m [5m]   | and offset or @ after it",
                "rate(requests[1m - 2m])   | the duration is -60",
                "rate(requests[1m / 0])    | +Inf seconds are out of range",
                "topk(NaN, requests)       | topk needs a number of series, not NaN",
                "count_values('', requests) | count_values: '' is not the name of a label",
                "requests < on (site) power.kw | several series have the labels {site=north} on the left",
                "topk(requests, 3)         | topk needs a number, not series, as argument 1",
                "topk(requests)            | topk has 1 arguments, expected topk(5, power)",
                "1 > 2                     | a comparison of two numbers needs 'bool'",
                "sum(requests)[5m]         | a subquery such as [1h:5m] reads any expression",
                "abs(\"a\")               | abs: argument 1 is \"a\", expected no text",
                "requests * on (site) power.kw | several series have the labels {site=north} on the left",
                "power.kw * on (site) requests | several series have the labels {site=north} on the right",
                "requests{site=\"a         | a text has no closing quote",
                "requests{site=~\"(\"}     | the regular expression of label site is invalid",
                "requests or 1             | or needs series, not a number",
                "requests requests         | unexpected 'requests' at position 10",
                "sum by (site (requests)   | expected ')'",
                "{site=~\".*\"}            | expected the name of a metric",
                "rate(requests[x])         | 'x' is not a duration"
            })
    void explainsErrors(String expression, String problem) throws IOException {
        JsonNode error = answer(400, "query", "query=" + expression);

        assertThat(error.path("errorType").asText()).isEqualTo("bad_data");
        assertThat(error.path("error").asText()).contains(problem);
    }

    @Test
    void limitsStepsAndPoints() throws IOException {
        assertThat(answer(400, "query_range", "query=requests", "start=0", "end=11000", "step=1")
                        .path("error")
                        .asText())
                .startsWith("exceeded maximum resolution of 11,000 points");
        for (int i = 0; i < 101; i++) {
            add("many", START + i, 1, Map.of("a", "b"));
        }
        assertThat(answer(422, "query", "query=stddev_over_time(many[1h])", "time=" + (START + 200))
                        .path("error")
                        .asText())
                .contains("more than 100 points");
    }
}

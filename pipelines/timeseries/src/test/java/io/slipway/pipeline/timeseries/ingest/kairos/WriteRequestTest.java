package io.slipway.pipeline.timeseries.ingest.kairos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The error messages are those of KairosDB 1.3.0. */
class WriteRequestTest {
    private static final Tags TAGS = Tags.of(Map.of("a", "b"));

    @Test
    void acceptsOneOrSeveralMetricsAndPoints() throws IOException {
        assertThat(parse("{'name':'m','timestamp':5,'value':1,'tags':{'a':'b'}}")
                        .points())
                .containsExactly(new Point("m", TAGS, 5, Value.of(1)));
        assertThat(parse("[{'name':'m','timestamp':5,'value':'1.5','datapoints':[['6',2.5],[7,'3']],'tags':{'a':'b'}},"
                                + "{'name':'n','timestamp':-5,'value':1e300,'tags':{'a':5}}]")
                        .points())
                .containsExactly(
                        new Point("m", TAGS, 5, Value.of(1.5)),
                        new Point("m", TAGS, 6, Value.of(2.5)),
                        new Point("m", TAGS, 7, Value.of(3)),
                        new Point("n", Tags.of(Map.of("a", "5")), -5, Value.of(1e300)));
        assertThat(parse("[]")).isEqualTo(new Result(List.of(), List.of()));
    }

    @Test
    void reportsReplacedValuesAndSeconds() throws IOException {
        assertThat(parse("{'name':'m','datapoints':[[5,0],[5,0],[5,-1],[1709649001,1]],'tags':{'a':'b'}}")
                        .problems())
                .satisfiesExactly(
                        one -> assertThat(one).contains("datapoints[2]", "replaces another value"),
                        one -> assertThat(one).contains("datapoints[3]", "send milliseconds"));
    }

    @Test
    void keepsValidMetricsOfAPartlyInvalidRequest() throws IOException {
        Result submission = parse(
                "[{'name':'m','timestamp':5,'value':1,'tags':{'a':'b'}},"
                        + "{'name':'n','timestamp':5,'value':1,'tags':{}},{'name':'o','timestamp':5,'value':1,'tags':{'a':''}}]");

        assertThat(submission.points()).hasSize(1);
        assertThat(submission.problems())
                .containsExactly(
                        "metric[1](name=n).tags count must be greater than or equal to 1.",
                        "metric[2](name=o).tag[a].value may not be empty.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{'name':'','timestamp':5,'value':1,'tags':{'a':'b'}}|metric[0].name may not be empty.",
                "{'name':'t','timestamp':5,'value':1}|metric[0](name=t).tags count must be greater than or equal to 1.",
                "{'name':'t','timestamp':5,'value':1,'tags':{'a':null}}|metric[0](name=t).tag[a].value may not be"
                        + " null.",
                "{'name':'q','value':1,'tags':{'a':'b'}}|metric[0](name=q).timestamp may not be null.",
                "{'name':'q','timestamp':5,'tags':{'a':'b'}}|metric[0](name=q).value may not be null.",
                "{'name':'q','timestamp':'xx','value':1,'tags':{'a':'b'}}|metric[0](name=q): timestamp is \"xx\","
                        + " expected whole milliseconds since 1970",
                "{'name':'q','timestamp':5,'value':[1],'tags':{'a':'b'}}|metric[0](name=q): value is [1],"
                        + " expected a number",
                "{'name':'q','timestamp':5,'value':'word','tags':{'a':'b'}}|metric[0](name=q): value is \"word\","
                        + " expected a number",
                "{'name':'q','timestamp':5,'value':1,'tags':{'a':'b'},'ttl':60}|metric[0](name=q).ttl is 60, but"
                        + " points never expire; remove it."
            })
    void reportsProblems(String metric, String problem) throws IOException {
        Result submission = parse(metric);

        assertThat(submission.points()).isEmpty();
        assertThat(submission.problems()).containsExactly(problem);
    }

    @Test
    void passesManyPointsOnInBatchesButOnlyIfAllIsJson() throws IOException {
        String json = "[[1],7,{'datapoints':[[1,1]]},{'datapoints':[" + "[1,2],".repeat(PointWriter.BATCH_POINTS)
                + "null,[3,4]],'other':[[5,6]],'name':'m','tags':{'a':'b'}}]";
        List<Integer> sizes = new ArrayList<>();

        assertThatThrownBy(() -> WriteRequest.read(bytes(json.replace("}}]", "}}")), batch -> sizes.add(batch.size())))
                .isInstanceOf(IOException.class);
        assertThat(WriteRequest.read(bytes(json), batch -> sizes.add(batch.size())))
                .hasSize(4)
                .endsWith("metric[3](name=m).datapoints[25000].timestamp may not be null.");
        assertThat(sizes).containsExactly(PointWriter.BATCH_POINTS, 1);
    }

    private record Result(List<Point> points, List<String> problems) {}

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static Result parse(String json) throws IOException {
        List<Point> points = new ArrayList<>();
        return new Result(points, WriteRequest.read(bytes(json), points::addAll));
    }
}

package io.slipway.pipeline.timeseries.ingest.files.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.PointJson;
import io.slipway.pipeline.timeseries.model.StoredPointReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageMapperTest {
    private static final String OPTIONS =
            "--time at --time-format epoch-s --value kw,volt --tags place.city --metric 'my power'";

    private static List<String> points(String options, String message) {
        return new MessageMapper(Options.parse(options), "sensors")
                .points(message.getBytes(StandardCharsets.UTF_8)).stream()
                        .map(point -> point.metric() + "{" + point.tags() + "} " + Instant.ofEpochMilli(point.atMs())
                                + " " + point.value())
                        .toList();
    }

    @Test
    void makesOnePointOfEachValue() {
        String message =
                "{\"other\":[1,2],\"at\":1709649000,\"place\":{\"city\":\"K\u00f6ln\"},\"kw\":1.5,\"volt\":\"230\"}";

        assertThat(points(OPTIONS, message))
                .containsExactly(
                        "my power.kw{place.city=K\u00f6ln} 2024-03-05T14:30:00Z 1.5",
                        "my power.volt{place.city=K\u00f6ln} 2024-03-05T14:30:00Z 230");
        assertThat(points(OPTIONS, message.replace("1.5", "null"))).hasSize(1);
    }

    @Test
    void aMessageWithoutTagsGetsItsTopic() {
        assertThat(points(OPTIONS, "{\"at\":0,\"place\":{\"city\":null},\"kw\":1}"))
                .containsExactly("my power.kw{topic=sensors} 1970-01-01T00:00:00Z 1");
    }

    @Test
    void keepsThePartsOfAMillisecondUnlessToldNotTo() {
        String message = "{\"at\":1709649000.000250,\"place\":{\"city\":\"a\"},\"kw\":1}";

        assertThat(points(OPTIONS, message))
                .containsExactly("my power.kw{_nanos=250000,place.city=a} 2024-03-05T14:30:00Z 1");
        assertThat(points(OPTIONS + " --precision ms", message))
                .containsExactly("my power.kw{place.city=a} 2024-03-05T14:30:00Z 1");
    }

    @Test
    void refusesSecondsThatAreReadAsMilliseconds() {
        assertThatThrownBy(() -> points(OPTIONS.replace("epoch-s", "epoch-ms"), "{\"at\":1709649001,\"kw\":1}"))
                .hasMessageContaining("1709649001 is 1970-01-20");
        byte[] point = "{\"name\":\"m\",\"timestamp\":1709649001,\"value\":1,\"tags\":{\"a\":\"b\"}}"
                .getBytes(StandardCharsets.UTF_8);
        assertThat(new StoredPointReader(Layouts.DEFAULTS).read(point)).isNull();
        assertThat(PointJson.decode(point).toString()).contains("send milliseconds");
    }

    @Test
    void countsEvents() {
        String options = "--time=t --time-format 'dd.MM.yyyy HH:mm' --zone UTC --value 1 --add-tags \"site=a b\""
                + " --metric-column kind";

        assertThat(points(options, "{\"t\":\"05.03.2024 14:30\",\"kind\":\"login\"}"))
                .containsExactly("login{site=a b} 2024-03-05T14:30:00Z 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "--time t                           | --time-format is missing",
                "--time t                           | --metric or --metric-column is missing",
                "--time t                           | each point needs a tag",
                "--time                             | '--time' is no option, expected --name VALUE",
                "time=t                             | 'time=t' is no option",
                "--zone Nowhere                     | zone is 'Nowhere', expected a time zone",
                "--repeated-hour in-order           | only possible for files",
                "--colour red                       | unknown option 'colour'"
            })
    void explainsWhatIsWrongWithOptions(String options, String problem) {
        assertThatThrownBy(() -> new MessageMapper(Options.parse(options), "sensors"))
                .isInstanceOfSatisfying(
                        TableException.class,
                        e -> assertThat(String.join("; ", e.problems())).contains(problem));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "~~                                              | the message is empty",
                "[1]                                             | expected a JSON object, found ARRAY",
                "{\"at\":                                        | not one JSON object",
                "{\"at\":1,\"place\":{\"city\":\"a\"},\"kw\":\"x\"}   | kw is 'x', expected a number",
                "{\"place\":{\"city\":\"a\"},\"kw\":1}           | at is '', expected a time"
            })
    void explainsWhatIsWrongWithAMessage(String message, String problem) {
        assertThatThrownBy(() -> points(OPTIONS, message))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }
}

package io.slipway.pipeline.timeseries.ingest.files.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.ingest.files.mapping.Format;
import io.slipway.pipeline.timeseries.model.Parsed;
import io.slipway.pipeline.timeseries.model.Point;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GithubEventsTest {
    private static final String EVENT = "{'id':'1','type':'PushEvent','actor':{'login':'ann'},'repo':{'name':'o/r'},"
            + "'payload':{'size':1},'public':true,'created_at':'2016-02-10T10:15:40Z','org':{'login':'o'}}";

    @Test
    void readsEventsOfAnArray() throws IOException {
        List<Row> rows = read(" [" + EVENT + "," + EVENT.replace("'1'", "'2'") + "]");

        assertThat(rows).hasSize(2);
        Point point = ((Parsed.Valid) rows.get(0).parsed()).point();
        assertThat(point.metric()).isEqualTo("github.events");
        assertThat(point.atMs()).isEqualTo(1_455_099_340_000L);
        assertThat(point.tags().values())
                .isEqualTo(Map.of("id", "1", "type", "PushEvent", "actor", "ann", "repo", "o/r", "org", "o"));
    }

    @Test
    void readsOneEventPerLine() throws IOException {
        List<Row> rows = read(EVENT + "\n{broken\n" + EVENT + "\n");

        assertThat(rows)
                .extracting(row -> row.parsed().getClass().getSimpleName())
                .containsExactly("Valid", "Invalid", "Valid");
    }

    @Test
    void readsEventsAndBrokenLinesBetweenPoints() throws IOException {
        String point = "{'name':'m','timestamp':1,'value':2,'tags':{'a':'b'}}";
        assertThat(read(Format.AUTO, String.join("\n", point, point, EVENT, point, "{broken", "", point)))
                .extracting(row -> row.number() + " "
                        + (row.parsed() instanceof Parsed.Valid valid
                                ? valid.point().metric()
                                : "invalid"))
                .containsExactly("1 m", "2 m", "3 github.events", "4 m", "5 invalid", "7 m");
    }

    @Test
    void reportsAnInvalidEventAndReadsTheNext() throws IOException {
        List<Row> rows = read("[" + EVENT.replace("2016-02-10", "yesterday") + ",5," + EVENT.replace("'type'", "'t'")
                + "," + EVENT + "]");

        assertThat(rows.subList(0, 3))
                .extracting(row -> ((Parsed.Invalid) row.parsed()).reason())
                .containsExactly(
                        "created_at is 'yesterdayT10:15:40Z', expected a time in the format iso",
                        "expected a JSON object, found NUMBER",
                        "column type is empty, expected a value");
        assertThat(rows.get(3).parsed()).isInstanceOf(Parsed.Valid.class);
    }

    @Test
    void endsAtASyntaxErrorInAnArray() throws IOException {
        for (String rest : new String[] {"{'id': nope}", "", "{'id':'1'"}) {
            List<Row> rows = read("[" + EVENT + "," + rest);

            assertThat(rows).as(rest).hasSize(2);
            assertThat(rows.get(1).parsed()).isInstanceOf(Parsed.Invalid.class);
        }
    }

    @Test
    void isDistinguishedFromACrimeFileByItsFirstCharacter() throws IOException {
        assertThat(Format.AUTO.open(in("\n [" + EVENT + "]")).next().parsed()).isInstanceOf(Parsed.Valid.class);
        assertThat(Format.AUTO.open(in("ID,Date,Primary Type,District\n")).next())
                .isNull();
        assertThatThrownBy(() -> Format.AUTO.open(in("\"what\""))).isInstanceOf(UnknownFormatException.class);
        assertThatThrownBy(() -> Format.of("github-events").orElseThrow().open(in("what")))
                .isInstanceOf(UnknownFormatException.class);
    }

    @Test
    void findsEventsInsideAnIndentedObject() throws IOException {
        String withList = EVENT.replace("'size':1", "'commits':[{'sha':'a'},{'sha':'b'}]");

        assertThat(read("{\n  'links': [{'a': 1}],\n  'items': [\n" + EVENT + ",\n" + withList + "\n  ]\n}\n"))
                .hasSize(2)
                .allMatch(row -> row.parsed() instanceof Parsed.Valid);
        assertThat(read(withList.replace(",", ",\n"))).hasSize(1).allMatch(row -> row.parsed() instanceof Parsed.Valid);
    }

    private static ByteArrayInputStream in(String text) {
        return new ByteArrayInputStream(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static List<Row> read(String text) throws IOException {
        return read(Format.of("github-events").orElseThrow(), text);
    }

    private static List<Row> read(Format format, String text) throws IOException {
        var rows = new ArrayList<Row>();
        RowReader reader = format.open(in(text));
        for (Row row = reader.next(); row != null; row = reader.next()) {
            rows.add(row);
        }
        return rows;
    }
}

package io.slipway.pipeline.timeseries.ingest.files.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.pipeline.timeseries.ingest.files.mapping.Format;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Options;
import io.slipway.pipeline.timeseries.model.Parsed;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of the City that other programs have saved result in the same points. */
class SavedFilesTest {
    private static final String HEADER = "ID,Date,Primary Type,Arrest,Beat,District,Location Description\n";
    private static final String PUBLISHED = HEADER
            + "1,10/18/2015 11:50:00 PM,THEFT,false,0313,003,\"LOT, B\"\n"
            + "2,10/04/2015 12:05:00 AM,ASSAULT,true,0411,004,CAFE\n";
    private static final List<Point> POINTS = points(PUBLISHED.getBytes(StandardCharsets.UTF_8));

    @Test
    void readsTheCitysFile() {
        assertThat(POINTS).hasSize(2);
        assertThat(POINTS.get(0).atMs()).isEqualTo(1_445_230_200_000L);
        assertThat(POINTS.get(0).tags().values())
                .isEqualTo(Map.of(
                        "id",
                        "1",
                        "type",
                        "THEFT",
                        "arrest",
                        "false",
                        "beat",
                        "0313",
                        "district",
                        "003",
                        "location",
                        "LOT, B"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-8"})
    void readsAllEncodings(String charset) {
        assertThat(points(("\uFEFF" + PUBLISHED).getBytes(Charset.forName(charset))))
                .as("with a byte order mark")
                .isEqualTo(POINTS);
    }

    @Test
    void readsOtherSeparators() {
        assertThat(points(PUBLISHED.replace(',', ';').replace("LOT; B", "LOT, B")))
                .isEqualTo(POINTS);
        assertThat(points(PUBLISHED.replace(',', '\t').replace("LOT\t B", "LOT, B")))
                .isEqualTo(POINTS);
        assertThat(points("sep=;\r\n"
                        + PUBLISHED
                                .replace(',', ';')
                                .replace("LOT; B", "LOT, B")
                                .replace("\n", "\r\n")))
                .isEqualTo(POINTS);
    }

    @Test
    void readsOtherHeaders() {
        String rows = PUBLISHED.substring(HEADER.length());
        assertThat(points(HEADER.toUpperCase(Locale.ROOT) + rows)).isEqualTo(POINTS);
        assertThat(points(HEADER.replace(",", " , ") + rows)).isEqualTo(POINTS);
        assertThat(points("Crimes 2015,,,,,,\n\n" + PUBLISHED)).isEqualTo(POINTS);
    }

    @Test
    void readsOtherLineEndsAndValues() {
        assertThat(points(PUBLISHED.replace('\n', '\r'))).isEqualTo(POINTS);
        assertThat(points(PUBLISHED.replace("2,10/04", ",,,,,,\n2,10/04"))).isEqualTo(POINTS);
        assertThat(points(PUBLISHED.replace("CAFE", "NULL")).get(1).tags().get("location"))
                .isNull();
        assertThat(points(PUBLISHED.replace("1,10/18", "1.0,10/18"))).isEqualTo(POINTS);
    }

    @Test
    void readsTheCitysApi() {
        String names = HEADER.toLowerCase(Locale.ROOT).replace(' ', '_');
        assertThat(points(names
                        + "1,2015-10-18T23:50:00.000,THEFT,false,0313,003,\"LOT, B\"\n"
                        + "2,2015-10-04T00:05:00.000,ASSAULT,true,0411,004,CAFE\n"))
                .isEqualTo(POINTS);
        String json = """
                [{"id":"1","date":"2015-10-18T23:50:00.000","primary_type":"THEFT","arrest":false,"beat":"0313",
                  "district":"003","location_description":"LOT, B","location":{"latitude":"1"}},
                 {"id":"2","date":"2015-10-04T00:05:00.000","primary_type":"ASSAULT","arrest":true,"beat":"0411",
                  "district":"004","location_description":"CAFE"}]""";
        assertThat(points(json)).isEqualTo(POINTS);
        assertThat(points("\uFEFF" + json)).isEqualTo(POINTS);
    }

    @ParameterizedTest
    @CsvSource({
        "10/18/2015 23:50, 10/4/2015 0:05",
        "10/18/15 23:50, 10/4/15 0:05",
        "10/18/2015 11:50 PM, 10/4/2015 12:05 AM",
        "18/10/2015 23:50, 04/10/2015 00:05",
        "18.10.2015 23:50, 04.10.2015 00:05",
        "2015-10-18 23:50:00, 2015-10-04 00:05"
    })
    void readsValuesChangedBySpreadsheets(String first, String second) {
        String rows = second + ",ASSAULT,TRUE,411,4,CAFE\n1," + first + ",THEFT,FALSE,313,3,\"LOT, B\"\n";
        assertThat(points(HEADER + "2," + rows))
                .as("a later row determines the order of day and month")
                .containsExactly(POINTS.get(1), POINTS.get(0));
    }

    @Test
    void readsWindows1252OnlyIfItIsDeclared() throws IOException {
        byte[] file = "day,Store,a\n1970-01-02,CAF\u00c9,1\n".getBytes(Charset.forName("windows-1252"));
        String options = "--time day --time-format iso --zone UTC --value a --metric m --tags shop=Store";

        Row refused = Format.mapped(Options.parse(options))
                .open(new ByteArrayInputStream(file))
                .next();
        Row read = Format.mapped(Options.parse(options + " --encoding windows-1252"))
                .open(new ByteArrayInputStream(file))
                .next();

        assertThat(refused.parsed()).asString().contains("set encoding, such as windows-1252");
        assertThat(((Parsed.Valid) read.parsed()).point().tags().get("shop")).isEqualTo("CAF\u00c9");
    }

    @Test
    void reportsAmbiguousDates() throws IOException {
        RowReader unclear =
                read((HEADER + "1,10/04/2015 23:50,THEFT,false,0313,003,X\n").getBytes(StandardCharsets.UTF_8));
        assertThat(unclear.remarks()).singleElement().asString().contains("with the month first");
        assertThat(read(PUBLISHED.getBytes(StandardCharsets.UTF_8)).remarks()).isEmpty();
    }

    @Test
    void readsPointsOfTheTopic() {
        String point =
                "{\"name\":\"power.kw\",\"timestamp\":1700000000000,\"value\":3.25,\"tags\":{\"meter\":\"a1\"}}\n";
        assertThat(points(point + point.replace("3.25", "4")))
                .hasSize(2)
                .allSatisfy(one -> assertThat(one.metric()).isEqualTo("power.kw"));
    }

    @Test
    void readsAnyFileWithAMapping() throws IOException {
        Format format = Format.mapped(Options.parse("--time day --time-format iso --zone UTC --value a,b --metric m"
                + " --tags shop=Store --tag-formats shop=000"));

        try (RowReader rows = format.open(
                new ByteArrayInputStream("day;Store;a;b\n1970-01-02;7;1;2\n".getBytes(StandardCharsets.UTF_8)))) {
            Tags tags = Tags.parse("shop=007");
            assertThat(rows.next().parsed())
                    .isEqualTo(new Parsed.Valid(new Point("m.a", tags, 86_400_000, Value.of(1))));
            assertThat(rows.next().parsed())
                    .isEqualTo(new Parsed.Valid(new Point("m.b", tags, 86_400_000, Value.of(2))));
            assertThat(rows.next()).isNull();
        }
    }

    @Test
    void reportsAMissingHeader() {
        assertThatThrownBy(() -> read("timestamp,value\n2013-07-04,69\n".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(UnknownFormatException.class)
                .hasMessageContaining("found: timestamp, value");
    }

    private static List<Point> points(String text) {
        return points(text.getBytes(StandardCharsets.UTF_8));
    }

    private static List<Point> points(byte[] file) {
        try (RowReader reader = read(file)) {
            var points = new ArrayList<Point>();
            for (Row row = reader.next(); row != null; row = reader.next()) {
                assertThat(row.parsed()).isInstanceOf(Parsed.Valid.class);
                points.add(((Parsed.Valid) row.parsed()).point());
            }
            return points;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static RowReader read(byte[] file) throws IOException {
        return Format.AUTO.open(new ByteArrayInputStream(file));
    }
}

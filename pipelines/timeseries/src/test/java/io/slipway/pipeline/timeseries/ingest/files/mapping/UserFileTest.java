package io.slipway.pipeline.timeseries.ingest.files.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.Timeseries.Question;
import io.slipway.pipeline.timeseries.model.Layouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserFileTest extends UserFileFixture {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void readsEncodings(String charset) throws IOException {
        assertThat(points(POWER.getBytes(Charset.forName(charset)), "zone=UTC"))
                .containsExactly(
                        "power{site=Nord} 2024-03-05T14:30:00Z 12.5", "power{site=Süd} 2024-03-25T15:00:00Z -3");
    }

    @ParameterizedTest
    @CsvSource({
        "gbk, 北京",
        "shift_jis, 東京",
        "windows-1251, Москва",
        "iso-8859-2, Łódź",
        "windows-1252, Größe",
        "UTF-16LE, Köln"
    })
    void readsEncodingsThatAreSet(String charset, String site) throws IOException {
        String csv = POWER.replace("Nord", site).replace("Süd", "South");
        String json = "{\"time\":\"2024-03-05T14:30:00Z\",\"site\":\"" + site + "\",\"kw\":1}\n";

        assertThat(points(csv.getBytes(Charset.forName(charset)), "zone=UTC; encoding=" + charset))
                .first()
                .isEqualTo("power{site=" + site + "} 2024-03-05T14:30:00Z 12.5");
        assertThat(points(json.getBytes(Charset.forName(charset)), "encoding=" + charset))
                .containsExactly("power{site=" + site + "} 2024-03-05T14:30:00Z 1");
    }

    /** As spreadsheets export them: all rows have the same number of cells. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Report of March,,\n,,\ntime,site,kw",
                "Where and when,,Values\ntime,site,kw",
                "time,site,kw\n,,kilowatts",
                "time,site,kw\n-,-,kW"
            })
    void findsTheNamesOfColumnsAboveTheData(String header) throws IOException {
        String rows = POWER.substring(POWER.indexOf('\n') + 1);

        assertThat(points(header + "\n" + rows.repeat(4), "zone=UTC"))
                .hasSize(8)
                .contains("power{site=Nord} 2024-03-05T14:30:00Z 12.5", "power{site=Süd} 2024-03-25T15:00:00Z -3");
    }

    @Test
    void readsExponentsAndMinusSigns() throws IOException {
        assertThat(points(POWER.replace("12.5", "7.725E+01").replace("-3", "\u22123.5"), "zone=UTC"))
                .containsExactly(
                        "power{site=Nord} 2024-03-05T14:30:00Z 77.25", "power{site=Süd} 2024-03-25T15:00:00Z -3.5");
    }

    @Test
    void readsCompressedFilesAndByteOrderMarks() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(("\uFEFF" + POWER).getBytes(StandardCharsets.UTF_8));
        }

        assertThat(points(packed.toByteArray(), "zone=UTC"))
                .hasSize(2)
                .first()
                .asString()
                .startsWith("power{site=Nord}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1445208600             | epoch-s",
                "1445208600000          | epoch-ms",
                "1445208600000000       | epoch-us",
                "2015-10-18T22:50:00Z   | iso",
                "2015-10-19 00:50+02:00 | iso",
                "2015-10-18T22:50:00.000 | iso",
                "10/18/2015 10:50:00 PM | M/d/yyyy[,] h:mm[:ss][ ]a",
                "18/10/2015 22:50       | d/M/yyyy[,] H:mm[:ss][.SSS]",
                "18.10.2015 22:50       | d.M.yyyy[,] H:mm[:ss][.SSS]",
                "18-Oct-2015 22:50      | d-MMM-yyyy[,] H:mm[:ss][.SSS]",
                "2015/10/18 22:50:00    | yyyy/M/d[,] H:mm[:ss][.SSS]"
            })
    void detectsTheFormatOfTimes(String time, String format) throws IOException {
        String content = "time,kw\n\"" + time + "\",1\n";

        assertThat(points(content, "zone=UTC")).containsExactly("power{file=power.csv} 2015-10-18T22:50:00Z 1");
        assertThat(file(content.getBytes(StandardCharsets.UTF_8))
                        .understand(options("zone=UTC"), NOW, Layouts.DEFAULTS)
                        .options())
                .asString()
                .contains("time-format=" + format + ",");
    }

    @Test
    void asksForTheOrderOfDayAndMonth() throws IOException {
        String content = "time,kw\n05/03/2024 10:00,1\n06/03/2024 10:00,2\n";

        Question question = question(content, "zone=UTC");

        assertThat(question.option()).isEqualTo("time-format");
        assertThat(question.choices()).hasSize(2).allMatch(choice -> choice.contains("M") && choice.contains("d"));
        assertThat(points(content, "zone=UTC; time-format=d/M/yyyy H:mm"))
                .first()
                .asString()
                .contains("2024-03-05T10:00:00Z");
    }

    @Test
    void asksWhenRowsDisagreeAboutDayAndMonth() throws IOException {
        Question question = question("time,kw\n13/03/2024,1\n14/03/2024,2\n03/15/2024,3\n", "zone=UTC");

        assertThat(question.option()).isEqualTo("time-format");
    }

    @Test
    void asksForTheZone() throws IOException {
        assertThat(question(POWER, "").option()).isEqualTo("zone");
    }

    @Test
    void refusesTimesThatClocksSkip() throws IOException {
        assertThat(points("time,kw\n2024-03-31 01:59,1\n2024-03-31 02:30,2\n", "zone=Europe/Berlin"))
                .hasSize(1);
        assertThat(rejection())
                .isEqualTo("line 3: time '2024-03-31 02:30' does not exist in Europe/Berlin,"
                        + " because clocks were set forward");
    }

    @Test
    void readsTheHourThatClocksRepeat() throws IOException {
        String content = "time,kw\n2024-10-27 01:30,1\n2024-10-27 02:30,2\n2024-10-27 02:30,3\n2024-10-27 03:30,4\n";

        assertThat(points(content, "zone=Europe/Berlin")).hasSize(2);
        assertThat(question(content, "zone=Europe/Berlin").option()).isEqualTo("repeated-hour");
        assertThat(points(content, "zone=Europe/Berlin; repeated-hour=in-order"))
                .extracting(point -> point.substring(22))
                .containsExactly(
                        "2024-10-26T23:30:00Z 1",
                        "2024-10-27T00:30:00Z 2",
                        "2024-10-27T01:30:00Z 3",
                        "2024-10-27T02:30:00Z 4");
    }

    @Test
    void joinsDateAndTimeOfDay() throws IOException {
        assertThat(points("Date;Time;t\n18.10.2015;22:50;1,5\n", "zone=UTC"))
                .containsExactly("power{file=power.csv} 2015-10-18T22:50:00Z 1.5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1,5       | 1.5",
                "1.234,5   | 1234.5",
                "1234.5    | 1234.5",
                "1,234.5   | 1234.5",
                "0.125     | 0.125",
                "1 234,5   | 1234.5",
                "1.234.567 | 1234567",
                "1.5e3     | 1500"
            })
    void readsDecimals(String number, String value) throws IOException {
        assertThat(points("time;kw\n2024-01-31T00:00Z;" + number + "\n", ""))
                .first()
                .asString()
                .endsWith("Z " + value);
    }

    @Test
    void asksWhetherASeparatorIsADecimalSign() throws IOException {
        String content = "time;kw\n2024-01-31T00:00Z;1.234\n";

        assertThat(question(content, "").option()).isEqualTo("decimal");
        assertThat(points(content, "decimal=comma")).first().asString().endsWith(" 1234");
        assertThat(points(content, "decimal=point")).first().asString().endsWith(" 1.234");
    }

    @Test
    void rejectsNumbersInAnUnexpectedNotation() throws IOException {
        points("time,kw\n2024-01-31T00:00Z,1\n2024-01-31T00:04Z,n.a.\n2024-01-31T00:06Z,12 kW\n", "value=kw");

        assertThat(summary.rejected()).isEqualTo(2);
        assertThat(rejection()).isEqualTo("line 3: kw is 'n.a.', expected a number");
    }

    @Test
    void namesColumnsWithoutAHeaderOrWithTheSameName() throws IOException {
        assertThat(points("time,v,v,\n2024-01-31T00:00Z,1,2,x\n", ""))
                .containsExactly(
                        "power.v{column4=x} 2024-01-31T00:00:00Z 1", "power.v_2{column4=x} 2024-01-31T00:00:00Z 2");
        assertThat(question("2024-01-31T00:00Z,1\n2024-02-01T00:00Z,2\n", "").option())
                .isEqualTo("header");
        assertThat(points("2024-01-31T00:00Z,1\n2024-02-01T00:00Z,2\n", "header=no"))
                .hasSize(2);
    }

    @Test
    void tellsThatColumnsHaveTheSameName() throws IOException {
        assertThat(remarks("time,kw,kw\n2024-01-31T00:00Z,1,2\n"))
                .containsExactly("several columns are named kw; column 3 is called kw_2 here");
        assertThat(remarks("time,kw\n2024-01-31T00:00Z,1\n")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2024-01-31T00:0   | line 3: the row has 1 fields, expected 2; the file ends within this line",
                "'2024-01-31T,\"12' | line 3: a quote is never closed; the file ends within this line"
            })
    void rejectsALineThatIsCutOff(String end, String problem) throws IOException {
        assertThat(points("time,kw\n2024-01-31T00:00Z,1\n" + end, "")).hasSize(1);
        assertThat(rejection()).isEqualTo(problem);
    }

    @Test
    void warnsAboutAValueThatMayBeCutOff() throws IOException {
        assertThat(remarks("time,kw\n2024-01-31T00:00Z,1.5\n2024-01-31T00:01Z,1"))
                .containsExactly("the last line has no line end; if the file is not complete, its last value may be cut"
                        + " off");
    }

    @Test
    void rejectsJsonThatIsCutOff() throws IOException {
        String row = "{\"at\":\"2024-01-31T00:00Z\",\"v\":1}";
        assertThat(points(row + "\n" + row.substring(0, 30), "")).hasSize(1);
        assertThat(rejection()).isEqualTo("line 2: not one JSON object: it ends before it is complete");
    }

    @Test
    void skipsTitlesAndKeepsQuotedText() throws IOException {
        assertThat(points("Report of March\n\ntime,note,kw\n2024-01-31T00:00Z,\"a, \"\"b\"\"\r\nc\",1\r\n", ""))
                .containsExactly("power{note=a\\, \"b\"\r\nc} 2024-01-31T00:00:00Z 1");
    }

    @Test
    void rejectsRaggedRows() throws IOException {
        assertThat(points("time,site,kw\n2024-01-31T00:00Z,a,1\n2024-01-31T00:00Z,2\n2024-01-31T00:00Z,b,3,,\n", ""))
                .hasSize(2);
        assertThat(rejection()).isEqualTo("line 3: the row has 2 fields, expected 3");
    }

    @Test
    void readsJsonLinesAndArrays() throws IOException {
        String first = "{\"at\":{\"time\":\"2024-01-31T00:00Z\"},\"site\":\"a\",\"v\":[1,2.5]}";
        String second = "{\"at\":{\"time\":\"2024-01-31T01:00Z\"},\"room\":\"r\",\"v\":[3,null]}";

        for (String content : List.of(first + "\n" + second + "\nnonsense\n", "[" + first + "," + second + "]")) {
            assertThat(points(content, ""))
                    .containsExactly(
                            "power.v.0{site=a} 2024-01-31T00:00:00Z 1",
                            "power.v.1{site=a} 2024-01-31T00:00:00Z 2.5",
                            "power.v.0{room=r} 2024-01-31T01:00:00Z 3");
        }
        assertThat(rejection()).startsWith("line 3: not one JSON object");
    }

    @Test
    void readsThePointsOfTheTopic() throws IOException {
        assertThat(points(
                        "{\"name\":\"m\",\"timestamp\":1700000000000,\"value\":3.25,\"tags\":{\"meter\":\"a1\"}}\n",
                        ""))
                .containsExactly("m{meter=a1} 2023-11-14T22:13:20Z 3.25");
    }

    @Test
    void countsEventsWithoutAValue() throws IOException {
        String content = "when,level\n2024-01-31T00:00Z,WARN\n";

        assertThat(question(content, "").option()).isEqualTo("value");
        assertThat(points(content, "value=1")).containsExactly("power{level=WARN} 2024-01-31T00:00:00Z 1");
    }

    @Test
    void warnsAboutPointsThatReplaceEachOther() throws IOException {
        points("time,kw\n2024-01-31T00:00Z,1\n2024-01-31T00:00Z,2\n", "");

        assertThat(summary.result().warnings()).asString().contains("1 points are not counted");
    }

    @Test
    void optionsOfAnUnderstandingGiveTheSamePoints() throws IOException {
        UserFile file = file(POWER.getBytes(StandardCharsets.UTF_8));
        var found = file.understand(options("zone=UTC"), NOW, Layouts.DEFAULTS).options();
        var explicit = new TreeMap<>(found);

        assertThat(file.understand(new Options(explicit), NOW, Layouts.DEFAULTS).options())
                .isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "zone=Mars; decimal=dot | zone is 'Mars', expected a time zone",
                "time=when              | time: there is no column 'when'; the columns are time,site,kw",
                "value=kw,kw; tags=site,site | tags names the column 'site' twice",
                "time-format=QQQQQQ     | time-format is 'QQQQQQ', expected iso",
                "add-tags=a             | add-tags has 'a', expected name=value",
                "delimiter=ab           | delimiter is 'ab', expected one character",
                "delimiter=tab          | the rows have only one column with the delimiter 'tab'",
                "colour=red             | unknown option 'colour'"
            })
    void reportsInvalidOptions(String options, String problem) {
        assertThatThrownBy(() -> file(POWER.getBytes(StandardCharsets.UTF_8))
                        .understand(options(options), NOW, Layouts.DEFAULTS))
                .isInstanceOf(TableException.class)
                .hasMessageContaining(problem);
    }

    private static String rows(int count, IntFunction<String> row) {
        return IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("\n", "", "\n"));
    }

    /** A tilde ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            date,v~12/31/99,2~1/13/00,3         | first-year  | 1927       | 1999-12-31T00:00:00Z 2
            date,v~2024010100,1~2024013123,3    | time-format | yyyyMMddHH | 2024-01-01T00:00:00Z 1
            date,v~2024010100,1~2024013124,3    | time-format | yyyyMMddHH | 2024-01-01T00:00:00Z 1
            date,v~202401010030,1               | time-format | yyyyMMddHHmm | 2024-01-01T00:30:00Z 1
            date,v~201011,1~201012,2            | time-format | yyyyMM     | 2010-11-01T00:00:00Z 1
            date,v~24/03/15,1~24/03/16,2        | time-format | yy/MM/dd   | 2024-03-15T00:00:00Z 1
            date,NO,O3~2024-01-01,7,30          | value       | O3,NO      | power.O3{file=power.csv}
            date,v~2024-01-01,1.5~2024-01-02,<1 | value       | v          | Z 1.5
            date,v~2024-01-01,12 kW             | value       | v          | Z 12
            date,v~2024-01-01,$1~2024-01-02,€2  | units       | €          | Z 2
            date,v~2024-01-01,1~2024-01-01,2    | duplicates  | last       | Z 1
            date,store,sales~2024-01-01,1,5~2024-01-01,2,6 | tags | store  | power{store=1}
            {"a":[{"x":1}],"b":[{"date":"2024-01-01","v":4}]} | rows | b   | Z 4
            """)
    void asksWhereTwoReadingsExist(String lines, String option, String answer, String first) throws IOException {
        String content = lines.replace('~', '\n');

        Question question = question(content, "zone=UTC");

        assertThat(question.option()).isEqualTo(option);
        assertThat(question.choices()).contains(answer);
        assertThat(points(content, "zone=UTC; first-year=2000; " + option + "=" + answer)
                        .get(0))
                .contains(first);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Month,v~1949-01,112~1949-02,118                      | 2 | 1949-02-01T00:00:00Z 118
            Year,v~1880,-0.2~1881,0.1                            | 2 | 1881-01-01T00:00:00Z 0.1
            period,v~2020-Q3,1                                   | 1 | 2020-07-01T00:00:00Z 1
            week,v~2020-W53,1                                    | 1 | 2020-12-28T00:00:00Z 1
            when,v~May 2020,1~June 2020,2                        | 2 | 2020-06-01T00:00:00Z 2
            year,month,day,hour,v~2010,1,2,3,9                   | 1 | 2010-01-02T03:00:00Z 9
            Day,Month,Year,Time,v~2,Jan,2010,3:15,9              | 1 | 2010-01-02T03:15:00Z 9
            year,quarter,v~2010,2,9                              | 1 | 2010-04-01T00:00:00Z 9
            date,hour,v~2010-01-02,3,9                           | 1 | 2010-01-02T03:00:00Z 9
            land,1/22/20,1/23/20~a,1,2~b,,4                      | 3 | power{land=b} 2020-01-23T00:00:00Z 4
            Title,,~land,1960,1961~a,1.5,2~b,3,4                 | 4 | power{land=b} 1961-01-01T00:00:00Z 4
            Year,Jan,Feb,Mean~1880,1,2,1.5                       | 2 | {file=power.csv} 1880-02-01T00:00:00Z 2
            time,NO,NO2,O3~2024-01-01,1.5,20.1,30                | 3 | power.O3{file=power.csv}
            time,price,change~2024-01-01,"$1,185.92",-1.2%       | 2 | Z -1.2
            time,v,note~2024-01-01,1,~2024-01-02,2,x~2024-01-03,3, | 3 | {file=power.csv} 2024-01-03T00:00:00Z 3
            [{"date":"2024-01-01","a":NaN,"b":1}]                | 1 | Z 1
            {"features":[~{"p":{"time":1700000000000,"mag":1.234}}~],"bbox":[1]} | 1 | 22:13:20Z 1.234
            {~"date":"2024-01-01","v":1}~{~"date":"2024-01-02","v":2} | 2 | Z 2
            """)
    void readsTheUsualFormsOfPublicFiles(String lines, int count, String last) throws IOException {
        String content = lines.replace('~', '\n');

        List<String> points = points(content, "zone=UTC; first-year=2000");

        assertThat(points).hasSize(count).last().asString().contains(last);
        assertThat(rejection()).isEmpty();
        var shown = file(content.getBytes(StandardCharsets.UTF_8))
                .understand(options("zone=UTC; first-year=2000"), NOW, Layouts.DEFAULTS)
                .options();
        assertThat(points(
                        content, shown.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "))))
                .isEqualTo(points);
    }

    @Test
    void judgesColumnsAndTimesByAllRows() throws IOException {
        for (String none : List.of("", "NA")) {
            assertThat(points(
                            "time,temp,humidity\n"
                                    + rows(6000, i -> (1_700_000_000 + i) + ",1," + (i < 5000 ? none : i)),
                            ""))
                    .hasSize(7000);
        }
        assertThat(points(
                        rows(
                                6000,
                                i -> "{\"time\":" + (1_700_000_000 + i) + ",\"t\":1" + (i < 5000 ? "}" : ",\"h\":2}")),
                        ""))
                .hasSize(7000);
        assertThat(points(
                        "time,meter,kwh\n" + rows(9000, i -> (1_700_000_000 + i / 3000) + ",m" + i % 3000 + ",1"), ""))
                .hasSize(9000)
                .doesNotHaveDuplicates();
        assertThat(points("date,v\n" + "01/02/2024,1\n".repeat(6000) + "13/02/2024,1\n", "zone=UTC")
                        .get(0))
                .contains("2024-02-01");
        assertThat(question("date,v\n" + "01/13/24,1\n".repeat(6000) + "13/02/24,1\n", "zone=UTC")
                        .option())
                .isEqualTo("time-format");
    }

    @Test
    void warnsOfTheFutureButNotOfOldDates() throws IOException {
        points("date,v\n1958-03-01,1\n1971-01-01,1\n2020-01-01,1\n2034-01-01,1\n", "zone=UTC");

        assertThat(summary.result().warnings()).singleElement().asString().startsWith("1 points are in the future");
    }

    @Test
    void namesThePlaceOfAnErrorInJson() {
        assertThatThrownBy(() -> points("[\n{\"v\": None}]", ""))
                .hasMessageContainingAll("from line 2, column", "'None'");
    }

    @Test
    void refusesPatternsThatWouldLoseAPartOfTheTime() throws IOException {
        assertThat(points("t,v\n2024-01-02 03:15,1\n", "zone=UTC; time-format=yyyy-MM-dd hh:mm"))
                .isEmpty();
        assertThat(points("t,v\n2024-03,1\n", "zone=UTC; time-format=yyyy-mm")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            date,v~12/31/27,2                | first-year
            date,v~24/03/15,1~25/03/15,2     | time-format
            date,NO,O3~2024-01-01,7,30       | value
            date,v~2024-01-01,1~2024-01-01,2 | duplicates
            date,v~12/31/99,2                | first-year
            date,v~2024010100,1              | time-format
            date,v~05/03/24,1                | time-format
            """)
    void asksAlsoIfOneReadingIsLikelier(String lines, String option) throws IOException {
        assertThat(question(lines.replace('~', '\n'), "zone=UTC").option()).isEqualTo(option);
    }
}

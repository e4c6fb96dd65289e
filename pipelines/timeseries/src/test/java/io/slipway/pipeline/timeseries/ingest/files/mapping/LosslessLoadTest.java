package io.slipway.pipeline.timeseries.ingest.files.mapping;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.slipway.client.Timeseries.Question;
import io.slipway.pipeline.timeseries.model.Layouts;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A load that would drop, merge or guess asks first. */
class LosslessLoadTest extends UserFileFixture {
    @ParameterizedTest
    @CsvSource({
        "EST, '', 17:00",
        "MST, '', 19:00",
        "CET, '', 11:00",
        "cest, '', 10:00",
        "MSK, '', 09:00",
        "UTC, '', 12:00",
        "GMT, '', 12:00",
        "GMT+02:00, '', 10:00",
        "Europe/Berlin, '', 10:00",
        "EST, zone=Europe/Berlin, 17:00",
        "IST, zone=Asia/Kolkata, 06:30",
        "IST, zone=Europe/Dublin, 11:00",
        "BST, zone=Europe/London, 11:00",
        "CST, zone=America/Chicago, 18:00",
        "CDT, zone=America/Havana, 16:00",
        "CST, zone=+08:00, 04:00",
        "SST, zone=-11:00, 23:00"
    })
    void readsAbbreviationsOfZonesAsFixedOffsets(String zone, String options, String utc) throws IOException {
        assertThat(points("time,site,kw\n2025-07-01 12:00:00 " + zone + ",a,1\n", options))
                .containsExactly("power{site=a} 2025-07-01T" + utc + ":00Z 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"IST", "BST", "CST", "SST"})
    void asksWhatAnUnclearAbbreviationMeans(String zone) throws IOException {
        String content = "time,site,kw\n2025-07-01 12:00:00 " + zone + ",a,1\n";

        assertThat(question(content, "").option()).isEqualTo("zone");
        assertThat(points(content, "zone=Asia/Tokyo")).isEmpty();
        assertThat(rejection()).contains("the time zone " + zone, "set zone");
    }

    @Test
    void aKeyThatARowHasTwiceMakesItInvalid() throws IOException {
        String row = "{\"time\":\"2026-01-01T1%d:00:00Z\",\"kw\":1%s}\n";
        String content = row.formatted(0, "") + row.formatted(1, ",\"kw\":2") + row.formatted(2, "");

        assertThat(points(content, "invalid-rows=skip")).hasSize(2);
        assertThat(rejection()).contains("Duplicate field 'kw'");
    }

    @Test
    void asksBeforeRowsAreMergedAndCountsWhatStays() throws IOException {
        String row = "2026-01-01T10:00:00Z,a,";
        String content = "time,site,kw\n" + row + "1\n" + row + "2\n";

        assertThat(question(content, "tags=site").option()).isEqualTo("duplicates");
        assertThat(question("time,site,kw\n" + (row + "1\n").repeat(2), "value=1; tags=site")
                        .option())
                .as("equal events are two")
                .isEqualTo("duplicates");
        points(content, "duplicates=last");
        assertThat(summary.result().points()).isEqualTo(1L);
    }

    @Test
    void asksBeforeRowsAreDroppedUnlessTheyAreEmpty() throws IOException {
        String content = "time,kw\n2026-01-01T10:00:00Z,1\n2026-01-01T11:00:00Z,\n2026-01-01T12:00:00Z,3\n";

        Question question = question(content + "broken,3\n", "");

        assertThat(question.option()).isEqualTo("invalid-rows");
        assertThat(question.text()).startsWith("1 row does not fit (line 5: time is 'broken'");
        assertThatNullPointerException().as("no question").isThrownBy(() -> question(content, ""));
    }

    @Test
    void rowsOfDataAboveTheHeaderAreNoTitles() throws IOException {
        String table = "time,kw,volt\n" + "2026-01-01T11:00:00Z,2,230\n".repeat(4);

        assertThat(question("time,kw\n2026-01-01T10:00:00Z,1\n" + table, "").text())
                .startsWith("1 row does not fit (line 2: the row stands above the table");
        assertThatNullPointerException()
                .as("no question")
                .isThrownBy(() -> question("Exported,2026-01-02\n" + table, ""));
    }

    @Test
    void anExportGetsNoTagAndKeepsValuesThatAreNotFinite() throws IOException {
        String rows = "m,2026-01-01T00:00:00Z,NaN\nm,2026-01-02T00:00:00Z,-Inf\n";

        assertThat(points("metric,time,value\n" + rows, ""))
                .containsExactly("m{} 2026-01-01T00:00:00Z NaN", "m{} 2026-01-02T00:00:00Z -Infinity");
        assertThat(summary.result().first())
                .map(point -> point.value().text(""))
                .containsExactly("NaN", "-Inf");
        assertThat(points("metric,time,value,s\nm,2026-01-01T00:00:00Z,1,\nm,2026-01-01T00:00:00Z,+Inf,a\n", ""))
                .containsExactly("m{} 2026-01-01T00:00:00Z 1", "m{s=a} 2026-01-01T00:00:00Z Infinity");
    }

    @Test
    void offersToKeepRowsOfOneMillisecondApart() throws IOException {
        String content = "time,site,kw\n2026-01-01T10:00:00.000100Z,a,1\n2026-01-01T10:00:00.000200Z,a,2\n";

        assertThat(question(content, "").option()).isEqualTo("precision");
        assertThat(question(content, "precision=ms").option()).isEqualTo("duplicates");
        points(content, "precision=ns");
        assertThat(summary.points()).isEqualTo(2);
    }

    @Test
    void asksBeforeAColumnIsLeftOut() throws IOException {
        Question question = question("time,site,kw,checked\n2026-01-01T10:00Z,a,1,2026-02-03\n", "");

        assertThat(question.text()).startsWith("checked would be left out");
        assertThat(question.choices()).containsExactly("site", "site,checked");
    }

    @Test
    void asksInsteadOfGuessingTheEncoding() throws IOException {
        UserFile file = file(POWER.getBytes(Charset.forName("windows-1251")));
        Files.write(
                file.path(), "2024-03-26 15:00:00,\u042e\u0433,1\n".getBytes(Charset.forName("windows-1251")), APPEND);

        assertThat(file.understand(options("zone=UTC"), NOW, Layouts.DEFAULTS).questions())
                .singleElement()
                .satisfies(question -> assertThat(question.option()).isEqualTo("encoding"))
                .satisfies(question -> assertThat(question.text()).startsWith("line 4 is not UTF-8"));
    }

    @Test
    void asksInsteadOfGuessingTheCentury() throws IOException {
        assertThat(question("time,kw\n24.03.15,1\n", "zone=UTC").option()).isEqualTo("first-year");
    }
}

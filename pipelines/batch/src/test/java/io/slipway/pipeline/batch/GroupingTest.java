package io.slipway.pipeline.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.ingest.files.formats.Row;
import io.slipway.pipeline.timeseries.ingest.files.formats.RowReader;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Format;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Parsed;
import io.slipway.pipeline.timeseries.model.Series;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.rollups.Group;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupingTest {
    private static final Grouping GROUPING = new Grouping(ZoneId.of("America/Chicago"), "type", new BigDecimal("0.01"));

    private static Group group(Grouping grouping, StoredPoint point) {
        return grouping.of(Series.parse(point.series()).tags(), point.detail(), point.atMs());
    }

    @Test
    void countsTheSampleLikeItsText() throws IOException {
        var counts = new HashMap<Group, Long>();
        try (RowReader rows = Format.AUTO.open(Files.newInputStream(CrimesFile.SAMPLE))) {
            for (Row row = rows.next(); row != null; row = rows.next()) {
                StoredPoint point = StoredPoint.of(((Parsed.Valid) row.parsed()).point(), Layouts.DEFAULTS);
                counts.merge(group(GROUPING, point), 1L, Long::sum);
            }
        }

        assertThat(counts).hasSizeGreaterThan(500).isEqualTo(CrimesFile.counts());
    }

    @ParameterizedTest
    @CsvSource({
        "2025-10-18T04:59:59.999Z, 2025-10-17",
        "2025-10-18T05:00:00Z, 2025-10-18",
        "2025-11-03T05:59:59Z, 2025-11-02", // clocks were changed on this day
        "1969-12-31T05:00:00Z, 1969-12-30"
    })
    void aDayBeginsInTheTimeZoneOfTheData(Instant at, LocalDate day) {
        assertThat(GROUPING.of(Tags.of(Map.of("type", "THEFT")), "", at.toEpochMilli())
                        .day())
                .isEqualTo(day);
    }

    @ParameterizedTest
    @CsvSource({
        "41.75, -87.74, '41.75,-87.74'",
        "41.7599999, -87.7300001, '41.75,-87.74'",
        "0.07, 0, '0.07,0.00'",
        "-0.001, -0.001, '-0.01,-0.01'",
        "90, 180, '90.00,180.00'",
        "90.1, 0, ''",
        "NaN, 0, ''",
        "north, 0, ''",
        "1e-300, 1e-300, '0.00,0.00'"
    })
    void aLocationBelongsToTheCellWithItsSouthWestCorner(String latitude, String longitude, String cell) {
        Tags tags = Tags.of(Map.of("latitude", latitude, "longitude", longitude));

        assertThat(GROUPING.of(tags, "", 0)).isEqualTo(new Group(LocalDate.of(1969, 12, 31), "", cell));
    }
}

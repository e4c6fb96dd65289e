package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.rollups.Group;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;

/** Counts the rows of the sample file by day, type and cell, from the text of the file and without the pipeline. */
final class CrimesFile {
    static final Path SAMPLE = Checkout.path("pipelines/timeseries/sample/crimes-1000.csv");

    /** A comma that is not between quotes. */
    private static final String COMMA = ",(?=([^\"]*\"[^\"]*\")*[^\"]*$)";

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MM/dd/yyyy");

    private CrimesFile() {}

    static Map<Group, Long> counts() throws IOException {
        var counts = new HashMap<Group, Long>();
        for (String line : Files.readAllLines(SAMPLE).stream().skip(1).toList()) {
            String[] row = line.split(COMMA, -1);
            LocalDate day = LocalDate.parse(row[2].substring(0, 10), DAY);
            String cell = row[19].isEmpty() ? "" : floor(row[19]) + "," + floor(row[20]);
            counts.merge(new Group(day, row[5], cell), 1L, Long::sum);
        }
        return counts;
    }

    private static String floor(String degrees) {
        return new BigDecimal(degrees).setScale(2, RoundingMode.FLOOR).toPlainString();
    }
}

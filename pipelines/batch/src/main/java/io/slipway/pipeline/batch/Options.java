package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** What the program counts, and where. */
record Options(String metric, Grouping grouping, StoreAddress store) {
    private static final BigDecimal MIN_CELL = new BigDecimal("0.0001");
    private static final BigDecimal MAX_CELL = new BigDecimal("10");

    /** @throws io.slipway.pipeline.timeseries.settings.SettingsException with all problems */
    static Options of(Settings settings) {
        String metric = settings.text("METRIC", "crimes");
        ZoneId zone = zone(settings, settings.text("ZONE", "UTC"));
        String tag = settings.text("TAG", "type");
        BigDecimal cell = cell(settings, settings.text("CELL", "0.01"));
        StoreAddress store = StoreAddress.from(settings);
        settings.check();
        return new Options(metric, new Grouping(zone, tag, cell), store);
    }

    private static ZoneId zone(Settings settings, String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            settings.problem("ZONE", text, "a time zone such as America/Chicago");
            return ZoneOffset.UTC;
        }
    }

    private static BigDecimal cell(Settings settings, String text) {
        if (text.matches("\\d{1,2}(\\.\\d{1,4})?")) {
            BigDecimal degrees = new BigDecimal(text);
            if (degrees.compareTo(MIN_CELL) >= 0 && degrees.compareTo(MAX_CELL) <= 0) {
                return degrees;
            }
        }
        settings.problem("CELL", text, "degrees from " + MIN_CELL + " to " + MAX_CELL + ", such as 0.01");
        return MAX_CELL;
    }
}

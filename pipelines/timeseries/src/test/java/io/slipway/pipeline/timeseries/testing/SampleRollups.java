package io.slipway.pipeline.timeseries.testing;

import io.slipway.pipeline.timeseries.model.rollups.Group;
import io.slipway.pipeline.timeseries.model.rollups.HotSpot;
import io.slipway.pipeline.timeseries.model.rollups.RollupRun;
import io.slipway.pipeline.timeseries.model.rollups.Rollups;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One result of the batch program, for one metric. */
public record SampleRollups(String metric) implements Rollups {
    private static final UUID RUN = new UUID(1, 2);
    private static final LocalDate FRIDAY = LocalDate.of(2025, 10, 17);

    @Override
    public @Nullable RollupRun visible(String wanted) {
        return wanted.equals(metric)
                ? new RollupRun(
                        RUN,
                        Instant.ofEpochMilli(1000),
                        Instant.ofEpochMilli(5000),
                        "America/Chicago",
                        "type",
                        new BigDecimal("0.01"),
                        7,
                        6)
                : null;
    }

    @Override
    public SortedMap<LocalDate, Map<String, Long>> days(UUID run, int maxDays) {
        var days = new TreeMap<LocalDate, Map<String, Long>>(Comparator.reverseOrder());
        for (int i = 0; i < maxDays && i < 100; i++) {
            days.put(FRIDAY.minusDays(i), Map.of("<b>THEFT</b>", 1L + i, "ARSON", 1L));
        }
        return days;
    }

    @Override
    public Map<Group, Long> cells(UUID run, LocalDate day) {
        return day.equals(FRIDAY) ? Map.of(new Group(day, "THEFT", ""), 1L) : Map.of();
    }

    @Override
    public List<HotSpot> hotSpots(UUID run) {
        return List.of(new HotSpot("41.75,-87.74", 6));
    }
}

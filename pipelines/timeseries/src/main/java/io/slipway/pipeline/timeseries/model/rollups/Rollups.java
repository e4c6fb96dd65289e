package io.slipway.pipeline.timeseries.model.rollups;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the results of the batch program. Thread-safe. */
public interface Rollups {
    /** The run of a metric whose result is visible; null if there is none. */
    @Nullable
    RollupRun visible(String metric);

    /** The number of points by day and type, for the newest days with points, the newest first. */
    SortedMap<LocalDate, Map<String, Long>> days(UUID run, int maxDays);

    /** The number of points of one day by type and cell. */
    Map<Group, Long> cells(UUID run, LocalDate day);

    /** The hot spots, the one with the most points first. */
    List<HotSpot> hotSpots(UUID run);
}

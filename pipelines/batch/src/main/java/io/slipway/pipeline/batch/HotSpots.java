package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.rollups.Cell;
import io.slipway.pipeline.timeseries.model.rollups.HotSpot;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Finds the hot spots: the 20 cells with the most points, if they have at least twice as many as the average of all
 * cells with points. Pure.
 */
final class HotSpots {
    private static final int MAX = 20;
    private static final int FACTOR = 2;

    /** Cells with the same number of points are ordered from south to north, then from west to east. */
    private static final Comparator<HotSpot> ORDER = Comparator.comparingLong(HotSpot::points)
            .reversed()
            .thenComparing(
                    spot -> Cell.parse(spot.cell()),
                    Comparator.comparing(Cell::south).thenComparing(Cell::west));

    private HotSpots() {}

    /** @param byCell the number of points of each cell */
    static List<HotSpot> of(Map<String, Long> byCell) {
        long all = byCell.values().stream().mapToLong(Long::longValue).sum();
        return byCell.entrySet().stream()
                .filter(cell -> cell.getValue() * byCell.size() >= FACTOR * all)
                .map(cell -> new HotSpot(cell.getKey(), cell.getValue()))
                .sorted(ORDER)
                .limit(MAX)
                .toList();
    }
}

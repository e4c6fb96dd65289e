package io.slipway.pipeline.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.rollups.HotSpot;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HotSpotsTest {
    @Test
    void hasTheCellsWithTwiceTheAverage() {
        Map<String, Long> cells = Map.of("1.00,1.00", 1L, "1.00,2.00", 1L, "1.00,3.00", 6L, "1.00,4.00", 4L);

        assertThat(HotSpots.of(cells)).containsExactly(new HotSpot("1.00,3.00", 6));
    }

    @Test
    void ordersEqualCellsFromSouthToNorthAndWestToEast() {
        var cells =
                new HashMap<>(Map.of("9.00,-1.00", 50L, "-10.00,2.00", 50L, "-10.00,-2.00", 50L, "10.00,1.00", 60L));
        for (int i = 0; i < 20; i++) {
            cells.put("0.00," + i + ".00", 1L);
        }

        assertThat(HotSpots.of(cells))
                .extracting(HotSpot::cell)
                .containsExactly("10.00,1.00", "-10.00,-2.00", "-10.00,2.00", "9.00,-1.00");
    }

    @Test
    void hasAtMostTwenty() {
        var cells = new HashMap<String, Long>();
        for (int i = 0; i < 100; i++) {
            cells.put("0.00," + i + ".00", i < 30 ? 100L - i : 1L);
        }

        assertThat(HotSpots.of(cells)).hasSize(20).last().isEqualTo(new HotSpot("0.00,19.00", 81));
    }

    @Test
    void hasNoneWhereAllCellsAreEqual() {
        assertThat(HotSpots.of(Map.of("1.00,1.00", 5L, "1.00,2.00", 5L))).isEmpty();
        assertThat(HotSpots.of(Map.of())).isEmpty();
    }
}

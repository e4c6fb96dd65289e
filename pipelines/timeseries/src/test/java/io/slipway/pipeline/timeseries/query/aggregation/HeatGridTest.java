package io.slipway.pipeline.timeseries.query.aggregation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HeatGridTest {
    private static final MetricQuery ALL = new MetricQuery("m", 0, 100, Map.of(), List.of(), List.of(), 0, false, true);

    @Test
    void countsEveryPointWithCoordinatesOnce() {
        var grid = new HeatGrid(ALL, null);
        for (int i = 0; i < 3000; i++) {
            add(grid, Tags.NONE, "latitude=" + (41 + i % 10 * 0.1) + ",longitude=" + (-87 - i % 7 * 0.1), 50);
        }
        add(grid, Tags.NONE, "latitude=41", 60);
        add(grid, Tags.NONE, "latitude=x,longitude=1", 40);

        Map<String, ?> fields = grid.fields();

        assertThat(fields.get("points")).isEqualTo(3000L);
        assertThat(fields.get("without")).isEqualTo(2L);
        assertThat(fields.get("first")).isEqualTo(40L);
        assertThat(fields.get("last")).isEqualTo(60L);
        assertThat(((List<?>) fields.get("cells"))
                        .stream().mapToLong(cell -> ((long[]) cell)[2]).sum())
                .isEqualTo(3000L);
    }

    @Test
    void ignoresDistantPointsWhenFittingTheGrid() {
        var grid = new HeatGrid(ALL, null);
        for (int i = 0; i < 1000; i++) {
            add(grid, Tags.NONE, "latitude=" + (41 + i * 0.001) + ",longitude=" + (-87 + i * 0.001), 50);
        }
        add(grid, Tags.NONE, "latitude=-41,longitude=87", 50);

        assertThat((double) grid.fields().get("south")).isGreaterThan(40);
        assertThat((double) grid.fields().get("east")).isLessThan(-85);
    }

    @Test
    void appliesTheFilterOfTheQuery() {
        var query = new MetricQuery("m", 0, 100, Map.of("type", Set.of("THEFT")), List.of(), List.of(), 0, false, true);
        var grid = new HeatGrid(query, null);
        add(grid, Tags.of(Map.of("type", "THEFT")), "latitude=1,longitude=2", 5);
        add(grid, Tags.of(Map.of("type", "ARSON")), "latitude=1,longitude=2", 5);

        assertThat(grid.fields().get("points")).isEqualTo(1L);
        assertThat(grid.points()).isEqualTo(1);
    }

    private static void add(HeatGrid grid, Tags series, String detail, long atMs) {
        var point = new Points.Builder(1);
        point.add(atMs, Value.of(1), detail, 0);
        grid.add(series, new Chunk.Unpacked(series.text(), point.build()));
    }
}

package io.slipway.pipeline.timeseries.query.aggregation;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Tags;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts points with the tags {@code latitude} and {@code longitude} in the cells of a grid around them. Not
 * thread-safe.
 */
public final class HeatGrid {
    private static final int COLUMNS = 48;
    private static final int MIN_ROWS = 16;

    /** The grid is fitted to at most so many places, so that any number of points can follow. */
    private static final int MAX_FITTED = 1 << 20;

    private final MetricQuery query;
    private @Nullable HeatFrame frame;
    private final long[] counts = new long[COLUMNS * HeatFrame.MAX_ROWS];
    private double[] latitudes = new double[1024];
    private double[] longitudes = new double[1024];
    private long[] weights = new long[1024];
    private int places;
    private long located;
    private long unlocated;
    private long firstMs = Long.MAX_VALUE;
    private long lastMs = Long.MIN_VALUE;

    /** @param frame the bounds of the grid, or null to fit it to the points */
    public HeatGrid(MetricQuery query, @Nullable HeatFrame frame) {
        this.query = query;
        this.frame = frame;
    }

    /** Adds points of the query's metric and time. Ignores those whose tags do not match. */
    public void add(Tags series, Chunk chunk) {
        if (!chunk.hasDetails()) {
            add(series, chunk.firstMs(), chunk.lastMs(), chunk.count());
            return;
        }
        Points points = chunk.points();
        for (int i = 0; i < points.size(); i++) {
            add(series.merge(Tags.parse(points.detail(i))), points.time(i), points.time(i), 1);
        }
    }

    private void add(Tags tags, long fromMs, long toMs, long count) {
        if (!query.matches(tags)) {
            return;
        }
        firstMs = Math.min(firstMs, fromMs);
        lastMs = Math.max(lastMs, toMs);
        double latitude = degrees(tags.get("latitude"), 90);
        double longitude = degrees(tags.get("longitude"), 180);
        if (Double.isNaN(latitude) || Double.isNaN(longitude)) {
            unlocated += count;
            return;
        }
        if (places == latitudes.length && (frame != null || places == MAX_FITTED)) {
            countPlaces();
        } else if (places == latitudes.length) {
            latitudes = Arrays.copyOf(latitudes, 2 * places);
            longitudes = Arrays.copyOf(longitudes, 2 * places);
            weights = Arrays.copyOf(weights, 2 * places);
        }
        latitudes[places] = latitude;
        longitudes[places] = longitude;
        weights[places++] = count;
        located += count;
    }

    /** The number of matching points so far. */
    public long points() {
        return located + unlocated;
    }

    /** The fields of the JSON response. */
    public Map<String, @Nullable Object> fields() {
        var fields = new LinkedHashMap<String, @Nullable Object>();
        fields.put("points", located);
        fields.put("without", unlocated);
        fields.put("first", points() == 0 ? null : firstMs);
        fields.put("last", points() == 0 ? null : lastMs);
        if (located > 0) {
            putCells(fields);
        }
        return fields;
    }

    /** Moves the places into their cells. */
    private HeatFrame countPlaces() {
        HeatFrame frame = this.frame == null ? fit() : this.frame;
        int rows = frame.rows();
        double height = frame.north() - frame.south();
        double width = frame.east() - frame.west();
        for (int i = 0; i < places; i++) {
            double column = (longitudes[i] - frame.west()) / width * COLUMNS;
            double row = (latitudes[i] - frame.south()) / height * rows;
            if (column >= 0 && column <= COLUMNS && row >= 0 && row <= rows) {
                counts[Math.min(rows - 1, (int) row) * COLUMNS + Math.min(COLUMNS - 1, (int) column)] += weights[i];
            }
        }
        places = 0;
        this.frame = frame;
        return frame;
    }

    private void putCells(Map<String, @Nullable Object> fields) {
        HeatFrame frame = countPlaces();
        List<long[]> cells = new ArrayList<>();
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                cells.add(new long[] {i % COLUMNS, i / COLUMNS, counts[i]});
            }
        }
        fields.put("columns", COLUMNS);
        fields.put("rows", frame.rows());
        fields.put("south", frame.south());
        fields.put("west", frame.west());
        fields.put("north", frame.north());
        fields.put("east", frame.east());
        fields.put("cells", cells);
    }

    /**
     * Fits the grid to the points, without the outermost half percent on each side: a few distant points must not
     * shrink all others to one cell.
     */
    private HeatFrame fit() {
        double[] south = sorted(latitudes);
        double[] west = sorted(longitudes);
        int cut = places / 200;
        double fromLatitude = south[cut];
        double fromLongitude = west[cut];
        double height = Math.max(1e-4, south[places - 1 - cut] - fromLatitude);
        double width = Math.max(1e-4, west[places - 1 - cut] - fromLongitude);
        double flat = Math.cos(Math.toRadians(fromLatitude + height / 2));
        long rows = Math.round(COLUMNS * height / (width * flat));
        return new HeatFrame(fromLatitude, fromLongitude, fromLatitude + height, fromLongitude + width, (int)
                Math.max(MIN_ROWS, Math.min(HeatFrame.MAX_ROWS, rows)));
    }

    private double[] sorted(double[] numbers) {
        double[] copy = Arrays.copyOf(numbers, places);
        Arrays.sort(copy);
        return copy;
    }

    private static double degrees(@Nullable String text, double most) {
        if (text == null) {
            return Double.NaN;
        }
        try {
            double degrees = Double.parseDouble(text);
            return Math.abs(degrees) <= most ? degrees : Double.NaN;
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}

package io.slipway.pipeline.timeseries.query.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/**
 * The bounds of a {@link HeatGrid}, in degrees, and its number of rows. Grids with the same frame can be added cell by
 * cell.
 *
 * @param rows from 1 to {@link #MAX_ROWS}
 */
public record HeatFrame(double south, double west, double north, double east, int rows) {
    static final int MAX_ROWS = 64;

    public HeatFrame {
        boolean inside = south >= -90 && south < north && north <= 91 && west >= -180 && west < east && east <= 181;
        if (!inside || rows < 1 || rows > MAX_ROWS) {
            throw new IllegalArgumentException("grid is south " + south + ", west " + west + ", north " + north
                    + ", east " + east + ", rows " + rows + "; expected the values of an earlier response");
        }
    }

    /**
     * Parses the frame in a request, with the same fields as in a response; null if there is none.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static @Nullable HeatFrame parse(JsonNode node) {
        if (node.isMissingNode() || node.isNull()) {
            return null;
        }
        return new HeatFrame(
                degrees(node, "south"),
                degrees(node, "west"),
                degrees(node, "north"),
                degrees(node, "east"),
                node.path("rows").asInt(0));
    }

    private static double degrees(JsonNode node, String field) {
        return node.path(field).isNumber() ? node.path(field).asDouble() : Double.NaN;
    }
}

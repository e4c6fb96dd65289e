package io.slipway.pipeline.timeseries.model.rollups;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * A cell of a grid over the earth. Its text, such as {@code 41.75,-87.74}, is its south-west corner. Points on a border
 * belong to the cell in the north or east.
 */
public record Cell(BigDecimal south, BigDecimal west) {
    private static final double MAX_LATITUDE = 90;
    private static final double MAX_LONGITUDE = 180;

    /**
     * The cell of a point.
     *
     * @param latitude text of the tag; null if the point has none
     * @param longitude text of the tag; null if the point has none
     * @param degrees height and width of all cells
     * @return null if the texts are not a location
     */
    public static @Nullable Cell of(@Nullable String latitude, @Nullable String longitude, BigDecimal degrees) {
        BigDecimal south = border(latitude, MAX_LATITUDE, degrees);
        BigDecimal west = border(longitude, MAX_LONGITUDE, degrees);
        return south == null || west == null ? null : new Cell(south, west);
    }

    /** Decimal, because 0.07 / 0.01 is less than 7 for doubles. */
    private static @Nullable BigDecimal border(@Nullable String text, double max, BigDecimal degrees) {
        if (text == null) {
            return null;
        }
        try {
            double number = Double.parseDouble(text);
            if (!(Math.abs(number) <= max)) {
                return null;
            }
            return BigDecimal.valueOf(number)
                    .divide(degrees, 0, RoundingMode.FLOOR)
                    .multiply(degrees);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** The text for {@link #parse}. */
    public String text() {
        return south.toPlainString() + "," + west.toPlainString();
    }

    /** Parses the result of {@link #text}. */
    public static Cell parse(String text) {
        int comma = text.indexOf(',');
        return new Cell(new BigDecimal(text.substring(0, comma)), new BigDecimal(text.substring(comma + 1)));
    }
}

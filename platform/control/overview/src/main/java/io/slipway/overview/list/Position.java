package io.slipway.overview.list;

import io.slipway.marathonapi.ApiError;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;

/**
 * The place of a row in a sorted list. Pages begin after a position and not at a number, so that rows which are added
 * or removed in the meantime neither repeat nor hide others.
 */
record Position(double number, String text, String id) implements Comparable<Position> {
    /** Rows without the column come first. */
    static Position of(Row row, String column) {
        Object value = row.columns().get(column);
        if (value instanceof Number number) {
            return new Position(number.doubleValue(), "", row.id());
        }
        if (value instanceof Instant time) {
            return new Position((double) time.toEpochMilli(), "", row.id());
        }
        return new Position(0, value == null ? "" : value.toString(), row.id());
    }

    /** @throws ApiError 400 if it is not what {@link #cursor} has written */
    static Position parse(String cursor) {
        try {
            String[] parts = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8).split("\0", 3);
            if (parts.length == 3) {
                return new Position(Double.parseDouble(parts[0]), parts[2], parts[1]);
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        throw ApiError.badRequest("after '" + cursor + "': expected 'next' or 'previous' of an earlier response");
    }

    String cursor() {
        byte[] bytes = (number + "\0" + id + "\0" + text).getBytes(StandardCharsets.UTF_8);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Compares the values of the column only. */
    int compareValue(Position other) {
        int byNumber = Double.compare(number, other.number);
        return byNumber != 0 ? byNumber : text.compareTo(other.text);
    }

    @Override
    public int compareTo(Position other) {
        int byValue = compareValue(other);
        return byValue != 0 ? byValue : id.compareTo(other.id);
    }
}

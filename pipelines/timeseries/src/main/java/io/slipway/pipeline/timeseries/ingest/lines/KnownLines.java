package io.slipway.pipeline.timeseries.ingest.lines;

import com.fasterxml.jackson.core.io.NumberInput;
import io.slipway.pipeline.timeseries.ingest.SeriesCache;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.SeriesKey;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.model.WrongUnit;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines that a collector repeats with other numbers, straight from their bytes and without an object for a
 * point. It learns them from {@link LineProtocol}, and leaves to that whatever differs or is unusual. Not thread-safe.
 */
final class KnownLines {
    /** A long has room for any so many digits. */
    private static final int MAX_DIGITS = 18;

    private static final int MAX_NUMBER = 32;

    /** The approximate memory for the name and the track of a field. */
    private static final int FIELD_WEIGHT = 192;

    /**
     * The fields of a line, which many series have in common.
     *
     * @param names as they were sent, each with its equals sign
     */
    record Fields(List<byte[]> names, List<Track> tracks) {}

    /** A line with only numbers. It is found by its bytes up to the name of its first field. */
    record Shape(String database, SeriesKey series, Fields fields) {}

    private final Map<List<?>, Fields> learned = new HashMap<>();
    private final byte[] body;
    private final Precision precision;
    private final String database;
    private final SeriesCache<Shape> shapes;
    private final char[] digits = new char[MAX_NUMBER];
    private long[] bits = {};
    private boolean[] wholes = {};
    private long atMs;
    private int at;

    KnownLines(byte[] body, Precision precision, String database, SeriesCache<Shape> shapes) {
        this.body = body;
        this.precision = precision;
        this.database = database;
        this.shapes = shapes;
    }

    /** Remembers the valid line that begins at a position. */
    void learn(int from, SeriesKey series, List<String> names, List<Track> tracks) {
        int known = learned.size();
        Fields fields = learned.computeIfAbsent(
                List.of(List.copyOf(names), tracks),
                key -> new Fields(
                        names.stream()
                                .map(name -> name.getBytes(StandardCharsets.ISO_8859_1))
                                .toList(),
                        List.copyOf(tracks)));
        int weight = 96 + series.text().length + (learned.size() - known) * FIELD_WEIGHT * names.size();
        var shape = new Shape(database, series, fields);
        shapes.offer(body, from, find('=', find(' ', from)), shape, weight);
    }

    /** Reads the line that begins at a position; null if it cannot. The other methods then describe it. */
    @Nullable
    Shape read(int from) {
        at = find(' ', from);
        Shape shape = shapes.get(body, from, find('=', at));
        if (shape == null || !shape.database.equals(database)) {
            return null;
        }
        int fields = shape.fields.names.size();
        if (fields > bits.length) {
            bits = new long[fields];
            wholes = new boolean[fields];
        }
        for (int field = 0; field < fields; field++) {
            if (!skip(field == 0 ? ' ' : ',') || !skip(shape.fields.names.get(field)) || !readNumber(field)) {
                return null;
            }
        }
        return skip(' ') && readTime() ? shape : null;
    }

    /** The position after the line. */
    int end() {
        return at;
    }

    long time() {
        return atMs;
    }

    boolean isWhole(int field) {
        return wholes[field];
    }

    long bits(int field) {
        return bits[field];
    }

    /** The next such character without a backslash before it, or else the end of the line. */
    private int find(char wanted, int from) {
        int next = from;
        while (next < body.length && body[next] != '\n' && (body[next] != wanted || body[next - 1] == '\\')) {
            next++;
        }
        return next;
    }

    private boolean skip(char expected) {
        boolean found = at < body.length && body[at] == expected;
        at += found ? 1 : 0;
        return found;
    }

    private boolean skip(byte[] expected) {
        at += expected.length;
        return at <= body.length && Arrays.equals(body, at - expected.length, at, expected, 0, expected.length);
    }

    /** Its result is only right for up to {@link #MAX_DIGITS}, or 19 if it is not negative. */
    private long readDigits() {
        long number = 0;
        while (at < body.length && body[at] >= '0' && body[at] <= '9') {
            number = 10 * number + body[at++] - '0';
        }
        return number;
    }

    private boolean readNumber(int field) {
        int from = at;
        boolean negative = skip('-');
        int first = at;
        long whole = readDigits();
        if (at == first || at - first > MAX_DIGITS) {
            return false;
        }
        if (!skip('.')) {
            skip('i');
            wholes[field] = true;
            bits[field] = negative ? -whole : whole;
            return true;
        }
        readDigits();
        if (at - from > MAX_NUMBER || body[at - 1] == '.') {
            return false;
        }
        for (int i = from; i < at; i++) {
            digits[i - from] = (char) body[i];
        }
        double number = NumberInput.parseDouble(digits, 0, at - from, true);
        wholes[field] = Value.isWhole(number);
        bits[field] = Value.bits(number);
        return true;
    }

    private boolean readTime() {
        int from = at;
        long time = readDigits();
        boolean ended = at == body.length || body[at] == '\n' || body[at] == '\r';
        if (!ended || at == from || at - from > MAX_DIGITS + 1 || time < 0 || precision.nanos(time) != 0) {
            return false;
        }
        try {
            atMs = precision.toMs(time);
        } catch (ArithmeticException e) {
            return false;
        }
        return Point.isTime(atMs) && !WrongUnit.isLikely(time, atMs);
    }
}

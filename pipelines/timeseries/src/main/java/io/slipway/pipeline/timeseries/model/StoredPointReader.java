package io.slipway.pipeline.timeseries.model;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for messages: parses them directly into rows of the store. It only supports the usual form of
 * {@link PointJson#encode}: the four fields in this order without spaces, sorted tags, plain ASCII without escapes,
 * numbers without exponent. All other messages are left to {@link PointJson#decode}, which also reports errors.
 *
 * <p>Reuses its buffers. Not thread-safe.
 */
public final class StoredPointReader {
    private static final byte[] NAME = ascii("{\"name\":\"");
    private static final byte[] TIMESTAMP = ascii("\",\"timestamp\":");
    private static final byte[] VALUE = ascii(",\"value\":");
    private static final byte[] TAGS = ascii(",\"tags\":{");

    /** The maximum number of digits that a double represents exactly. */
    private static final int EXACT_DIGITS = 15;

    /** The maximum number of digits that always fits a long. */
    private static final int LONG_DIGITS = 18;

    private final Layouts layouts;
    private final TagText series = new TagText();
    private final TagText detail = new TagText();
    private byte[] metricBytes = {};
    private String metric = "";
    private TagName beforeTags = TagName.start(Layout.PLAIN);
    private Bucket bucket = Bucket.of(0);
    private byte[] message = {};
    private int at;
    private int digits;

    public StoredPointReader(Layouts layouts) {
        this.layouts = layouts;
    }

    /**
     * Returns the same row as {@link PointJson#decode} with {@link StoredPoint#of}, or null if the message does not
     * have the usual form.
     */
    public @Nullable StoredPoint read(byte @Nullable [] message) {
        if (message == null) {
            return null;
        }
        this.message = message;
        at = 0;
        if (!skip(NAME) || !readMetric() || !skip(TIMESTAMP)) {
            return null;
        }
        long atMs = whole();
        if (digits == 0 || !Point.isTime(atMs) || WrongUnit.isLikely(atMs, atMs) || !skip(VALUE)) {
            return null;
        }
        BigDecimal value = number();
        if (value == null || !skip(TAGS)) {
            return null;
        }
        TagName last = readTags();
        if (last == null || at != message.length) {
            return null;
        }
        if (atMs < bucket.startMs() || atMs >= bucket.startMs() + Bucket.LENGTH_MS) {
            bucket = Bucket.of(atMs);
        }
        return new StoredPoint(
                metric, series.close(), bucket, atMs, detail.text(), last.detailNames(), Value.of(value));
    }

    private boolean skip(byte[] text) {
        int end = at + text.length;
        if (end > message.length || !Arrays.equals(message, at, end, text, 0, text.length)) {
            return false;
        }
        at = end;
        return true;
    }

    private boolean readMetric() {
        int from = at;
        at = TagText.plainEnd(message, from);
        int length = at - from;
        if (at == message.length || length == 0 || length > Point.MAX_METRIC) {
            return false;
        }
        if (!Arrays.equals(message, from, at, metricBytes, 0, metricBytes.length)) {
            metricBytes = Arrays.copyOfRange(message, from, at);
            metric = new String(metricBytes, StandardCharsets.US_ASCII);
            beforeTags = TagName.start(layouts.of(metric));
        }
        return true;
    }

    /** Parses a whole number of at most 18 digits. Sets {@link #digits} to the number of digits, 0 if it is invalid. */
    private long whole() {
        boolean negative = at < message.length && message[at] == '-';
        int from = negative ? at + 1 : at;
        long number = readDigits(from, 0);
        boolean leadingZero = digits > 1 && message[from] == '0';
        if (digits > LONG_DIGITS || leadingZero) {
            digits = 0;
        }
        return negative ? -number : number;
    }

    private long readDigits(int from, long before) {
        long number = before;
        at = from;
        while (at < message.length && at - from <= LONG_DIGITS && message[at] >= '0' && message[at] <= '9') {
            number = number * 10 + message[at++] - '0';
        }
        digits = at - from;
        return number;
    }

    private @Nullable BigDecimal number() {
        boolean negative = at < message.length && message[at] == '-';
        long whole = Math.abs(whole());
        int wholeDigits = digits;
        if (wholeDigits == 0 || at == message.length) {
            return null;
        }
        if (message[at] == ',') {
            return BigDecimal.valueOf(negative ? -whole : whole);
        }
        if (message[at] != '.') {
            return null;
        }
        long unscaled = readDigits(at + 1, wholeDigits > EXACT_DIGITS ? 0 : whole);
        int scale = digits;
        // Negative zero is left to the slow path, which drops the sign.
        if (scale == 0 || wholeDigits + scale > EXACT_DIGITS || unscaled == 0) {
            return null;
        }
        for (; scale > 0 && unscaled % 10 == 0; scale--) {
            unscaled /= 10;
        }
        return BigDecimal.valueOf(negative ? -unscaled : unscaled, scale);
    }

    /** Returns the name of the last tag, or null if the tags do not have the usual form. */
    private @Nullable TagName readTags() {
        series.open(metricBytes);
        detail.clear();
        int length = 0;
        for (TagName name = beforeTags.following(message, at); name != null; name = name.following(message, at)) {
            int valueFrom = at + name.jsonLength();
            at = (name.inSeries() ? series : detail).append(name.text(), message, valueFrom);
            if (at == valueFrom || at + 1 >= message.length || message[at] != '"') {
                return null;
            }
            length += name.length() + at - valueFrom;
            at++;
            if (message[at] == '}') {
                at++;
                return length <= Point.MAX_TAGS && at < message.length && message[at++] == '}' ? name : null;
            }
            if (message[at++] != ',') {
                return null;
            }
        }
        return null;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}

package io.slipway.pipeline.timeseries.model;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Builds the text of {@link Tags#text} and {@link Series#text} from sorted tags in plain ASCII. Reusable, not
 * thread-safe.
 */
final class TagText {
    private static final byte ESCAPED = 1;
    private static final byte ENDS = 2;

    /** The kind of each byte of a JSON text; 0 for plain characters. */
    private static final byte[] KINDS = kinds();

    /** How many series are remembered, and up to which length: at most 5 MiB. */
    private static final int KNOWN = 8192;

    private static final int MAX_KNOWN_LENGTH = 256;

    private final CRC32C checksum = new CRC32C();
    private byte[] bytes = new byte[64];
    private int length;
    private int start;
    /** Texts of recent series by their hash, so that the rows of a series share one string. */
    private @Nullable Known[] known = {};

    private static final class Known {
        final byte[] bytes;
        final String text;

        Known(byte[] bytes) {
            this.bytes = bytes;
            text = new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    private static byte[] kinds() {
        var kinds = new byte[256];
        Arrays.fill(kinds, 0, ' ', ENDS);
        Arrays.fill(kinds, 0x80, 0x100, ENDS);
        kinds['"'] = ENDS;
        kinds['\\'] = ENDS;
        for (char special : new char[] {',', '=', '{', '}'}) {
            kinds[special] = ESCAPED;
        }
        return kinds;
    }

    /**
     * Returns where the plain text that starts at {@code from} ends: at a quote, or at a character that is not plain
     * ASCII.
     */
    static int plainEnd(byte[] json, int from) {
        int at = from;
        while (at < json.length && KINDS[json[at] & 0xFF] != ENDS) {
            at++;
        }
        return at;
    }

    void clear() {
        length = 0;
        start = 0;
    }

    /** Starts the text of a series. */
    void open(byte[] metric) {
        clear();
        append(metric, 0);
        put('{');
        start = length;
    }

    /** Ends the text of a series and returns it. */
    String close() {
        put('}');
        if (length > MAX_KNOWN_LENGTH) {
            return text();
        }
        if (known.length == 0) {
            known = new Known[KNOWN];
        }
        checksum.reset();
        checksum.update(bytes, 0, length);
        int slot = (int) checksum.getValue() & (KNOWN - 1);
        Known series = known[slot];
        if (series == null || !Arrays.equals(bytes, 0, length, series.bytes, 0, series.bytes.length)) {
            series = new Known(Arrays.copyOf(bytes, length));
            known[slot] = series;
        }
        return series.text;
    }

    String text() {
        return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    }

    /** The plain name that starts at {@code from}, escaped and with its {@code =}. */
    static byte[] name(byte[] json, int from) {
        var name = new TagText();
        name.append(json, from);
        name.put('=');
        return Arrays.copyOf(name.bytes, name.length);
    }

    /**
     * Appends a tag, whose {@link #name} must be greater than the last one. Returns the end of the value, like
     * {@link #plainEnd}.
     */
    int append(byte[] name, byte[] json, int valueFrom) {
        ensure(1 + name.length);
        if (length > start) {
            bytes[length++] = ',';
        }
        System.arraycopy(name, 0, bytes, length, name.length);
        length += name.length;
        return append(json, valueFrom);
    }

    /** Copies all characters up to the next special one at once. */
    private int append(byte[] json, int from) {
        int copied = from;
        int at = from;
        while (true) {
            while (at < json.length && KINDS[json[at] & 0xFF] == 0) {
                at++;
            }
            int run = at - copied;
            ensure(run + 1);
            System.arraycopy(json, copied, bytes, length, run);
            length += run;
            if (at == json.length || KINDS[json[at] & 0xFF] == ENDS) {
                return at;
            }
            bytes[length++] = '\\';
            copied = at++;
        }
    }

    private void put(char c) {
        ensure(1);
        bytes[length++] = (byte) c;
    }

    private void ensure(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
        }
    }
}

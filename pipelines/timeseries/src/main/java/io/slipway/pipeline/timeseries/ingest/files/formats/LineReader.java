package io.slipway.pipeline.timeseries.ingest.files.formats;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads lines of bytes with their numbers. Lines can be unread. Not thread-safe. */
public final class LineReader implements Closeable {
    /** The maximum length of a line; the rest is discarded. */
    public static final int MAX_LINE = 256 * 1024;

    /**
     * A line.
     *
     * @param tooLong whether the line was cut at {@link #MAX_LINE}
     * @param end the characters that ended it; empty if the input ended there
     */
    public record Line(long number, byte[] bytes, boolean tooLong, String end) {
        /** Returns the line as text, or null if it is not UTF-8. */
        public @Nullable String text() {
            try {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString();
            } catch (CharacterCodingException e) {
                return null;
            }
        }
    }

    private final InputStream in;
    private final Deque<Line> unreadLines = new ArrayDeque<>();
    private long number;
    private boolean ended;
    private final byte[] buffer = new byte[1 << 16];
    private int at;
    private int filled;

    /** Reads {@code in}, which is closed with this reader. */
    public LineReader(InputStream in) {
        this.in = in;
    }

    /** The next line that is not blank, without its line end, or null at the end. */
    public @Nullable Line next() throws IOException {
        Line line = nextIncludingBlank();
        while (line != null && isBlank(line.bytes())) {
            line = nextIncludingBlank();
        }
        return line;
    }

    /** The next line, blank or not. */
    @Nullable
    Line nextIncludingBlank() throws IOException {
        if (!unreadLines.isEmpty()) {
            return unreadLines.poll();
        }
        return hasMore() ? read() : null;
    }

    /** Makes {@code lines} the next ones. */
    public void unread(List<Line> lines) {
        for (int i = lines.size() - 1; i >= 0; i--) {
            unreadLines.push(lines.get(i));
        }
    }

    private Line read() throws IOException {
        byte[] line = {};
        boolean tooLong = false;
        do {
            int from = at;
            while (at < filled && buffer[at] != '\n' && buffer[at] != '\r') {
                at++;
            }
            int kept = Math.min(at - from, MAX_LINE - line.length);
            tooLong |= kept < at - from;
            if (kept > 0) {
                line = Arrays.copyOf(line, line.length + kept);
                System.arraycopy(buffer, from, line, line.length - kept, kept);
            }
        } while (at == filled && hasMore());
        String end = skip('\r') ? (skip('\n') ? "\r\n" : "\r") : (skip('\n') ? "\n" : "");
        return new Line(++number, line, tooLong, end);
    }

    private boolean skip(char expected) throws IOException {
        boolean found = hasMore() && buffer[at] == expected;
        at += found ? 1 : 0;
        return found;
    }

    private boolean hasMore() throws IOException {
        if (at == filled && !ended) {
            filled = Math.max(0, in.read(buffer));
            at = 0;
            ended = filled == 0;
        }
        return !ended;
    }

    private static boolean isBlank(byte[] line) {
        for (byte b : line) {
            if (b != ' ' && b != '\t') {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

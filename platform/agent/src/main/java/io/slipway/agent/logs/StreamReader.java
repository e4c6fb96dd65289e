package io.slipway.agent.logs;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The lines of a stream at one moment, across its rotated files, in both directions. Blocks; used by one thread.
 */
public final class StreamReader implements Closeable {
    /** How much is read at once. Longer lines come in pieces. */
    public static final int WINDOW_BYTES = 128 << 10;

    private final List<RotatedFiles.Open> open;
    private final List<Part> parts;
    private final List<Span> spans = new ArrayList<>();
    private final Marks marks;
    private final Mark last;
    private final boolean ended;

    record Part(Segment segment, RotatedFiles.Open file) {}

    /** Positions between which nothing is missing. */
    private record Span(long start, long end) {}

    StreamReader(List<RotatedFiles.Open> open, List<Part> parts, Marks marks, Mark last, boolean ended) {
        this.open = open;
        this.parts = parts;
        this.marks = marks;
        this.last = last;
        this.ended = ended;
        for (Part part : parts) {
            long start = part.segment.start();
            if (!spans.isEmpty() && spans.get(spans.size() - 1).end == start) {
                start = spans.remove(spans.size() - 1).start;
            }
            spans.add(new Span(start, part.segment.end()));
        }
    }

    /** The position after the last byte. */
    public long end() {
        return last.end();
    }

    /** When the byte before a position was written. */
    public Mark timeAt(long position) throws IOException {
        long index = marks.first(mark -> mark.end() >= position);
        return index < marks.count() ? marks.get(index) : new Mark(last.end(), last.time(), true);
    }

    /** The start of the first line whose time is not before {@code time}. */
    public long positionAt(Instant time) throws IOException {
        if (last.time().isBefore(time)) {
            return end();
        }
        long index = marks.first(mark -> !mark.time().isBefore(time));
        return index == 0 ? 0 : lineStart(marks.get(index - 1).end());
    }

    /** The position itself, unless it is within a line. */
    public long lineStart(long position) throws IOException {
        for (Span span : spans) {
            if (span.start < position && position <= span.end && bytes(position - 1, position)[0] != '\n') {
                List<Line> lines = before(position);
                Line cut = lines.get(lines.size() - 1);
                return cut.ending() == Line.Ending.COMPLETE ? position : cut.start();
            }
        }
        return position;
    }

    /** Some lines from a position on; none at the end. The first starts later if output has been deleted. */
    public List<Line> after(long position) throws IOException {
        for (Span span : spans) {
            if (span.end > position) {
                long from = Math.max(position, span.start);
                byte[] bytes = bytes(from, Math.min(span.end, from + WINDOW_BYTES));
                int length = bytes.length;
                if (from + length < span.end) {
                    while (length > 0 && bytes[length - 1] != '\n') {
                        length--;
                    }
                    length = length > 0 ? length : characterStart(bytes, bytes.length - 1);
                }
                return lines(span, from, bytes, 0, length);
            }
        }
        return List.of();
    }

    /** Some lines up to a position, oldest first; none at the start. The last ends earlier if output was deleted. */
    public List<Line> before(long position) throws IOException {
        for (int i = spans.size() - 1; i >= 0; i--) {
            Span span = spans.get(i);
            if (span.start < position) {
                long to = Math.min(position, span.end);
                long from = Math.max(span.start, to - WINDOW_BYTES);
                byte[] bytes = bytes(from, to);
                int first = from == span.start ? 0 : lineBreak(bytes, 0, bytes.length) + 1;
                return lines(span, from, bytes, first < bytes.length ? first : characterStart(bytes, 3), bytes.length);
            }
        }
        return List.of();
    }

    private List<Line> lines(Span span, long position, byte[] bytes, int from, int to) {
        List<Line> lines = new ArrayList<>();
        for (int start = from; start < to; ) {
            int stop = lineBreak(bytes, start, to);
            int next = Math.min(to, stop + 1);
            int length = stop - start - (stop < to && stop > start && bytes[stop - 1] == '\r' ? 1 : 0);
            lines.add(new Line(
                    position + start,
                    position + next,
                    new String(bytes, start, length, StandardCharsets.UTF_8),
                    stop < to ? Line.Ending.COMPLETE : endingWithoutBreak(span, position + to)));
            start = next;
        }
        return lines;
    }

    private Line.Ending endingWithoutBreak(Span span, long position) {
        if (position < span.end) {
            return Line.Ending.CONTINUED;
        }
        return ended || position < end() ? Line.Ending.COMPLETE : Line.Ending.UNFINISHED;
    }

    private static int lineBreak(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && bytes[at] != '\n') {
            at++;
        }
        return at;
    }

    /** Where the UTF-8 character starts that has the byte at {@code index}, which is at least 3. */
    public static int characterStart(byte[] bytes, int index) {
        int start = index;
        while (start > index - 3 && (bytes[start] & 0xC0) == 0x80) {
            start--;
        }
        return start;
    }

    private byte[] bytes(long from, long to) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((int) (to - from));
        for (Part part : parts) {
            if (part.segment.start() < to && part.segment.end() > from) {
                bytes.limit((int) (Math.min(to, part.segment.end()) - from));
                while (bytes.hasRemaining()) {
                    if (part.file.channel().read(bytes, from + bytes.position() - part.segment.start()) < 0) {
                        throw new EOFException("the file was shortened while it was read");
                    }
                }
            }
        }
        return bytes.array();
    }

    @Override
    public void close() throws IOException {
        try (marks) {
            RotatedFiles.close(open);
        }
    }
}

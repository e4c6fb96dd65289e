package io.slipway.history.store;

import io.slipway.history.series.Point;
import io.slipway.history.series.Row;
import io.slipway.history.series.Span;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * The rows of all subjects for one round, five minutes or an hour. Its bytes are the length of the header, the header,
 * and pages of rows in the order of their keys. Only the header stays in memory. Immutable.
 */
final class Segment {
    static final int BYTES_MAX = 12 << 20;
    private static final int PAGE_BYTES = 64 << 10;
    private static final int FIELDS_MAX = 255;
    private static final Pattern NAME = Pattern.compile("([0-9]{1,12})-(1|30|360)\\.v1");

    final Span span;

    /** The rounds of a point. */
    final int step;

    /** The rounds that were recorded, from the start of the span. */
    final BitSet rounds;

    final int size;
    private final int fields;
    private final NavigableMap<String, Page> pages = new TreeMap<>();
    private final Source source;

    private record Page(int offset, int length) {}

    /** Where the bytes are. */
    interface Source {
        byte[] read(int offset, int length) throws IOException;

        static Source of(byte[] bytes) {
            return (offset, length) -> Arrays.copyOfRange(bytes, offset, offset + length);
        }

        static Source of(Path file) {
            return (offset, length) -> {
                try (InputStream in = Files.newInputStream(file)) {
                    in.skipNBytes(offset);
                    return in.readNBytes(length);
                }
            };
        }
    }

    /** Rows in the order of their keys. */
    interface Rows {
        /** Null at the end. */
        @Nullable
        Row next() throws IOException;
    }

    Segment(Span span, Source source) throws IOException {
        this.span = span;
        this.source = source;
        try {
            int length = ByteBuffer.wrap(source.read(0, Integer.BYTES)).getInt();
            Packed.Reader header = new Packed.Reader(source.read(Integer.BYTES, Objects.checkIndex(length, BYTES_MAX)));
            fields = header.count(FIELDS_MAX);
            step = header.count(span.length());
            if (!Span.STEPS.contains(step)) {
                throw new IllegalArgumentException("a step of " + step + " rounds");
            }
            rounds = BitSet.valueOf(header.bytes()).get(0, span.length());
            int offset = Integer.BYTES + length;
            while (header.hasMore()) {
                Page page = new Page(offset, header.count(BYTES_MAX));
                pages.put(header.text(), page);
                offset += page.length();
            }
            size = offset;
        } catch (ZipException | EOFException | NoSuchFileException | RuntimeException e) {
            throw new DamagedSegment(name(span), e);
        }
    }

    static String name(Span span) {
        return span.start() + "-" + span.length() + ".v1";
    }

    /** Empty if no segment can have this name. */
    static Optional<Span> span(String name) {
        return Optional.of(NAME.matcher(name))
                .filter(Matcher::matches)
                .map(parts -> Span.around(Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2))))
                .filter(span -> name(span).equals(name));
    }

    /** The bytes of a segment; empty if its pages need more than {@code bytesMax}. */
    static Optional<byte[]> write(Span span, int step, BitSet rounds, Rows rows, long bytesMax) throws IOException {
        Packed.Writer header = new Packed.Writer();
        header.number(Point.FIELDS.size());
        header.number(step);
        header.bytes(rounds.toByteArray());
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Packed.Writer page = new Packed.Writer();
        for (Row row = rows.next(); row != null; ) {
            String first = row.key();
            for (; row != null && page.size() < PAGE_BYTES; row = rows.next()) {
                page.row(row, span);
            }
            byte[] block = page.finish();
            header.number(block.length);
            header.text(first);
            body.writeBytes(block);
            if (body.size() > bytesMax) {
                return Optional.empty();
            }
        }
        byte[] head = header.finish();
        byte[] all = new byte[Integer.BYTES + head.length + body.size()];
        ByteBuffer.wrap(all).putInt(head.length).put(head).put(body.toByteArray());
        return Optional.of(all);
    }

    /** Checked, so that damage does not spread to other masters. */
    byte[] bytes() throws IOException {
        Rows all = rows("");
        for (Row row = all.next(); row != null; ) {
            row = all.next();
        }
        return source.read(0, size);
    }

    /** The rows from a key on. */
    Rows rows(String from) {
        return new Cursor(from);
    }

    private final class Cursor implements Rows {
        private final String from;
        private final Iterator<Page> left;
        private Packed.@Nullable Reader page;

        Cursor(String from) {
            this.from = from;
            left = pages.tailMap(Objects.requireNonNullElse(pages.floorKey(from), ""))
                    .values()
                    .iterator();
        }

        @Override
        public @Nullable Row next() throws IOException {
            try {
                while (true) {
                    if (page != null && page.hasMore()) {
                        Row row = page.row(span, fields);
                        if (row.key().compareTo(from) >= 0) {
                            return row;
                        }
                    } else if (left.hasNext()) {
                        Page next = left.next();
                        page = new Packed.Reader(source.read(next.offset(), next.length()));
                    } else {
                        return null;
                    }
                }
            } catch (ZipException | EOFException | NoSuchFileException | RuntimeException e) {
                throw new DamagedSegment(name(span), e);
            }
        }
    }
}

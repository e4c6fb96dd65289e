package io.slipway.history.store;

import io.slipway.history.series.Field;
import io.slipway.history.series.Mark;
import io.slipway.history.series.Point;
import io.slipway.history.series.Row;
import io.slipway.history.series.Span;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Numbers of variable length, texts and rows, in a compressed block with a checksum. */
final class Packed {
    private static final int PLAIN_BYTES_MAX = 16 << 20;

    private Packed() {}

    static final class Writer {
        private byte[] bytes = new byte[1024];
        private int size;

        int size() {
            return size;
        }

        private void reserve(int more) {
            if (size + more > bytes.length) {
                bytes = Arrays.copyOf(bytes, 2 * (size + more));
            }
        }

        void number(long value) {
            reserve(10);
            long rest = (value << 1) ^ (value >> 63);
            for (; (rest >>> 7) != 0; rest >>>= 7) {
                bytes[size++] = (byte) (rest | 0x80);
            }
            bytes[size++] = (byte) rest;
        }

        void bytes(byte[] value) {
            number(value.length);
            reserve(value.length);
            System.arraycopy(value, 0, bytes, size, value.length);
            size += value.length;
        }

        void text(String value) {
            bytes(value.getBytes(StandardCharsets.UTF_8));
        }

        /** Field by field as differences, so that a constant figure becomes a run of zeros. */
        void row(Row row, Span span) {
            text(row.key());
            number(row.marks().size());
            for (Mark mark : row.marks()) {
                number(Duration.between(Span.time(span.start()), mark.time()).toMillis());
                text(mark.kind());
                text(mark.service());
                text(mark.text());
            }
            number(row.points().size());
            long last = span.start();
            for (long round : row.points().keySet()) {
                number(round - last);
                last = round;
            }
            Point[] points = row.points().values().toArray(Point[]::new);
            for (Field field : Point.FIELDS) {
                last = 0;
                for (Point point : points) {
                    number(point.get(field) - last);
                    last = point.get(field);
                }
            }
        }

        /** Returns the block, and starts the next. */
        byte[] finish() throws IOException {
            ByteArrayOutputStream block = new ByteArrayOutputStream();
            try (OutputStream out = new DeflaterOutputStream(block)) {
                out.write(bytes, 0, size);
            }
            size = 0;
            return block.toByteArray();
        }
    }

    static final class Reader {
        private final ByteBuffer bytes;

        Reader(byte[] block) throws IOException {
            try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(block))) {
                bytes = ByteBuffer.wrap(in.readNBytes(PLAIN_BYTES_MAX));
            }
        }

        boolean hasMore() {
            return bytes.hasRemaining();
        }

        long number() {
            long value = 0;
            byte next = -1;
            for (int shift = 0; next < 0; shift += 7) {
                next = bytes.get();
                value |= (next & 0x7FL) << shift;
            }
            return (value >>> 1) ^ -(value & 1);
        }

        int count(int most) {
            return (int) Objects.checkIndex(number(), most + 1L);
        }

        byte[] bytes() {
            byte[] value = new byte[count(bytes.remaining())];
            bytes.get(value);
            return value;
        }

        String text() {
            return new String(bytes(), StandardCharsets.UTF_8);
        }

        /** @param fields how many the writer had; those of a later version are skipped */
        Row row(Span span, int fields) {
            String key = text();
            List<Mark> marks = new ArrayList<>();
            for (long left = number(); left > 0; left--) {
                marks.add(new Mark(Span.time(span.start()).plusMillis(number()), text(), text(), text()));
            }
            Point[] points = new Point[count(span.length())];
            SortedMap<Long, Point> byRound = new TreeMap<>();
            long offset = 0;
            for (int i = 0; i < points.length; i++) {
                offset = Objects.checkIndex(offset + number(), span.length());
                points[i] = new Point();
                byRound.put(span.start() + offset, points[i]);
            }
            for (int field = 0; field < fields; field++) {
                long value = 0;
                for (Point point : points) {
                    value += number();
                    if (field < Point.FIELDS.size()) {
                        point.set(Point.FIELDS.get(field), value);
                    }
                }
            }
            return new Row(key, byRound, marks);
        }
    }
}

package io.slipway.pipeline.timeseries.storage.blocks;

import com.github.luben.zstd.Zstd;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads what the methods of the same names in {@link ByteWriter} wrote. Not thread-safe. */
public final class ByteReader {
    private final byte[] bytes;
    private int at;

    public ByteReader(byte[] bytes) {
        this(bytes, 0);
    }

    public ByteReader(byte[] bytes, int at) {
        this.bytes = bytes;
        this.at = at;
    }

    /** The position of the next byte. */
    public int at() {
        return at;
    }

    public boolean hasMore() {
        return at < bytes.length;
    }

    public long count() {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[at++];
            number |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }

    /** How many counts it has left, if it has nothing else. */
    int countsLeft() {
        int counts = 0;
        for (int i = at; i < bytes.length; i++) {
            counts += bytes[i] >= 0 ? 1 : 0;
        }
        return counts;
    }

    /** A count that fits an int. */
    public int size() {
        return Math.toIntExact(count());
    }

    public long signed() {
        return unzigzag(count());
    }

    static long unzigzag(long number) {
        return (number >>> 1) ^ -(number & 1);
    }

    public boolean flag() {
        return count() != 0;
    }

    public double real() {
        at += Double.BYTES;
        return (double) ByteWriter.DOUBLE.get(bytes, at - Double.BYTES);
    }

    public String text() {
        int length = size();
        at += length;
        return new String(bytes, at - length, length, StandardCharsets.UTF_8);
    }

    /** Returns the position of its first byte. */
    public int skipText() {
        int length = size();
        at += length;
        return at - length;
    }

    public byte[] bytes() {
        int length = size();
        at += length;
        return Arrays.copyOfRange(bytes, at - length, at);
    }

    public byte[] compressed() {
        int length = size();
        byte[] packed = bytes();
        return packed.length == length ? packed : Zstd.decompress(packed, length);
    }
}

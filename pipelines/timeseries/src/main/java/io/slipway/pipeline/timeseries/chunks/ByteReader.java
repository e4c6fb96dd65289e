package io.slipway.pipeline.timeseries.chunks;

import com.github.luben.zstd.Zstd;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads what the methods of the same names in {@link ByteWriter} wrote. Not thread-safe. */
final class ByteReader {
    private static final VarHandle DOUBLE = MethodHandles.byteArrayViewVarHandle(double[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] bytes;
    private int at;

    ByteReader(byte[] bytes) {
        this(bytes, 0);
    }

    ByteReader(byte[] bytes, int at) {
        this.bytes = bytes;
        this.at = at;
    }

    /** The position of the next byte. */
    int at() {
        return at;
    }

    boolean hasMore() {
        return at < bytes.length;
    }

    long count() {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[at++];
            number |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }

    /** A count that fits an int. */
    int size() {
        return Math.toIntExact(count());
    }

    long signed() {
        return unzigzag(count());
    }

    static long unzigzag(long number) {
        return (number >>> 1) ^ -(number & 1);
    }

    boolean flag() {
        return count() != 0;
    }

    double real() {
        at += Double.BYTES;
        return (double) DOUBLE.get(bytes, at - Double.BYTES);
    }

    String text() {
        int length = size();
        at += length;
        return new String(bytes, at - length, length, StandardCharsets.UTF_8);
    }

    void skipText() {
        int length = size();
        at += length;
    }

    byte[] bytes() {
        int length = size();
        at += length;
        return Arrays.copyOfRange(bytes, at - length, at);
    }

    byte[] compressed() {
        int length = size();
        byte[] packed = bytes();
        return packed.length == length ? packed : Zstd.decompress(packed, length);
    }
}

package io.slipway.pipeline.timeseries.storage.blocks;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes the parts of all stored formats; {@link ByteReader} reads them. Not thread-safe. */
public final class ByteWriter {
    /** Fewer bytes gain nothing from compression. */
    private static final int MIN_COMPRESSED = 64;

    private static final int ZSTD_LEVEL = 1;

    static final VarHandle DOUBLE = MethodHandles.byteArrayViewVarHandle(double[].class, ByteOrder.BIG_ENDIAN);

    private byte[] bytes = new byte[64];
    private int size;

    public int size() {
        return size;
    }

    /** Seven bits a byte, the lowest first. */
    public ByteWriter count(long number) {
        reserve(10);
        long rest = number;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    public ByteWriter signed(long number) {
        return count(zigzag(number));
    }

    /** Moves the sign to the lowest bit. */
    static long zigzag(long number) {
        return (number << 1) ^ (number >> 63);
    }

    public ByteWriter flag(boolean flag) {
        return count(flag ? 1 : 0);
    }

    public ByteWriter real(double number) {
        reserve(Double.BYTES);
        DOUBLE.set(bytes, size, number);
        size += Double.BYTES;
        return this;
    }

    public ByteWriter text(String text) {
        return bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    public ByteWriter bytes(byte[] more) {
        count(more.length);
        reserve(more.length);
        System.arraycopy(more, 0, bytes, size, more.length);
        size += more.length;
        return this;
    }

    /** The length, and then the bytes: as a frame of Zstandard if that is shorter. */
    public ByteWriter compressed(byte[] plain) {
        return shorter(plain, plain.length < MIN_COMPRESSED ? plain : Zstd.compress(plain, ZSTD_LEVEL));
    }

    /** As {@link #compressed}, for small numbers. Their short repeats are chance, and cost more than they save. */
    ByteWriter compressedNumbers(byte[] plain) {
        if (plain.length < MIN_COMPRESSED) {
            return shorter(plain, plain);
        }
        try (var zstd = new ZstdCompressCtx()) {
            return shorter(
                    plain,
                    zstd.setLevel(ZSTD_LEVEL).setMinMatch(7).setHashLog(10).compress(plain));
        }
    }

    private ByteWriter shorter(byte[] plain, byte[] packed) {
        return count(plain.length).bytes(packed.length < plain.length ? packed : plain);
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }

    private void reserve(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * bytes.length));
        }
    }
}

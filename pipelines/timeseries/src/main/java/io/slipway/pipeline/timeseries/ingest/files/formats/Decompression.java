package io.slipway.pipeline.timeseries.ingest.files.formats;

import com.github.luben.zstd.ZstdInputStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import org.tukaani.xz.XZInputStream;

/** Decompresses gzip, xz and zstd, detected by their first bytes. Does not change other content. */
public final class Decompression {
    private static final int[] GZIP = {0x1F, 0x8B};
    private static final int[] XZ = {0xFD, '7', 'z', 'X', 'Z', 0};
    private static final int[] ZSTD = {0x28, 0xB5, 0x2F, 0xFD};

    private Decompression() {}

    /** Returns the content of {@code in}, decompressed if necessary. */
    public static InputStream of(InputStream in) throws IOException {
        var buffered = new BufferedInputStream(in, 1 << 16);
        buffered.mark(8);
        byte[] start = buffered.readNBytes(6);
        buffered.reset();
        if (startsWith(start, GZIP)) {
            return new GZIPInputStream(buffered, 1 << 16);
        }
        if (startsWith(start, XZ)) {
            return new XZInputStream(buffered);
        }
        if (startsWith(start, ZSTD)) {
            return new ZstdInputStream(buffered).setContinuous(false);
        }
        return buffered;
    }

    private static boolean startsWith(byte[] start, int[] magic) {
        if (start.length < magic.length) {
            return false;
        }
        for (int i = 0; i < magic.length; i++) {
            if ((start[i] & 0xFF) != magic[i]) {
                return false;
            }
        }
        return true;
    }
}

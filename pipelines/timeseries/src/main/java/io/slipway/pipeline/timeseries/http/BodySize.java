package io.slipway.pipeline.timeseries.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.zip.GZIPInputStream;
import org.xerial.snappy.Snappy;

/** Tells the bodies that need much of the heap from those of which many fit. Pure. */
final class BodySize {
    /** The most bytes of a small body, before and after decompression. */
    static final int SMALL = 2 << 20;

    /** For the largest body and its points, with room for the small ones, for queries and for compactions. */
    private static final long HEAP_OF_LARGE = 384L << 20;

    private BodySize() {}

    static int largeAtOnce(long heapBytes) {
        return (int) Math.max(1, Math.min(4, heapBytes / HEAP_OF_LARGE));
    }

    /** @param head the body, or its first bytes if it has more than {@link #SMALL} */
    static boolean isLarge(String path, byte[] head) {
        if (head.length > SMALL) {
            return true;
        }
        try {
            if (isGzip(head)) {
                try (var unpacked = new GZIPInputStream(new ByteArrayInputStream(head))) {
                    return unpacked.skip(SMALL + 1) > SMALL;
                }
            }
            return path.equals("/api/v1/write") && Integer.toUnsignedLong(Snappy.uncompressedLength(head)) > SMALL;
        } catch (IOException e) {
            return false; // the endpoint fails at the same place, and says why
        }
    }

    static boolean isGzip(byte[] body) {
        return body.length >= 2 && (body[0] & 0xFF) == 0x1F && (body[1] & 0xFF) == 0x8B;
    }
}

package io.slipway.backups;

import io.slipway.runtime.files.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;

/** Files with the frame of a plain backup around random bytes. */
public final class PlainBackups {
    private PlainBackups() {}

    public static byte[] of(String cluster, int size) {
        byte[] content = new byte[size];
        new Random(1).nextBytes(content);
        return withChecksum(ByteBuffer.allocate(14 + cluster.length() + size)
                .put("SLWPBKUP".getBytes(StandardCharsets.UTF_8))
                .putInt(1)
                .putShort((short) cluster.length())
                .put(cluster.getBytes(StandardCharsets.UTF_8))
                .put(content)
                .array());
    }

    public static byte[] withChecksum(byte[] bytes) {
        return ByteBuffer.allocate(bytes.length + 32)
                .put(bytes)
                .put(Sha256.digest().digest(bytes))
                .array();
    }
}

package org.apache.ratis.util;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Computes the checksums of Ratis' log entries with the processor's CRC instruction. It replaces Ratis' own class of
 * this name, which is written in plain Java, takes a fifth of the processor time of each record, and cannot be
 * configured. So this module has to come before {@code ratis-common} on the class path. Both compute the same CRC-32C.
 */
public final class PureJavaCrc32C implements Checksum {
    private final CRC32C checksum = new CRC32C();

    /** Called by Ratis. */
    public PureJavaCrc32C() {}

    @Override
    public long getValue() {
        return checksum.getValue();
    }

    @Override
    public void reset() {
        checksum.reset();
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        checksum.update(bytes, offset, length);
    }

    @Override
    public void update(ByteBuffer bytes) {
        checksum.update(bytes);
    }

    @Override
    public void update(int value) {
        checksum.update(value);
    }
}

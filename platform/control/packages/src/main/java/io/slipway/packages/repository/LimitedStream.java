package io.slipway.packages.repository;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Throws an exception if a stream is longer than the limit. */
final class LimitedStream extends FilterInputStream {
    private final long limit;
    private long count;

    LimitedStream(InputStream in, long limit) {
        super(in);
        this.limit = limit;
    }

    @Override
    public int read() throws IOException {
        int one = super.read();
        return one < 0 ? one : (int) counted(1, one);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int more = super.read(bytes, offset, length);
        return more < 0 ? more : (int) counted(more, more);
    }

    private long counted(int more, int result) throws IOException {
        count += more;
        if (count > limit) {
            throw new IOException("it is longer than the " + (limit >> 20) + " MiB that a repository may have");
        }
        return result;
    }
}

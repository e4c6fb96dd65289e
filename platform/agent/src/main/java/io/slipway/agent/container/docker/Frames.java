package io.slipway.agent.container.docker;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads the output of a container as an engine sends it: in frames of two streams, or as the lines of a terminal. */
final class Frames {
    private static final int STDERR = 2;
    private static final int MAX_BYTES = 16 << 20;

    private final DataInputStream in;
    private final boolean terminal;

    /** @param error whether it is of stderr */
    record Frame(boolean error, byte[] bytes) {}

    Frames(InputStream body, boolean terminal) {
        this.in = new DataInputStream(new BufferedInputStream(body, 1 << 16));
        this.terminal = terminal;
    }

    /** Blocks. Returns null at the end. */
    @Nullable
    Frame next() throws IOException {
        int first = in.read();
        if (first < 0) {
            return null;
        }
        if (terminal) {
            return new Frame(false, line(first));
        }
        in.skipNBytes(3);
        int size = in.readInt();
        if (size < 0 || size > MAX_BYTES) {
            throw new IOException("a frame of output has " + size + " bytes, expected at most " + MAX_BYTES);
        }
        byte[] bytes = new byte[size];
        in.readFully(bytes);
        return new Frame(first == STDERR, bytes);
    }

    private byte[] line(int first) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = first; next >= 0; next = in.read()) {
            line.write(next);
            if (next == '\n' || line.size() == MAX_BYTES) {
                break;
            }
        }
        return line.toByteArray();
    }

    /** Whether a further frame has begun to arrive. */
    boolean hasMore() throws IOException {
        return in.available() > 0;
    }
}

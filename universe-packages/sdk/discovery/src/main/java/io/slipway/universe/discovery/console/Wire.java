package io.slipway.universe.discovery.console;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;

/** A connection of the console: frames of a kind and bytes. One thread may read while another one writes. */
record Wire(SocketChannel channel) {
    /** In the sandbox. Relative, because the path of a socket has about 100 characters at most. */
    static final Path SOCKET = Path.of("console", "socket");

    static final int FRAME_MAX = 1 << 18;
    private static final int HEADER = 5;

    enum Kind {
        ARGUMENT,
        START,
        INPUT,
        END_OF_INPUT,
        OUTPUT,
        ERROR,
        EXIT
    }

    record Frame(Kind kind, ByteBuffer bytes) {}

    void send(Kind kind, byte... bytes) throws IOException {
        send(kind, bytes, 0, bytes.length);
    }

    void send(Kind kind, byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(HEADER + length)
                .put((byte) List.of(Kind.values()).indexOf(kind))
                .putInt(length)
                .put(bytes, offset, length)
                .flip();
        while (frame.hasRemaining()) {
            channel.write(frame);
        }
    }

    /** @throws EOFException if the other side has gone */
    Frame receive() throws IOException {
        ByteBuffer header = read(HEADER);
        int kind = header.get();
        int length = header.getInt();
        if (kind < 0 || kind >= Kind.values().length || length < 0 || length > FRAME_MAX) {
            throw new IOException("the other side is not a console");
        }
        return new Frame(Kind.values()[kind], read(length));
    }

    private ByteBuffer read(int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes) < 0) {
                throw new EOFException("the connection has ended");
            }
        }
        return bytes.flip();
    }

    /** The client's input. If the client goes before its end, reading fails, so half a line never counts. */
    InputStream input() {
        return new InputStream() {
            private Frame frame = new Frame(Kind.INPUT, ByteBuffer.allocate(0));

            @Override
            public int read() throws IOException {
                return hasMore() ? Byte.toUnsignedInt(frame.bytes().get()) : -1;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                if (length > 0 && !hasMore()) {
                    return -1;
                }
                int count = Math.min(length, frame.bytes().remaining());
                frame.bytes().get(into, offset, count);
                return count;
            }

            private boolean hasMore() throws IOException {
                while (frame.kind() == Kind.INPUT && !frame.bytes().hasRemaining()) {
                    frame = receive();
                }
                return frame.kind() == Kind.INPUT;
            }
        };
    }

    /** Flushing it fails if the client has gone, also without anything to send. */
    OutputStream output(Kind kind) {
        return new BufferedOutputStream(new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                send(kind, (byte) one);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int sent = 0; sent < length; sent += FRAME_MAX) {
                    send(kind, bytes, offset + sent, Math.min(FRAME_MAX, length - sent));
                }
            }

            @Override
            public void flush() throws IOException {
                send(kind);
            }
        });
    }
}

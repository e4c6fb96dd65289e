package io.slipway.agent.container.gateway;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Pause;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * A connection that carries messages, each after its length as in DNS over TCP, and then perhaps a plain stream. One
 * thread may read while another writes. Blocks.
 */
record Wire(SocketChannel channel) implements Closeable {
    /** Asks for a {@link GatewayPlan}, which a {@link GatewayReport} follows. */
    static final String PLAN = "plan";

    /** With the client's address, whether it uses TCP, and its group's domain. A query and its response follow. */
    static final String RESOLVE = "resolve";

    /** With a destination. A stream follows, or datagrams as messages. */
    static final String CONNECT = "connect";

    static final int MESSAGE_MAX = 65_535;

    /** Work with sockets, whose failure the peers see as the end of their connections. */
    interface Work {
        void run() throws IOException;
    }

    /** Serves one connection. */
    interface Session {
        void serve(Wire wire) throws IOException;
    }

    private static final int SESSIONS_MAX = 2048;

    static Wire to(SocketAddress address) throws IOException {
        return new Wire(SocketChannel.open(address));
    }

    /** Runs {@code work} on a thread of its own, and closes {@code owned} after it. */
    static void start(Closeable owned, Work work) {
        Daemons.start("gateway", () -> {
            try (owned) {
                work.run();
            } catch (IOException | UncheckedIOException e) {
                // a peer has gone, and closing tells the other one
            }
        });
    }

    /** Serves each connection on a thread, until the server is closed. Those above the limit wait. */
    static void accept(ServerSocketChannel server, Session session) {
        Semaphore room = new Semaphore(SESSIONS_MAX);
        start(server, () -> {
            while (server.isOpen()) {
                room.acquireUninterruptibly();
                try {
                    Wire wire = new Wire(server.accept());
                    start(wire, () -> {
                        try {
                            session.serve(wire);
                        } finally {
                            room.release();
                        }
                    });
                } catch (IOException e) { // closed, or out of files
                    room.release();
                    Pause.unlessInterrupted(Duration.ofMillis(100));
                }
            }
        });
    }

    void send(String text) throws IOException {
        send(text.getBytes(StandardCharsets.US_ASCII));
    }

    void send(byte[] message) throws IOException {
        write(ByteBuffer.allocate(Character.BYTES + message.length)
                .putChar((char) message.length)
                .put(message)
                .flip());
    }

    /** Sends one message for each line, and an empty one. */
    void sendLines(List<String> lines) throws IOException {
        for (String line : lines) {
            send(line);
        }
        send("");
    }

    /** Returns the words of each line. */
    List<String[]> receiveLines() throws IOException {
        List<String[]> lines = new ArrayList<>();
        for (String next = receiveText(); !next.isEmpty(); next = receiveText()) {
            lines.add(next.split(" ", -1));
        }
        return lines;
    }

    String receiveText() throws IOException {
        return new String(receive(), StandardCharsets.US_ASCII);
    }

    byte[] receive() throws IOException {
        return read(read(Character.BYTES).getChar(0)).array();
    }

    private ByteBuffer read(int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes) < 0) {
                throw new EOFException();
            }
        }
        return bytes;
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Copies in both directions until both have ended. */
    void join(Wire other) throws IOException {
        CompletableFuture<Void> back = new CompletableFuture<>();
        start(() -> back.complete(null), () -> other.copyTo(this));
        try {
            copyTo(other);
        } finally {
            back.join();
        }
    }

    /** A peer that takes nothing more may still have sent an answer, so only a failed read ends both directions. */
    private void copyTo(Wire other) throws IOException {
        if (other.channel.supportedOptions().contains(StandardSocketOptions.TCP_NODELAY)) {
            other.channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        }
        ByteBuffer buffer = ByteBuffer.allocate(16 << 10);
        while (readOrClose(buffer.clear(), other)) {
            other.write(buffer.flip());
        }
        other.channel.shutdownOutput();
    }

    private boolean readOrClose(ByteBuffer buffer, Wire other) throws IOException {
        try {
            return channel.read(buffer) >= 0;
        } catch (IOException e) {
            other.close();
            throw e;
        }
    }

    static byte[] content(DatagramPacket packet) {
        return Arrays.copyOf(packet.getData(), packet.getLength());
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A request whose connection the engine takes over for the streams of a command. The library cannot close one direction
 * of it, without which the command never sees the end of its input. One thread may read while another writes; an
 * interrupt of either closes it.
 */
final class EngineStream extends InputStream {
    private static final int MAX_HEAD = 16 << 10;

    private final SocketChannel channel;

    private EngineStream(SocketChannel channel) {
        this.channel = channel;
    }

    /** Sends the request, and reads the head of the response. */
    static EngineStream open(Path socket, String path, @Nullable JsonNode json) throws IOException {
        EngineStream stream = new EngineStream(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
        try {
            byte[] body = json == null ? new byte[0] : Json.bytes(json);
            stream.write(String.join(
                            "\r\n",
                            "POST " + path + " HTTP/1.1",
                            "Host: engine",
                            "Connection: Upgrade",
                            "Upgrade: tcp",
                            "Content-Type: application/json",
                            "Content-Length: " + body.length,
                            "",
                            "")
                    .getBytes(StandardCharsets.US_ASCII));
            stream.write(body);
            String status = stream.head().lines().findFirst().orElse("");
            if (!status.matches("HTTP/1\\.[01] (101|200).*")) {
                throw new IOException("the container engine answered " + status);
            }
            return stream;
        } catch (IOException e) {
            stream.close();
            throw e;
        }
    }

    private String head() throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.length() < 4 || head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = read();
            if (next < 0 || head.length() > MAX_HEAD) {
                throw new IOException("the container engine's answer is incomplete: " + head);
            }
            head.append((char) next);
        }
        return head.toString();
    }

    void write(byte[] bytes) throws IOException {
        for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
            channel.write(rest);
        }
    }

    void endInput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return channel.read(ByteBuffer.wrap(bytes, offset, length));
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

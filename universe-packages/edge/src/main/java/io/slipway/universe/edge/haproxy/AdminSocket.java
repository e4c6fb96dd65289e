package io.slipway.universe.edge.haproxy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The runtime API of the HAProxy in a folder. Thread-safe. */
record AdminSocket(Path folder) {
    Path file() {
        return folder.resolve(ConfigText.SOCKET);
    }

    /** @throws IOException also if the answer is not complete within the limit */
    String ask(String command, Duration limit) throws IOException {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        try (SocketChannel socket = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            var unused = done.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).exceptionally(late -> abort(socket));
            socket.connect(UnixDomainSocketAddress.of(file()));
            socket.write(StandardCharsets.UTF_8.encode(command + "\n"));
            return new String(Channels.newInputStream(socket).readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            done.complete(true);
        }
    }

    /** Returns an empty text if HAProxy does not answer. */
    String tryAsking(String command, Duration limit) {
        try {
            return ask(command, limit);
        } catch (IOException e) {
            return "";
        }
    }

    private static boolean abort(SocketChannel socket) {
        try {
            socket.close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}

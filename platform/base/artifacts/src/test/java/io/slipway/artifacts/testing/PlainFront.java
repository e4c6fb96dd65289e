package io.slipway.artifacts.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Relays to the JDK's HTTP server, and refuses TLS at once as real servers do. The JDK's would not answer at all. */
public final class PlainFront implements AutoCloseable {
    private static final int TLS_HANDSHAKE = 22;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    public PlainFront(int serverPort) throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                threads.submit(() -> relay(client, serverPort));
            }
        });
    }

    public int port() {
        return listener.getLocalPort();
    }

    private long relay(Socket client, int serverPort) throws IOException {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            int first = client.getInputStream().read();
            if (first == TLS_HANDSHAKE) {
                return 0;
            }
            server.getOutputStream().write(first);
            threads.submit(() -> client.getInputStream().transferTo(server.getOutputStream()));
            return server.getInputStream().transferTo(client.getOutputStream());
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdown();
    }
}

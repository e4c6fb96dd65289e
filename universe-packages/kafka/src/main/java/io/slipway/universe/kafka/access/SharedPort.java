package io.slipway.universe.kafka.access;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Pause;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A port that takes two protocols, so that clients and nodes keep their addresses while a service gets a login or TLS.
 * A listener of Kafka has only one, so each connection is passed on to one of two listeners on loopback.
 *
 * @param oldPort of the listener for the old protocol, which has no TLS
 * @param newPort of that for the new one
 * @param newHasTls otherwise the two differ in the login
 * @param onOld gets the address of each client that uses the old protocol
 */
public record SharedPort(int oldPort, int newPort, boolean newHasTls, Consumer<String> onOld) {
    private static final int TLS_HANDSHAKE = 0x16;
    private static final short SASL_HANDSHAKE = 17;
    private static final short API_VERSIONS = 18;
    private static final int HEAD_BYTES = Integer.BYTES + Short.BYTES;
    private static final int VERSIONS_BYTES_MAX = 1 << 16;
    private static final int BUFFER_BYTES = 1 << 15;
    private static final int BACKLOG = 1024;

    /** Like Kafka's {@code connections.max.idle.ms}, which applies once the connection is passed on. */
    private static final int IDLE_MS = 600_000;

    /** Serves until the result is closed. */
    public ServerSocket listen(String host, int port) throws IOException {
        ServerSocket server = new ServerSocket();
        server.setReuseAddress(true);
        server.bind(new InetSocketAddress(host, port), BACKLOG);
        Daemons.start("port-" + port, () -> {
            while (!server.isClosed()) {
                try {
                    Socket client = server.accept();
                    Daemons.start("requests", () -> serve(client));
                } catch (IOException e) {
                    Pause.unlessInterrupted(Duration.ofMillis(100)); // closed, or out of file descriptors
                }
            }
        });
        return server;
    }

    private void serve(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            client.setSoTimeout(IDLE_MS);
            DataInputStream requests = new DataInputStream(new BufferedInputStream(client.getInputStream()));
            boolean isNew = isNew(requests, client);
            if (!isNew) {
                onOld.accept(client.getInetAddress().getHostAddress());
            }
            client.setSoTimeout(0);
            try (Socket kafka = connect(isNew ? newPort : oldPort)) {
                InputStream responses = kafka.getInputStream();
                Daemons.start("responses", () -> copy(responses, client));
                copy(requests, kafka);
            }
        } catch (IOException e) {
            // The client has gone, or Kafka does not listen yet. Clients connect again.
        }
    }

    /** With or without a login, clients first ask for the versions of the API. Only the request after that differs. */
    private boolean isNew(DataInputStream requests, Socket client) throws IOException {
        while (true) {
            requests.mark(HEAD_BYTES);
            int start = requests.readInt();
            short key = requests.readShort();
            requests.reset();
            if (newHasTls) {
                return start >>> 24 == TLS_HANDSHAKE;
            }
            if (key != API_VERSIONS) {
                return key == SASL_HANDSHAKE;
            }
            try (Socket kafka = connect(oldPort)) {
                kafka.getOutputStream().write(frame(requests));
                client.getOutputStream().write(frame(new DataInputStream(kafka.getInputStream())));
            }
        }
    }

    private static byte[] frame(DataInputStream from) throws IOException {
        int size = from.readInt();
        if (size < 0 || size > VERSIONS_BYTES_MAX) {
            throw new IOException("no message about versions has " + size + " bytes");
        }
        byte[] frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size).array();
        from.readFully(frame, Integer.BYTES, size);
        return frame;
    }

    private static Socket connect(int port) throws IOException {
        Socket kafka = new Socket(InetAddress.getLoopbackAddress(), port);
        kafka.setTcpNoDelay(true);
        return kafka;
    }

    private static void copy(InputStream from, Socket to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (to) {
            for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException e) {
            // One side has closed the connection, and the other sees that now.
        }
    }
}

package io.slipway.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** The service of {@link LentLatency}, on loopback: it answers each byte after a fixed amount of computing. */
public final class HashingService {
    private static final int STEPS = 500_000;

    private HashingService() {}

    /** Serves one client after the other, at the port in {@code PORT0}. */
    public static void main(String[] arguments) throws IOException {
        try (ServerSocket server =
                new ServerSocket(Integer.parseInt(System.getenv("PORT0")), 1, InetAddress.getLoopbackAddress())) {
            while (true) {
                try (Socket client = server.accept()) {
                    client.setTcpNoDelay(true);
                    InputStream requests = client.getInputStream();
                    for (int request = requests.read(); request >= 0; request = requests.read()) {
                        client.getOutputStream().write(hash(request));
                    }
                }
            }
        }
    }

    private static int hash(int request) {
        long hash = request;
        for (int i = 0; i < STEPS; i++) {
            hash = (hash ^ (hash >>> 29)) * 0x9E3779B97F4A7C15L + i;
        }
        return (int) hash;
    }
}

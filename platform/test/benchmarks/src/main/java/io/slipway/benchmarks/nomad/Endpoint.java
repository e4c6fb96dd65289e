package io.slipway.benchmarks.nomad;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** An HTTP API on loopback. Each request has a new connection, as with curl, and no library adds to its time. */
record Endpoint(int port) {
    private static final int TIMEOUT_MS = 30_000;

    String url() {
        return "http://127.0.0.1:" + port;
    }

    JsonNode get(String path) throws IOException {
        return Json.parse(send("GET", path, ""));
    }

    /** @throws IOException also for a status other than 2xx */
    String send(String method, String path, String body) throws IOException {
        // HTTP/1.0, so that no response is chunked.
        String request = method + " " + path + " HTTP/1.0\r\nHost: 127.0.0.1:" + port
                + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!response.startsWith("2", "HTTP/1.0 ".length())) {
                throw new IOException(method + " " + path + ": " + response);
            }
            return response.substring(response.indexOf("\r\n\r\n") + 4);
        }
    }
}

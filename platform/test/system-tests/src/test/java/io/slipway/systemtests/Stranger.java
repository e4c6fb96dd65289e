package io.slipway.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What another user of the machine, who has no password, gets at each port of the apps of {@code slipway up}. */
final class Stranger {
    /** A request for the metadata of all topics, in version 1. */
    private static final String KAFKA_METADATA = "0000000e 0003 0001 00000001 ffff ffffffff";

    /** The first message of version 4 of Cassandra's protocol, with {@code CQL_VERSION=3.0.0}. */
    private static final String CQL_STARTUP = "0400000101 00000016 0001 000b 43514c5f56455253494f4e 0005 332e302e30";

    private static final int CQL_AUTHENTICATE = 3;

    private Stranger() {}

    /** By the id of the app and the name of the port. A port that other machines could reach says only that. */
    static Map<String, String> reach(Slipway cluster) throws IOException {
        Map<String, String> table = new TreeMap<>();
        for (JsonNode app : cluster.json("/v2/apps?embed=apps.tasks").path("apps")) {
            for (int index = 0; index < app.path("portDefinitions").size(); index++) {
                String name =
                        app.path("portDefinitions").path(index).path("name").asText();
                int port = app.at("/tasks/0/ports").path(index).asInt();
                table.put(
                        app.path("id").asText() + " " + name,
                        isOnAllAddresses(port) ? "all addresses" : probe(name, port));
            }
        }
        return table;
    }

    /** Only a listener on all addresses answers at another address of loopback. */
    private static boolean isOnAllAddresses(int port) throws IOException {
        try (Socket _ = new Socket(InetAddress.getByName("127.0.0.99"), port)) {
            return true;
        } catch (SocketException refused) {
            return false;
        }
    }

    private static String probe(String name, int port) throws IOException {
        if (List.of("broker", "named", "controller").contains(name)) {
            return exchange(port, bytes(KAFKA_METADATA), 1).length == 0 ? "login" : "open";
        }
        if (name.equals("cql")) {
            return ByteBuffer.wrap(exchange(port, bytes(CQL_STARTUP), 5)).get(4) == CQL_AUTHENTICATE ? "login" : "open";
        }
        if (name.equals("storage")) {
            return needsCertificate(port) ? "login" : "open";
        }
        byte[] request = "GET /status HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        String status = new String(exchange(port, request, "HTTP/1.1 200".length()), StandardCharsets.US_ASCII);
        return status.endsWith(" 401") ? "login" : "open";
    }

    /** Whether it speaks TLS, asks for a certificate, and ends the connection without one. */
    private static boolean needsCertificate(int port) {
        String said = Commands.attempt(
                        List.of(
                                "sh",
                                "-c",
                                "timeout 30 openssl s_client -ign_eof -connect 127.0.0.1:" + port + " 2>&1"),
                        "",
                        Map.of())
                .out();
        return said.contains("CN = Slipway service")
                && said.matches("(?s).*alert (bad certificate|certificate required).*");
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    /** The first bytes of the response; fewer if the server has closed the connection. */
    private static byte[] exchange(int port, byte[] request, int length) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(Math.toIntExact(Await.seconds() * 1000));
            socket.getOutputStream().write(request);
            try {
                return socket.getInputStream().readNBytes(length);
            } catch (SocketException reset) {
                return new byte[0];
            }
        }
    }
}

package io.slipway.universe.controller;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.slipway.client.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A fake front door with only secrets and the list of masters. It also serves as a source of plugins. */
final class FakeFrontDoor implements AutoCloseable {
    private static final String STORE = "/secrets/v1/secret/default/";

    final Map<String, String> secrets = new ConcurrentHashMap<>();
    volatile String masters = "{}";

    /** The plugin that it does not have. */
    volatile String absentPlugin = "";

    private final HttpServer server;

    FakeFrontDoor() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(STORE, this::answer);
        server.createContext("/system/v1/masters", exchange -> {
            try (exchange) {
                send(exchange, masters);
            }
        });
        server.createContext("/plugins/", exchange -> {
            try (exchange) {
                String[] path = exchange.getRequestURI().getPath().split("/");
                exchange.sendResponseHeaders(path[2].equals(absentPlugin) ? 404 : 200, 0);
                PluginsTest.write(exchange.getResponseBody(), path[2], path[3], "");
            }
        });
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String name = exchange.getRequestURI().getPath().substring(STORE.length());
        try (exchange) {
            if (exchange.getRequestMethod().equals("PUT")) {
                Json body = Json.parse(exchange.getRequestBody().readAllBytes());
                boolean fresh = secrets.putIfAbsent(name, body.get("value").text("")) == null;
                exchange.sendResponseHeaders(fresh ? 201 : 409, -1);
            } else if (secrets.containsKey(name)) {
                send(exchange, Json.object().with("value", secrets.get(name)).toString());
            } else {
                exchange.sendResponseHeaders(404, -1);
            }
        }
    }

    private static void send(HttpExchange exchange, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

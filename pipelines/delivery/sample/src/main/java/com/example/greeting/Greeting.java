package com.example.greeting;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;

/**
 * Returns a greeting with the commit of the running version. Listens on {@code $HOST:$PORT0}, which Slipway sets, and
 * serves {@code /health} for health checks.
 */
public final class Greeting {
    private final String text;
    private final String commit;

    Greeting(String text, String commit) {
        this.text = text;
        this.commit = commit;
    }

    /** Starts the service. */
    public static void main(String[] arguments) throws IOException {
        Map<String, String> environment = System.getenv();
        Properties properties = new Properties();
        try (InputStream in = Greeting.class.getResourceAsStream("/greeting.properties")) {
            properties.load(in);
        }
        String text = properties.getProperty("text");
        if (text == null) {
            throw new IllegalStateException("greeting.properties has no 'text'");
        }
        Greeting greeting = new Greeting(text, environment.getOrDefault("COMMIT", "unknown"));
        InetSocketAddress address = new InetSocketAddress(
                environment.getOrDefault("HOST", "127.0.0.1"),
                Integer.parseInt(environment.getOrDefault("PORT0", "8080")));
        HttpServer server = HttpServer.create(address, 0);
        server.createContext("/health", exchange -> respond(exchange, "ok"));
        server.createContext("/", exchange -> respond(exchange, greeting.message()));
        if (environment.containsKey("DATABASE_URL")) {
            server.createContext("/visit", exchange -> visit(exchange, environment));
        }
        server.start();
        System.out.println("listening on " + address);
    }

    /** The response. */
    String message() {
        return text + " from " + commit;
    }

    /** Counts a visit in the table that the migrations have created. */
    private static void visit(HttpExchange exchange, Map<String, String> environment) throws IOException {
        try (Connection database = DriverManager.getConnection(
                        environment.get("DATABASE_URL"),
                        environment.get("DATABASE_USER"),
                        environment.get("DATABASE_PASSWORD"));
                ResultSet row =
                        database.createStatement().executeQuery("insert into visits default values returning number")) {
            row.next();
            respond(exchange, "visit " + row.getLong(1));
        } catch (SQLException e) {
            System.err.println("cannot count a visit: " + e.getMessage());
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
        }
    }

    private static void respond(HttpExchange exchange, String text) throws IOException {
        byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}

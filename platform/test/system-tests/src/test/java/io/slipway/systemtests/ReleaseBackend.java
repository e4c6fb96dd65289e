package io.slipway.systemtests;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** An app for {@link ReleaseSystemTest} that answers with its version. SIGTERM ends it at once, with its requests. */
final class ReleaseBackend {
    private ReleaseBackend() {}

    /** The variable VERSION begins with its fault, if it has one: crash, sick or errors. */
    public static void main(String[] arguments) throws IOException {
        String version = System.getenv("VERSION");
        if (version.startsWith("crash")) {
            System.exit(1);
        }
        HttpServer server = HttpServer.create(
                new InetSocketAddress(System.getenv("HOST"), Integer.parseInt(System.getenv("PORT0"))), 0);
        server.createContext("/", exchange -> answer(exchange, version));
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private static void answer(HttpExchange exchange, String version) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (path.equals("/slow")) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
        }
        exchange.getResponseHeaders().set("Connection", "close"); // otherwise the client would use it again
        byte[] body = version.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(
                version.startsWith(path.equals("/health") ? "sick" : "errors") ? 500 : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}

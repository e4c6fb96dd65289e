package io.slipway.cli.auth;

import com.sun.net.httpserver.HttpServer;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.WebBrowser;
import io.slipway.client.Accounts;
import io.slipway.client.Auth;
import io.slipway.http.Query;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.id.Ids;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A login by single sign-on. A browser on this machine brings the code to a port on loopback; from any other, the user
 * copies it.
 */
record BrowserLogin(Context context, Accounts accounts, URI cluster) {
    private static final int TIMEOUT_MINUTES = 15;

    /** Returns {@code uid} and {@code token}. */
    Auth.Session run(Optional<WebBrowser> browser) {
        String verifier = Ids.secure().hex(32);
        String challenge = Sha256.of(verifier);
        String address = cluster.resolve("/login/sso?challenge=" + challenge).toString();
        if (browser.isPresent()) {
            return through(browser.get(), address, verifier);
        }
        context.terminal().note("Open this address in a browser on any machine (for a local account, use --user):");
        context.terminal()
                .err()
                .printf("%n  %s%n%nCode from the browser: ", address)
                .flush();
        return accounts.loginBySso(context.line().strip(), verifier);
    }

    private Auth.Session through(WebBrowser browser, String start, String verifier) {
        CompletableFuture<Query> result = new CompletableFuture<>();
        HttpServer server = listen("/" + Sha256.of(verifier), result);
        try {
            String address = start + "&port=" + server.getAddress().getPort();
            context.terminal().note("Continue in your browser (or use --no-browser; for a local account, --user):");
            context.terminal().err().printf("%n  %s%n%n", address).flush();
            browser.open(address);
            Query answer = result.completeOnTimeout(Query.NONE, TIMEOUT_MINUTES, TimeUnit.MINUTES)
                    .join();
            String code = answer.first("code")
                    .orElseThrow(() -> new CommandException("single sign-on failed: "
                            + answer.first("error")
                                    .orElse("the browser has not come back within " + TIMEOUT_MINUTES + " minutes")));
            return accounts.loginBySso(code, verifier);
        } finally {
            server.stop(0);
        }
    }

    /** With the JDK's server, because commands do not load Jetty. */
    private static HttpServer listen(String path, CompletableFuture<Query> result) {
        byte[] page =
                "Slipway: you can close this page. The result is in your terminal.".getBytes(StandardCharsets.UTF_8);
        try {
            HttpServer server =
                    HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
            server.createContext(path, exchange -> {
                try (exchange) {
                    exchange.getResponseHeaders().add("Content-Type", "text/plain");
                    exchange.sendResponseHeaders(200, page.length);
                    exchange.getResponseBody().write(page);
                } finally {
                    result.complete(Query.parse(
                            Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "")));
                }
            });
            server.start();
            return server;
        } catch (IOException e) {
            throw new CommandException(
                    "cannot wait for the browser on loopback: " + e.getMessage() + ". Use --no-browser");
        }
    }
}

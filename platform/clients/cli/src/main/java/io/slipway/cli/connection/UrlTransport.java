package io.slipway.cli.connection;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests with {@link java.net.HttpURLConnection}, the JDK's client that loads fastest. Requests are sent one
 * after the other on the caller's thread. Streams, and PATCH, which it lacks, use the usual transport.
 */
final class UrlTransport implements HttpTransport {
    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final int READ_TIMEOUT_MS = 60_000;

    private final URI base;
    private final Optional<SSLContext> tls;

    /** @param tls the trusted certificates; empty for those that Java trusts */
    UrlTransport(URI base, Optional<SSLContext> tls) {
        this.base = base;
        this.tls = tls;
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        if (request.method().equals("PATCH")) {
            return usual().send(request);
        }
        try {
            return CompletableFuture.completedFuture(exchange(request));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(explained(e));
        }
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        return usual().stream(request, listener);
    }

    private HttpTransport usual() {
        return new NetworkTransport(base, NetworkTransport.CONNECT_TIMEOUT, NetworkTransport.ANSWER_TIMEOUT, tls);
    }

    private HttpResponse.Full exchange(HttpRequest request) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) request.url(base.toString()).toURL().openConnection(Proxy.NO_PROXY);
        if (tls.isPresent() && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls.get().getSocketFactory());
        }
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(READ_TIMEOUT_MS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(request.method());
        request.headers().forEach(connection::setRequestProperty);
        if (request.body().length > 0) {
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(request.body().length);
        }
        connection.connect();
        try {
            return exchange(request, connection);
        } catch (SocketException | SocketTimeoutException e) {
            // The JDK connects again by itself after a break. If that fails, the request was sent all the same.
            boolean again = e instanceof ConnectException
                    || e instanceof NoRouteToHostException
                    || String.valueOf(e.getMessage()).startsWith("Connect timed");
            throw again ? new IOException("the connection was lost before the response") : e;
        }
    }

    private static HttpResponse.Full exchange(HttpRequest request, HttpURLConnection connection) throws IOException {
        if (request.body().length > 0) {
            try (OutputStream out = connection.getOutputStream()) {
                out.write(request.body());
            }
        }
        int status = connection.getResponseCode();
        return new HttpResponse.Full(status, headers(connection), body(connection, status));
    }

    private static byte[] body(HttpURLConnection connection, int status) throws IOException {
        try (InputStream in = status >= 400 ? connection.getErrorStream() : connection.getInputStream()) {
            return in == null ? new byte[0] : in.readAllBytes();
        }
    }

    private static Headers headers(HttpURLConnection connection) {
        Headers headers = Headers.NONE;
        for (Map.Entry<@Nullable String, List<String>> field :
                connection.getHeaderFields().entrySet()) {
            String name = field.getKey();
            if (name != null) {
                for (String value : field.getValue()) {
                    headers = headers.with(name, value);
                }
            }
        }
        return headers;
    }

    private static IOException explained(IOException e) {
        if (e instanceof ConnectException) {
            return new IOException("connection refused", e);
        }
        if (e instanceof UnknownHostException) {
            return new IOException("unknown host '" + e.getMessage() + "'", e);
        }
        return e;
    }
}

package io.slipway.access.sso;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import io.slipway.access.users.AuthError;
import io.slipway.http.tls.TlsContexts;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Sends the requests of Nimbus to the provider: once each, with limits on time and size. Thread-safe; blocks. */
final class ProviderConnection {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    private static final int BYTES_MAX = 1 << 20;
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    private final WebClient web;
    private final Clock clock;

    /** @param authority PEM; empty for the authorities of the JVM */
    ProviderConnection(String authority, Clock clock) {
        this.clock = clock;
        try {
            this.web = authority.isEmpty()
                    ? new WebClient(TIMEOUT)
                    : new WebClient(TIMEOUT, TlsContexts.trusting(Pem.certificates(authority)));
        } catch (GeneralSecurityException e) {
            throw AuthError.invalid("ca: expected certificates in PEM form: " + e.getMessage());
        }
    }

    /** Whether passwords and tokens may be sent there. */
    static boolean isSafe(URI address) {
        String host = address.getHost();
        return host != null
                && ("https".equals(address.getScheme())
                        || ("http".equals(address.getScheme())
                                && LOOPBACK.matcher(host).matches()));
    }

    static AuthError failure(String message) {
        return new AuthError(502, AuthError.Code.ERR_PROVIDER, message);
    }

    String get(URI address) {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, address));
        if (!response.indicatesSuccess()) {
            throw failure("the provider answers " + address + " with status " + response.getStatusCode());
        }
        return response.getBody();
    }

    /** Where a browser would be sent on to; empty also if only browsers can reach the address. */
    Optional<String> location(URI address) {
        try {
            return web.location(HttpRequest.newBuilder(address).build());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    HTTPResponse send(HTTPRequest request) {
        URI address = request.getURI();
        HttpRequest.Builder builder = HttpRequest.newBuilder(address)
                .method(
                        request.getMethod().name(),
                        HttpRequest.BodyPublishers.ofString(Objects.requireNonNullElse(request.getBody(), "")));
        request.getHeaderMap().forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
        long start = clock.nanoTime();
        try {
            return read(web.send(builder.setHeader("Accept", "application/json").build(), Retry.NEVER, () -> {
                if (clock.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw failure("the provider has not answered " + address + " within " + TIMEOUT.toSeconds() + " s");
                }
            }));
        } catch (IOException e) {
            boolean tls = e instanceof SSLException || e.getCause() instanceof SSLException;
            throw failure("the provider cannot be reached at " + address + ": "
                    + Objects.requireNonNullElse(e.getMessage(), "no connection")
                    + (tls ? ". If it has a private CA, name that with 'slipway auth sso set --ca FILE'" : ""));
        }
    }

    private static HTTPResponse read(HttpResponse<InputStream> received) throws IOException {
        try (InputStream in = received.body()) {
            byte[] body = in.readNBytes(BYTES_MAX + 1);
            if (body.length > BYTES_MAX) {
                throw new IOException("its response has more than " + BYTES_MAX + " bytes");
            }
            HTTPResponse response = new HTTPResponse(received.statusCode());
            received.headers().map().forEach((name, values) -> response.setHeader(name, values.toArray(String[]::new)));
            response.setBody(new String(body, StandardCharsets.UTF_8));
            return response;
        }
    }
}

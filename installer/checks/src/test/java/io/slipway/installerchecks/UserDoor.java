package io.slipway.installerchecks;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A client of the front door that trusts the cluster's CA, and is logged in as the first user. */
final class UserDoor {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final URI door;
    private final HttpClient http;
    private final String token;

    private UserDoor(URI door, HttpClient http, String token) {
        this.door = door;
        this.http = http;
        this.token = token;
    }

    /** Logs in at a master of the cluster. */
    static UserDoor logIn(Installer installer, TestHost master) {
        URI door = URI.create("https://" + master.address() + ":7070");
        return logIn(
                door,
                trusting(installer.state("ca/ca.pem")),
                read(installer.state("admin-password")).strip());
    }

    /** Logs in at any front door. */
    static UserDoor logIn(URI door, HttpClient http, String password) {
        UserDoor stranger = new UserDoor(door, http, "");
        String credentials = json(Map.of("uid", "admin", "password", password));
        HttpResponse<String> answer = Await.value("a connection to " + door, LIMIT, () -> {
            try {
                return stranger.ask("POST", "/acs/api/v1/auth/login", credentials);
            } catch (UncheckedIOException e) {
                if (e.getCause() instanceof HttpConnectTimeoutException) {
                    return null; // The first handshake is slow on a busy machine.
                }
                throw e;
            }
        });
        if (answer.statusCode() != 200) {
            throw new AssertionError("login: " + answer.statusCode() + " " + answer.body());
        }
        try {
            return new UserDoor(
                    door,
                    stranger.http,
                    JSON.readTree(answer.body()).path("token").asText());
        } catch (IOException e) {
            throw new AssertionError(answer.body(), e);
        }
    }

    /** The same front door without a login. */
    UserDoor stranger() {
        return new UserDoor(door, http, "");
    }

    /** The same front door with another token. */
    UserDoor with(String other) {
        return new UserDoor(door, http, other);
    }

    /** With these, commands use the same front door and token. */
    Map<String, String> variables() {
        return Map.of("SLIPWAY_URL", door.toString(), "SLIPWAY_TOKEN", token);
    }

    private static HttpClient trusting(Path authority) {
        try (InputStream pem = Files.newInputStream(authority)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry(
                    "cluster", CertificateFactory.getInstance("X.509").generateCertificate(pem));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return HttpClient.newBuilder()
                    .sslContext(context)
                    .connectTimeout(Duration.ofSeconds(5))
                    .build();
        } catch (IOException | GeneralSecurityException e) {
            throw new AssertionError("the authority in " + authority, e);
        }
    }

    private static String json(Map<String, String> object) {
        try {
            return JSON.writeValueAsString(object);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a request and returns the response. */
    HttpResponse<String> ask(String method, String path, String body) {
        return ask(method, path, body, Map.of(), HttpResponse.BodyHandlers.ofString());
    }

    <T> HttpResponse<T> ask(
            String method, String path, String body, Map<String, String> headers, HttpResponse.BodyHandler<T> reader) {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(door.resolve(path))
                    .timeout(LIMIT)
                    .header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(body));
            Optional.of(token)
                    .filter(text -> !text.isEmpty())
                    .ifPresent(text -> request.header("Authorization", "token=" + text));
            headers.forEach(request::setHeader);
            return http.send(request.build(), reader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the body of a successful response. */
    String get(String path) {
        HttpResponse<String> answer = ask("GET", path, "");
        if (answer.statusCode() != 200) {
            throw new AssertionError("GET " + path + ": " + answer.statusCode() + " " + answer.body());
        }
        return answer.body();
    }
}

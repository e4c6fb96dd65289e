package io.slipway.access.http;

import io.slipway.access.tokens.Sessions;
import io.slipway.access.users.RemoteAccount;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.runtime.files.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * HTTP Basic authentication (RFC 7617), for clients of Mesos and Marathon that support nothing else. The first request
 * logs in. Its token then replaces the name and password in this and later requests, also where they are forwarded to.
 * An API token of the user is accepted as the password. Thread-safe.
 */
final class BasicAuth {
    private static final String BASIC = "Basic ";
    private static final int KNOWN_MAX = 1000;

    private final TokenIssuer tokenIssuer;
    private final Sessions sessions;
    private final String salt;

    /** Logins by a hash of name and password, in the order of their last use. */
    private final Map<String, CompletableFuture<String>> logins = new LinkedHashMap<>(16, 0.75f, true);

    /** @param salt random, so that the hashes do not reveal passwords */
    BasicAuth(TokenIssuer tokenIssuer, Sessions sessions, String salt) {
        this.tokenIssuer = tokenIssuer;
        this.sessions = sessions;
        this.salt = salt;
    }

    /** Whether the request has a single {@code Authorization} field, with HTTP Basic. */
    static boolean isUsedBy(HttpRequest request) {
        List<String> fields = request.headers().all("Authorization");
        return fields.size() == 1 && fields.get(0).regionMatches(true, 0, BASIC, 0, BASIC.length());
    }

    /** Returns the request with a token instead of name and password. Fails like {@link TokenIssuer}. */
    CompletableFuture<HttpRequest> withToken(HttpRequest request) {
        String login = decoded(request.headers().first("Authorization").orElse(""));
        // The id of a provider's user has a colon, and a token has none.
        boolean remote = login.startsWith(RemoteAccount.PREFIX)
                && sessions.of(login.substring(login.lastIndexOf(':') + 1)).isPresent();
        String[] parts = login.split(remote ? ":(?=[^:]*$)" : ":", 2);
        String uid = parts[0];
        String password = parts.length > 1 ? parts[1] : "";
        boolean token = sessions.of(password)
                .filter(session -> session.user().uid().equals(uid))
                .isPresent();
        return (token ? CompletableFuture.completedFuture(password) : login(request, uid, password))
                .thenApply(text -> request.withHeaders(Headers.gather(to -> {
                    request.headers().forEach((name, value) -> {
                        if (!name.equalsIgnoreCase("Authorization")) {
                            to.accept(name, value);
                        }
                    });
                    to.accept("Authorization", "token=" + text);
                })));
    }

    private static String decoded(String field) {
        try {
            byte[] bytes =
                    Base64.getDecoder().decode(field.substring(BASIC.length()).strip());
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Concurrent requests share one login, so that they do not count as several failed attempts. */
    private CompletableFuture<String> login(HttpRequest request, String uid, String password) {
        String key = hash(uid, password);
        CompletableFuture<String> login = new CompletableFuture<>();
        synchronized (logins) {
            CompletableFuture<String> known = logins.get(key);
            if (known != null && isValid(known)) {
                return known;
            }
            logins.put(key, login);
            if (logins.size() > KNOWN_MAX) {
                logins.remove(logins.keySet().iterator().next());
            }
        }
        tokenIssuer.byPassword(request, uid, password, Instant.MAX).whenComplete((issued, failure) -> {
            if (failure == null) {
                login.complete(issued.text());
            } else {
                synchronized (logins) {
                    logins.remove(key, login);
                }
                login.completeExceptionally(failure);
            }
        });
        return login;
    }

    private boolean isValid(CompletableFuture<String> login) {
        return !login.isDone()
                || Optional.ofNullable(login.getNow(null)).flatMap(sessions::of).isPresent();
    }

    private String hash(String uid, String password) {
        return Sha256.of(salt + "\0" + uid + "\0" + password);
    }
}

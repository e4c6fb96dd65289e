package io.slipway.universe.registry;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import io.slipway.client.json.Json;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.RegistryKey;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.time.Clock;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the rights of a request by its HTTP Basic login. Thread-safe. */
final class Logins {
    static final String WHOAMI = "/acs/api/v1/auth/whoami";

    /** For so long a revoked token or role still works. A push has many requests. */
    private static final Duration REMEMBERED = Duration.ofSeconds(5);

    private static final int REMEMBERED_MAX = 1000;
    private static final String BASIC = "Basic ";

    private final Map<String, String> users;
    private final Optional<Teams> teams;
    private final Clock clock;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /**
     * What rights by team need.
     *
     * @param cluster the front door, without a token
     * @param key see {@link RegistryKey}
     */
    record Teams(HttpTransport cluster, String key, String shared) {
        @Override
        public String toString() {
            return "teams";
        }
    }

    private record Known(Rights rights, long sinceNanos) {}

    /** @param htpasswd users with all rights; with neither these nor teams, nobody logs in */
    Logins(Optional<String> htpasswd, Optional<Teams> teams, Clock clock) {
        this.users = new HashMap<>();
        this.teams = teams;
        this.clock = clock;
        htpasswd.stream()
                .flatMap(String::lines)
                .map(line -> line.strip().split(":", 2))
                .filter(parts -> parts.length == 2 && !parts[0].startsWith("#"))
                .forEach(parts -> users.put(parts[0], parts[1]));
        if (htpasswd.isPresent() && users.isEmpty()) {
            throw new ConfigException(List.of("the secret of security.users has no line as 'htpasswd -B' writes it"));
        }
    }

    /** What a caller without rights is told. */
    String hint() {
        return teams.isPresent()
                ? "log in with a Slipway token as the password, as from 'slipway auth token create'"
                : "log in with a user of the secret in security.users";
    }

    /** Empty for a missing or wrong login. Fails if the cluster cannot check a token. */
    CompletableFuture<Optional<Rights>> of(Optional<String> authorization) {
        if (users.isEmpty() && teams.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.of(Rights.all("everybody")));
        }
        String login = authorization.map(Logins::decoded).orElse("");
        String hash = Sha256.of(login);
        Known before = known.get(hash);
        if (before != null && clock.nanoTime() - before.sinceNanos() < REMEMBERED.toNanos()) {
            return CompletableFuture.completedFuture(Optional.of(before.rights()));
        }
        return check(login).thenApply(rights -> {
            if (known.size() >= REMEMBERED_MAX) {
                known.clear();
            }
            rights.ifPresent(found -> known.put(hash, new Known(found, clock.nanoTime())));
            return rights;
        });
    }

    private CompletableFuture<Optional<Rights>> check(String login) {
        String[] parts = login.split(":", 2);
        if (parts.length < 2) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        String hash = users.get(parts[0]);
        if (hash != null
                && BCrypt.verifyer(
                                BCrypt.Version.VERSION_2A, LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2A))
                        .verify(parts[1].toCharArray(), hash.toCharArray())
                        .verified) {
            return CompletableFuture.completedFuture(Optional.of(Rights.all(parts[0])));
        }
        if (teams.isPresent() && parts[0].startsWith(RegistryKey.USER_PREFIX)) {
            return CompletableFuture.completedFuture(ofTasks(teams.get(), parts[0], parts[1]));
        }
        // The id of a provider's user has a colon, and a token has none.
        String token = login.substring(login.lastIndexOf(':') + 1);
        return teams.isPresent() && token.matches("[!-~]+")
                ? ofAccount(teams.get(), token)
                : CompletableFuture.completedFuture(Optional.empty());
    }

    private static Optional<Rights> ofTasks(Teams teams, String user, String password) {
        return MessageDigest.isEqual(Sha256.bytes(RegistryKey.password(teams.key(), user)), Sha256.bytes(password))
                ? Optional.of(Rights.ofTasks(user.split("/", -1)[1], teams.shared()))
                : Optional.empty();
    }

    private static CompletableFuture<Optional<Rights>> ofAccount(Teams teams, String token) {
        return teams.cluster()
                .send(HttpRequest.get(WHOAMI).withHeaders(Headers.of("Authorization", "token=" + token)))
                .thenApply(answer -> {
                    if (answer.status() == 401) {
                        return Optional.empty();
                    }
                    if (answer.status() != 200) {
                        throw new IllegalStateException(
                                "the cluster cannot check the token: " + answer.status() + " " + answer.text());
                    }
                    return Optional.of(Rights.ofAccount(Json.parse(answer.body()), teams.shared()))
                            .filter(rights -> !rights.pulls().isEmpty());
                });
    }

    private static String decoded(String field) {
        try {
            return field.regionMatches(true, 0, BASIC, 0, BASIC.length())
                    ? new String(
                            Base64.getDecoder()
                                    .decode(field.substring(BASIC.length()).strip()),
                            StandardCharsets.UTF_8)
                    : "";
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}

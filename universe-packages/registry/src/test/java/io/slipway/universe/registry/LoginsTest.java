package io.slipway.universe.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.RegistryKey;
import io.slipway.runtime.testing.SimulatedTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginsTest {
    private static final String HTPASSWD = "alice:$2b$04$GSxPbcKjw1exjQzwe./70unC9SIhsoJEX.Wzj5nibkz/FvET5Hkq2";
    private static final List<String> REPOSITORIES =
            List.of("shop/web", "shop/api/v2", "shopping/web", "base/java", "web");

    private final SimulatedTime time = new SimulatedTime();
    private HttpResponse.Full whoami = HttpResponse.empty(401);
    private final Logins logins = new Logins(
            Optional.of(HTPASSWD),
            Optional.of(new Logins.Teams(
                    new LoopbackTransport(request -> CompletableFuture.completedStage(
                            request.headers().all("Authorization").equals(List.of("token=t0ken"))
                                    ? whoami
                                    : HttpResponse.empty(401))),
                    "key",
                    "base")),
            time);

    private Optional<Rights> logIn(String login) {
        return logins.of(Optional.of(
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8))))
                .join();
    }

    private void grant(String role, String path) {
        whoami = HttpResponse.json(
                200, "{\"uid\":\"ann\",\"grants\":[{\"role\":\"" + role + "\",\"path\":\"" + path + "\"}]}");
    }

    private static String those(Predicate<String> allowed) {
        return REPOSITORIES.stream().allMatch(allowed)
                ? "all"
                : String.join(" ", REPOSITORIES.stream().filter(allowed).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "admin, /, all, all",
        "operator, /, all, all",
        "viewer, /, all, ''",
        "owner, /shop, shop/web shop/api/v2 base/java, shop/web shop/api/v2",
        "developer, /shop/api, shop/web shop/api/v2 base/java, shop/api/v2",
        "viewer, /shop, shop/web shop/api/v2 base/java, ''",
        "developer, /base, base/java, base/java"
    })
    void rolesGiveRightsBelowTheirPath(String role, String path, String pulls, String pushes) {
        grant(role, path);
        Rights rights = logIn("sso:ann:t0ken").orElseThrow();
        assertThat(those(rights::mayPull)).isEqualTo(pulls);
        assertThat(those(rights::mayPush)).isEqualTo(pushes);
    }

    @ParameterizedTest
    @CsvSource({
        "tasks/shop, shop/web shop/api/v2 base/java",
        "tasks/shop/7, shop/web shop/api/v2 base/java",
        "tasks/, base/java"
    })
    void tasksOnlyPull(String user, String pulls) {
        Rights rights = logIn(user + ":" + RegistryKey.password("key", user)).orElseThrow();
        assertThat(those(rights::mayPull)).isEqualTo(pulls);
        assertThat(those(rights::mayPush)).isEmpty();
        assertThat(logIn("tasks/bank:" + RegistryKey.password("key", user))).isEmpty();
        assertThat(logIn(user + ":" + RegistryKey.password("another key", user)))
                .isEmpty();
    }

    @Test
    void usersOfTheSecretKeepAllRights() {
        assertThat(those(logIn("alice:open-sesame").orElseThrow()::mayPush)).isEqualTo("all");
        assertThat(logIn("alice:" + "x".repeat(500))).isEmpty();
        assertThat(logIn("alice:")).isEmpty();
        assertThat(logins.of(Optional.empty()).join()).isEmpty();
        assertThat(logins.of(Optional.of("Basic ?")).join()).isEmpty();
        assertThatThrownBy(() -> new Logins(Optional.of("\n"), Optional.empty(), time))
                .hasMessageContaining("security.users");
    }

    @Test
    void aTokenEndsSoonAfterItIsRevokedOrCannotBeChecked() {
        grant("developer", "/shop");
        assertThat(logIn("ann:t0ken")).isPresent();
        time.advance(Duration.ofSeconds(5));
        whoami = HttpResponse.empty(401);
        assertThat(logIn("ann:t0ken")).isEmpty();
        whoami = HttpResponse.json(200, "{\"uid\":\"a task\"}");
        assertThat(logIn("ann:t0ken")).isEmpty();
        whoami = HttpResponse.empty(503);
        assertThatThrownBy(() -> logIn("ann:t0ken")).hasMessageContaining("cannot check the token");
    }
}

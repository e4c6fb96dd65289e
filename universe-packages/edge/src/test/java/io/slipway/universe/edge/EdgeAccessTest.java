package io.slipway.universe.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.loop.Daemons;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SlowTest;
import io.slipway.universe.edge.haproxy.HaProxy;
import io.slipway.universe.edge.haproxy.Predecessor;
import io.slipway.universe.edge.route.App;
import io.slipway.universe.edge.route.Grants;
import io.slipway.universe.edge.route.Route;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets in, and the handover between two instances, with a real HAProxy on loopback. */
@Needs(Need.HAPROXY)
@SlowTest
class EdgeAccessTest extends EdgeFixture {
    EdgeAccessTest() throws IOException {}

    private static String basic(String login) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }

    private void grant(App app, String problem, List<String> pairs, List<String> passwords) {
        Route.Login login = new Route.Login(
                pairs.stream().map(Sha256::of).toList(),
                passwords.stream().map(Sha256::of).toList());
        grants = new Grants(
                List.of(new Grants.Secret(app.id(), app.configuredAt(), "key", login, problem)), Map.of(), "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ";REDIRECT_TO_HTTPS=true", ";REDIRECT_TO_HTTPS=false"})
    void asksForNoPasswordWhileItLacksTheCertificate(String tls) throws IOException, InterruptedException {
        int port = Ports.free();
        App web = app("/web", "VHOST=a;LOGIN=key;PORT=" + port + tls, backend("web"));
        grant(web, "", List.of("ann:sesame"), List.of());
        route(web);

        assertThat(List.of(get(http, "a", "/"), get(http, "a", "/", basic("ann:sesame"), "X-Forwarded-Proto: https")))
                .allSatisfy(answer -> assertThat(answer)
                        .startsWith("HTTP/1.1 503")
                        .contains("no certificate")
                        .doesNotContainIgnoringCase("www-authenticate"));
        assertThat(List.of(get(port, "a", "/"), get(port, "a", "/", basic("ann:sesame"))))
                .allSatisfy(answer -> assertThat(answer)
                        .startsWith("HTTP/1.1 403")
                        .contains("Use its host name")
                        .doesNotContainIgnoringCase("www-authenticate"));
    }

    @Test
    void saysThatALoginWithoutAHostLocksEverybodyOut() throws IOException, InterruptedException {
        App web = app("/web", "LOGIN=key;PORT=" + Ports.free(), backend("web"));
        grant(web, "", List.of("ann:sesame"), List.of());
        edge.takeApps(List.of(web), grants);

        assertThat(edge.state().problems()).singleElement().asString().contains("nobody can log in to /web");
    }

    @Test
    void aLoginBehindAProxyLeadsToHttpsAlsoOnLoopback() throws IOException, InterruptedException {
        configure(Map.of("HOST", "127.0.0.1", "EDGE_TRUSTED_PROXIES", "127.0.0.1"));
        App web = app("/web", "VHOST=a;LOGIN=key", backend("web"));
        grant(web, "", List.of("ann:sesame"), List.of());
        route(web);

        assertThat(get(http, "a", "/x")).startsWith("HTTP/1.1 301").contains("https://a/x");
        assertThat(get(http, "a", "/", "X-Forwarded-Proto: https")).startsWith("HTTP/1.1 401");
        assertThat(get(http, "a", "/", "X-Forwarded-Proto: https", basic("ann:sesame")))
                .endsWith("web / [https]");
    }

    @Test
    void aLoginHoldsAtHostAndPortAndNeverReachesTheTask() throws IOException, InterruptedException {
        configure(Map.of("HOST", "127.0.0.1"));
        int port = Ports.free();
        App web = app("/web", "VHOST=a;LOGIN=key;PORT=" + port, backend("web"));
        servers.get(0).createContext("/login", exchange -> {
            exchange.sendResponseHeaders(exchange.getRequestHeaders().containsKey("Authorization") ? 500 : 204, -1);
            exchange.close();
        });
        grant(web, "", List.of("ann:p:ä ss", "bob:other"), List.of());
        route(web);

        for (int entrance : List.of(http, port)) {
            assertThat(get(entrance, "a", "/"))
                    .startsWith("HTTP/1.1 401")
                    .containsIgnoringCase("www-authenticate: Basic");
            assertThat(get(entrance, "a", "/login", basic("ann:p:ä ss"))).startsWith("HTTP/1.1 204");
            for (String wrong : List.of("ann:other", "ann:", "ann", ":", "ANN:p:ä ss")) {
                assertThat(get(entrance, "a", "/", basic(wrong))).as(wrong).startsWith("HTTP/1.1 401");
            }
        }

        grant(web, "", List.of(), List.of("shared"));
        route(web);
        assertThat(get(http, "a", "/", basic("anybody:shared"))).endsWith("web / [http]");
        assertThat(get(http, "a", "/", basic("bob:other"))).startsWith("HTTP/1.1 401");

        grant(web, "the secret key does not exist", List.of(), List.of());
        edge.takeApps(List.of(web), grants);
        assertThat(get(http, "a", "/", basic("anybody:shared"))).startsWith("HTTP/1.1 404");
        assertThat(edge.refused()).singleElement().asString().contains("the secret key does not exist");
    }

    @Test
    void aSuccessorTakesOverAllPortsWithoutLosingARequest() throws IOException, InterruptedException {
        int port = Ports.free();
        App web = app("/web", "VHOST=a;PORT=" + port, backend("web"));
        route(web);
        Set<String> answers = ConcurrentHashMap.newKeySet();
        AtomicBoolean sending = new AtomicBoolean(true);
        List<Thread> clients = Stream.of(http, port, http, port)
                .map(entrance -> Daemons.start("client", () -> send(entrance, sending, answers)))
                .toList();

        for (int round = 0; round < 5; round++) {
            HaProxy earlier = haproxy;
            haproxy = new HaProxy("/usr/sbin/haproxy", Files.createDirectory(folder.resolve("next" + round)));
            haproxy.succeed(Predecessor.among(
                            List.of(folder.resolve("gone"), earlier.folder()), Map.of("PATH", System.getenv("PATH")))
                    .orElseThrow());
            configure(Map.of());
            route(web);
            earlier.close();
        }
        sending.set(false);
        for (Thread client : clients) {
            client.join();
        }

        assertThat(answers).containsExactly("HTTP/1.1 200 OK");
        assertThat(Predecessor.among(List.of(haproxy.folder()), Map.of("PATH", "another")))
                .isEmpty();
    }

    @Test
    void aSuccessorWithoutRoutesLeavesThePortsAlone() throws IOException, InterruptedException {
        route(app("/web", "VHOST=a", backend("web")));
        try (HaProxy earlier = haproxy) {
            haproxy = new HaProxy("/usr/sbin/haproxy", Files.createDirectory(folder.resolve("next")));
            haproxy.succeed(new Predecessor(earlier.folder()));
            configure(Map.of());
            edge.takeApps(List.of(), Grants.NONE);

            assertThat(edge.state().serves()).isFalse();
            assertThat(edge.state().problems()).singleElement().asString().contains("Correct service.group");
            assertThat(get(http, "a", "/")).endsWith("web / [http]");
        }
    }

    private static void send(int port, AtomicBoolean sending, Set<String> answers) {
        while (sending.get()) {
            try {
                answers.add(get(port, "a", "/").lines().findFirst().orElse("nothing"));
            } catch (IOException e) {
                answers.add(e.toString());
            }
        }
    }
}

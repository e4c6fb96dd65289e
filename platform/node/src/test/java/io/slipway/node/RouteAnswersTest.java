package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.AuthorizedTransport;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.paths.Route;
import io.slipway.node.master.Components;
import io.slipway.node.openapi.DescribedAnswers;
import io.slipway.node.openapi.OpenApi;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.Ports;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Every route is sent to a real cluster by every kind of caller. */
@TlsCluster.OneMaster
@SlowTest
class RouteAnswersTest extends TlsCluster {
    private static RouteScript script;
    private static String answers;

    @BeforeAll
    static void sendAll() throws Exception {
        Duration limit = Duration.ofSeconds(60);
        HttpTransport nobody = new NetworkTransport(leader(), limit, limit, Optional.of(user));
        HttpTransport admin = new AuthorizedTransport(nobody, "token=" + login);
        List<HttpTransport> callers = new ArrayList<>(List.of(
                nobody,
                new NetworkTransport(
                        leader(), limit, limit, Optional.of(node("a2").context(MASTERS)))));
        for (String account :
                List.of("none", "eve viewer /", "bob developer /bank", "ann developer /shop", "otto operator /")) {
            callers.add(new AuthorizedTransport(nobody, "token=" + account(admin, account.split(" "))));
        }
        callers.add(admin);
        // The released answers are those of a cluster that hides nothing. HiddenDefinitionsTest has the others.
        Await.get(admin.send(HttpRequest.json("POST", "/system/v1/policies", "{\"hideDefinitions\":false}")));
        script = new RouteScript(
                callers,
                Map.of(
                        "FOLDER",
                        Files.createDirectory(folder.resolve("backups")).toString(),
                        "PASSWORD",
                        PASSWORD,
                        "NOWHERE",
                        "http://127.0.0.1:" + Ports.free()));
        answers = script.run();
    }

    /** Creates a user from a name, a role and its path, and returns a token. */
    private static String account(HttpTransport admin, String... words) throws Exception {
        String path = "/acs/api/v1/users/" + words[0];
        Await.get(admin.send(HttpRequest.json("PUT", path, "{\"password\":\"" + PASSWORD + "\"}")));
        if (words.length > 1) {
            Await.get(admin.send(HttpRequest.json(
                    "PUT", path + "/grants", "{\"role\":\"%s\",\"path\":\"%s\"}".formatted(words[1], words[2]))));
        }
        return json(Await.get(admin.send(HttpRequest.json(
                        "POST", "/acs/api/v1/tokens", "{\"name\":\"t\",\"uid\":\"" + words[0] + "\"}"))))
                .path("token")
                .asText();
    }

    @Test
    void eachCallerGetsTheRecordedAnswers() throws IOException {
        assertThat(answers.lines().filter(Predicate.not(Files.readAllLines(Checkout.path(RouteScript.FILE))::contains)))
                .as("answers that differ from %s", RouteScript.FILE)
                .isEmpty();
    }

    @Test
    void everyRouteIsSent() {
        List<Route> missing = new ArrayList<>(Components.PATHS.components().stream()
                .flatMap(component -> component.handled().stream())
                .toList());
        missing.removeAll(script.exchanges().stream()
                .map(one -> Components.PATHS.match(one.request()).route())
                .collect(Collectors.toSet()));

        assertThat(missing)
                .extracting(Route::name)
                .as("routes that %s lacks", RouteScript.FILE)
                .isEmpty();
    }

    @Test
    void requestsAndAnswersAreAsDescribed() throws IOException {
        DescribedAnswers described = new DescribedAnswers();
        List<Route> routes = OpenApi.routes();
        Set<String> objections = new TreeSet<>();
        for (RouteScript.Exchange one : script.exchanges()) {
            Route route = Components.PATHS.match(one.request()).route();
            if (routes.contains(route) && !one.request().text().contains("typo")) {
                objections.addAll(described.objections(route, one.request(), one.answer()));
            }
        }

        assertThat(objections).isEmpty();
    }

    /** Only the requests with the field {@code typo} have one. */
    @Test
    void unknownFieldsAreNeverSilent() {
        Set<String> warned = new HashSet<>();
        for (RouteScript.Exchange one : script.exchanges()) {
            boolean warns =
                    one.answer().headers().all("X-Slipway-Warning").toString().contains("unknown");
            assertThat(warns)
                    .as(one.request().path())
                    .isEqualTo(
                            one.answer().status() < 300 && one.request().text().contains("typo"));
            if (warns) {
                warned.add(one.request().path());
            }
        }
        assertThat(warned).contains("/net/v1/traffic/balancer", "/slipway/v1/capacity/fit");
    }
}

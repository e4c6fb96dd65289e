package io.slipway.universe.edge.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.Balancers;
import io.slipway.client.json.Json;
import io.slipway.testing.Responses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutePlannerTest {
    private static final Routes NONE = Routes.first(Map.of());

    private final RoutePlanner planner =
            new RoutePlanner("external", host -> Optional.of("10.0.0.1"), port -> port != 80, false);

    private static App app(String id, int port, String labels, String... states) {
        Map<String, String> all = new TreeMap<>(Map.of("HAPROXY_GROUP", "external"));
        Stream.of(labels.split(";", -1))
                .filter(label -> !label.isEmpty())
                .map(label -> label.split("=", 2))
                .forEach(label -> all.put("HAPROXY_" + label[0], label[1]));
        return new App(
                id,
                labels,
                all,
                List.of(port),
                List.of(),
                Duration.ofSeconds(10),
                IntStream.range(0, states.length)
                        .mapToObj(i -> new App.Task(id + i, "host", List.of(port + i), states[i], 100))
                        .toList());
    }

    private Routes plan(Routes before, App... apps) {
        return planner.plan(before, List.of(apps), Grants.NONE);
    }

    private static List<Integer> serving(Routes routes) {
        return routes.all().get(0).servers().stream().map(Route.Server::port).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0_VHOST=a.example }               | HAPROXY_0_VHOST is 'a.example }': expected names
        0_VHOST=a.*.example               | or *.example.com
            0_SERVER_TIMEOUT=5m               | expected seconds
            0_BACKEND_TLS=true                | expected the name in the certificate
            0_BACKEND_TLS_NAME=a              | expected HAPROXY_0_BACKEND_TLS too
            0_VHOST=a;0_BACKEND_TLS=true      | the option tls.task-ca
            0_PATH=/api                       | expected HAPROXY_0_VHOST too
        0_VHOST=a;0_PATH=api              | expected paths such as /api
        0_TLS_PASSTHROUGH=true            | expected HAPROXY_0_VHOST too
            0_TLS_PASSTHROUGH=y;0_VHOST=a;0_PATH=/b | expected no such label beside
            0_PORT=70000                      | expected a port
        0_BACKEND_WEIGHT=heavy            | expected a whole number
        0_STICKY=maybe                    | expected true or false
        0_STICKY=true                     | HAPROXY_0_MODE is '': expected http
        0_BALANCE=uri                     | expected roundrobin
        0_BACKEND_NETWORK_ALLOWED_ACL=1/8 | expected networks
        0_AUTH=realm:user:x               | the label HAPROXY_0_AUTH is not supported
        1_VHOST=a                         | a port that the app does not have
        """)
    void anAppWithAWrongLabelIsLeftOutAlone(String labels, String reason) {
        Routes routes = plan(NONE, app("/bad", 1000, labels), app("/good", 2000, ""));

        assertThat(routes.problems())
                .singleElement()
                .asString()
                .startsWith("/bad is left out: ")
                .contains(reason);
        assertThat(routes.all()).extracting(Route::service).containsExactly("/good");
    }

    @Test
    void aPortWithoutAHostPortIsServedAtTheAddressOfItsContainer() {
        Routes routes = planner.plan(
                NONE,
                App.versions(
                        Json.parse(Responses.complete("""
                {"id": "/a", "labels": {"HAPROXY_GROUP": "external"}, "servicePorts": [1, 2], "containerPorts": [80, 81], "endpoints": [
                 {"task": "a", "host": "h", "state": "READY", "weight": 100, "ports": [-1, 31000], "address": "10.200.1.7"},
                 {"task": "b", "host": "h", "state": "READY", "weight": 100, "ports": [-1, 31001]}]}
                """, Balancers.App.class)).as(Balancers.App.class)),
                Grants.NONE);

        assertThat(routes.all())
                .map(route -> route.servers().toString())
                .containsExactly("[10.200.1.7:80]", "[10.0.0.1:31000, 10.0.0.1:31001]");
        assertThat(routes.problems()).singleElement().asString().contains("without a host port");
    }

    @Test
    void appsOfOtherGroupsAreNotItsBusiness() {
        Routes routes = plan(
                NONE,
                app("/a", 1, "GROUP=internal;0_AUTH=x"),
                app("/b", 2, "0_GROUP=internal"),
                app("/c", 3, "0_ENABLED=false"),
                app("/d", 4, "GROUP=internal,external"));

        assertThat(routes.problems()).isEmpty();
        assertThat(routes.all()).extracting(Route::service).containsExactly("/d");
    }

    @Test
    void theFirstServiceKeepsAHostAndAPortAlsoOverARestart() {
        App first = app("/web", 1000, "0_VHOST=shop.example");
        App later = app("/another", 1000, "0_VHOST=Shop.Example,own.example;0_PATH=/");
        Routes both = plan(plan(NONE, first), later, first);

        assertThat(both.all().get(0).rules()).hasToString("[own.example]");
        assertThat(both.all()).extracting(Route::port).containsExactly(0, 1000);
        assertThat(both.problems())
                .hasSize(2)
                .contains(
                        "/another does not get shop.example: /web has it; it moves when that one is removed or gives it up");
        assertThat(both.faults().values()).extracting(Fault::app).containsOnly("/another");
        assertThat(plan(Routes.first(both.contested()), later, first)).isEqualTo(both);
        assertThat(plan(both, later).all().get(0).rules()).hasSize(2);
        assertThat(plan(NONE, app("/low", 80, "")).problems().get(0)).contains("the port 80: it is in use");
    }

    @Test
    void aHostMovesAsSoonAsTheVersionThatHasItStopsServing() {
        App old = app("/web", 1000, "0_PORT=0;0_VHOST=shop.example", "READY");
        App heir = app("/heir", 2000, "0_PORT=0;0_VHOST=shop.example", "READY");
        String other = "0_PORT=0;0_VHOST=old.example";
        Routes waiting = plan(plan(NONE, old), heir, old, app("/web", 3000, other, "STARTING"));
        assertThat(waiting.owners()).containsEntry("shop.example", "/web");

        Routes moved = plan(
                waiting,
                heir,
                app("/web", 1000, "0_PORT=0;0_VHOST=shop.example", "STOPPING"),
                app("/web", 3000, other, "READY"));

        assertThat(moved.all())
                .extracting(route -> route.service() + route.rules())
                .containsExactly("/heir[shop.example]", "/web[old.example]");
    }

    @Test
    void soItDoesIfTheNextVersionHasNoRouteAtAll() {
        String host = "0_PORT=0;0_VHOST=shop.example";
        App old = app("/web", 1000, host, "READY");
        App heir = app("/heir", 2000, host, "READY");
        App stopping = app("/web", 1000, host, "STOPPING");
        Routes waiting = plan(plan(NONE, old), heir, stopping, app("/web", 3000, "0_ENABLED=false", "STARTING"));
        assertThat(waiting.owners()).containsEntry("shop.example", "/web");

        Routes moved = plan(waiting, heir, stopping, app("/web", 3000, "0_ENABLED=false", "READY"));

        assertThat(moved.owners()).containsEntry("shop.example", "/heir");
    }

    @Test
    void aDeploymentGroupSharesItsRouteWithinItsFolder() {
        String labels = "DEPLOYMENT_GROUP=web;APP_ID=/web;0_PORT=9000";
        Routes routes = plan(
                NONE,
                app("/a/blue", 1000, labels, "READY"),
                app("/a/green", 2000, labels, "READY"),
                app("/b/blue", 3000, labels, "READY"));

        assertThat(serving(routes)).containsExactly(1000, 2000);
        assertThat(routes.all()).extracting(Route::port).containsExactly(9000, 0);
    }

    @Test
    void onlyTasksThatHaveBeenReadyServe() {
        Routes routes = plan(NONE, app("/a", 10, "", "READY", "READY", "UNCHECKED", "UNHEALTHY"));
        assertThat(serving(routes)).containsExactly(10, 11);

        routes = plan(routes, app("/a", 10, "", "STOPPING", "UNCHECKED", "UNCHECKED", "STOPPING"));
        assertThat(serving(routes)).as("a new leader has no results yet").containsExactly(11);
        assertThat(serving(plan(routes, app("/a", 10, "", "STOPPING", "UNHEALTHY", "UNCHECKED", "STOPPING"))))
                .containsExactly(10);
    }
}

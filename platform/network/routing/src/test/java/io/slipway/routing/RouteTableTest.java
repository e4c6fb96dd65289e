package io.slipway.routing;

import static io.slipway.routing.TestFeed.app;
import static io.slipway.routing.TestFeed.endpoint;
import static io.slipway.routing.TestFeed.ready;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.AppBuilder;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.marathonapi.VersionInfo;
import io.slipway.routing.ServiceRoute.Backend;
import io.slipway.runtime.testing.SimulatedTime;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteTableTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final TestFeed feed = new TestFeed();
    private final SimulatedTime time = new SimulatedTime();
    private final RouteTable table = new RouteTable(time);

    RouteTableTest() {
        feed.publisher.subscribe(table);
    }

    private ServiceRoute route(String... segments) {
        return table.find(List.of(segments)).orElseThrow().route("client");
    }

    private List<String> hosts(String... segments) {
        return route(segments).backends().stream()
                .map(backend -> backend.address().getHost())
                .toList();
    }

    @Test
    void everyEndpointIsABackendAtTheHostPortOfTheIndex() {
        feed.put(app("/ci/jenkins", "jenkins"), ready("b"), endpoint("::1", Endpoint.State.STOPPING));

        ServiceRoute route = route("jenkins", "job", "x");
        assertThat(route.backends())
                .containsExactly(
                        new Backend(
                                "b", URI.create("http://b:2000"), Endpoint.State.READY, 100, Duration.ofSeconds(10)),
                        new Backend(
                                "::1",
                                URI.create("http://[::1]:2000"),
                                Endpoint.State.STOPPING,
                                100,
                                Duration.ofSeconds(10)));
        assertThat(route.app()).isEqualTo(PathId.absolute("/ci/jenkins"));
        assertThat(route.labels().stripped()).isTrue();
        assertThat(route.segments()).isEqualTo(2);
    }

    @Test
    void namesMayHaveSlashesAndTheShortestThatFitsWins() {
        feed.put(app("/a", "team/web"), ready("one"))
                .put(app("/b", "/team/web/admin/"), ready("two"))
                .put(app("/c", "team/web"), ready("three"));

        assertThat(hosts("team", "web")).containsExactly("one");
        assertThat(hosts("team", "web", "admin", "x")).containsExactly("one");
        assertThat(table.find(List.of("team"))).isEmpty();
        assertThat(table.find(List.of())).isEmpty();
    }

    @Test
    void aNameBelongsToTheAppThatHasHadItLongest() {
        AppDefinition first = app("/prod", "shop", named(NOW));
        AppDefinition second = app("/dev", "shop", named(NOW.plusSeconds(1)));
        feed.put(second, ready("dev"));
        assertThat(hosts("shop")).containsExactly("dev");

        feed.put(first, ready("prod"));
        assertThat(hosts("shop")).containsExactly("prod");
        feed.put(first);
        assertThat(hosts("shop"))
                .as("no copy gets its requests while it is down")
                .isEmpty();

        feed.remove("/prod");
        assertThat(hosts("shop")).containsExactly("dev");
        feed.put(app("/dev", "other"), ready("dev"));
        assertThat(table.find(List.of("shop"))).isEmpty();
        assertThat(hosts("other")).containsExactly("dev");
    }

    private static UnaryOperator<AppBuilder> named(Instant since) {
        return app -> app.versionInfo(VersionInfo.at(NOW).withServiceNameSince(since));
    }

    @CsvSource({
        "a, http, ''",
        "a, '', 0",
        "a, ftp, 0",
        "a, http, x",
        "/, http, 0",
    })
    @ParameterizedTest
    void anAppWithoutAllThreeLabelsIsNoService(String name, String scheme, String index) {
        AppDefinition app = AppDefinition.of(PathId.absolute("/a"))
                .labels(Map.of(ServiceLabels.NAME, name, ServiceLabels.SCHEME, scheme, ServiceLabels.PORT_INDEX, index))
                .build();
        feed.put(app, ready("h"));
        assertThat(table.find(List.of("a"))).isEmpty();
    }

    @Test
    void anEndpointWithoutThePortIsNoBackend() {
        AppDefinition app = AppDefinition.of(PathId.absolute("/a"))
                .labels(TestFeed.labels("a", ServiceLabels.PORT_INDEX, "2"))
                .build();
        feed.put(app, ready("h"));
        assertThat(hosts("a")).isEmpty();
    }

    @Test
    void anEndpointWithoutAHostIsNoBackendAndPortsOfContainersDoNotCount() {
        AppDefinition app = app("/a", "a");
        feed.put(
                app,
                ready(""),
                new Endpoint("t", "h", List.of(0, 1000, -1, 2000, 3000), Endpoint.State.READY),
                new Endpoint("u", "i", List.of(1000), Endpoint.State.READY));

        assertThat(route("a").backends())
                .containsExactly(new Backend(
                        "t", URI.create("http://h:2000"), Endpoint.State.READY, 100, Duration.ofSeconds(10)));
    }

    @Test
    void aSlowRouteIsKeptFourTimesAsLongAsItTook() {
        AppDefinition app = app("/a", "a");
        feed.publisher.publish(feed.publisher.apps().with(app.id(), new AppEndpoints(app, () -> {
            time.advance(Duration.ofMillis(10));
            return List.of(ready("old"));
        })));
        assertThat(hosts("a")).containsExactly("old");
        feed.put(app, ready("new"));

        time.advance(Duration.ofMillis(39));
        assertThat(hosts("a")).containsExactly("old");
        time.advance(Duration.ofMillis(1));
        assertThat(hosts("a")).containsExactly("new");
    }

    @Test
    void routesAreComputedWhenNeededAndOncePerChange() {
        AtomicInteger computed = new AtomicInteger();
        AppDefinition app = app("/a", "a");
        feed.publisher.publish(feed.publisher.apps().with(app.id(), new AppEndpoints(app, () -> {
            computed.incrementAndGet();
            return List.of(ready("h"));
        })));
        assertThat(computed).hasValue(0);
        assertThat(hosts("a")).containsExactly("h");
        assertThat(route("a")).isSameAs(route("a"));
        assertThat(computed).hasValue(1);
    }

    private void run(AppDefinition old, Endpoint ofOld, AppDefinition fresh, Endpoint ofNew) {
        feed.publisher.publish(feed.publisher
                .apps()
                .with(
                        old.id(),
                        new AppEndpoints(
                                fresh,
                                null,
                                List.of(fresh, old),
                                () -> List.of(
                                        new AppEndpoints.Version(old, List.of(ofOld)),
                                        new AppEndpoints.Version(fresh, List.of(ofNew))))));
    }

    @Test
    void eachTaskIsReachedByThePortSchemeAndNameOfItsVersion() {
        AppDefinition moved = app(
                "/a",
                "a",
                app -> app.labels(TestFeed.labels("a", ServiceLabels.PORT_INDEX, "0", ServiceLabels.SCHEME, "https")));
        run(app("/a", "a"), ready("old"), moved, ready("new"));
        assertThat(route("a").backends())
                .extracting(one -> one.address().toString())
                .containsExactly("http://old:2000", "https://new:1000");

        run(app("/a", "a"), ready("old"), app("/a", "b"), ready("new"));
        assertThat(hosts("a")).containsExactly("old");
        assertThat(hosts("b")).containsExactly("new");

        feed.put(app("/a", "b"), ready("new"));
        assertThat(table.find(List.of("a"))).isEmpty();
    }

    @Test
    void aVersionWithItsOwnLoginDoesNotOpenTheOtherOne() {
        AppDefinition open = app("/a", "a", app -> app.labels(TestFeed.labels("a", ServiceLabels.LOGIN, "own")));
        run(
                app("/a", "a"),
                new Endpoint("old", "old", List.of(1, 2), Endpoint.State.READY, 256),
                open,
                new Endpoint("new", "new", List.of(1, 2), Endpoint.State.READY, 64));
        Balancer balancer = table.find(List.of("a")).orElseThrow().balancer();
        int fresh = 0;
        for (int i = 0; i < 100; i++) {
            ServiceRoute route = route("a");
            String host = balancer.choose(route.backends(), null)
                    .next()
                    .orElseThrow()
                    .server()
                    .getHost();
            assertThat(route.labels().ownLogin()).isEqualTo(host.equals("new"));
            fresh += host.equals("new") ? 1 : 0;
        }
        assertThat(fresh).isBetween(19, 21);
    }
}

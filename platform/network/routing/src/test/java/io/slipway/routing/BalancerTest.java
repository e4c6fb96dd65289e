package io.slipway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.http.Servers;
import io.slipway.routing.ServiceRoute.Backend;
import io.slipway.runtime.testing.SimulatedTime;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalancerTest {
    private static final List<Backend> THREE = List.of(ready("a"), ready("b"), ready("c"));

    private final SimulatedTime time = new SimulatedTime();
    private final Balancer balancer = new Balancer(time);

    private static Backend ready(String host) {
        return new Backend(host, URI.create("http://" + host), Endpoint.State.READY, 100, Duration.ofSeconds(10));
    }

    private Servers.Attempt take(List<Backend> instances) {
        return balancer.choose(instances, null).next().orElseThrow();
    }

    private static String host(Servers.Attempt attempt) {
        return attempt.server().getHost();
    }

    /** The hosts of requests that are sent one after the other. */
    private String hosts(int requests) {
        StringBuilder hosts = new StringBuilder();
        for (int i = 0; i < requests; i++) {
            Servers.Attempt attempt = take(THREE);
            attempt.answered(200);
            attempt.ended();
            hosts.append(host(attempt));
        }
        return hosts.toString();
    }

    private void fail(String host) {
        Servers.Attempt attempt = take(List.of(ready(host)));
        attempt.failed();
        attempt.ended();
    }

    @Test
    void requestsAreSpreadOverAllBackends() {
        assertThat(hosts(6)).isEqualTo("abcabc");
    }

    @Test
    void aBackendThatHangsGetsNoMoreRequests() {
        Servers.Attempt hangs = take(THREE);
        assertThat(host(hangs)).isEqualTo("a");
        assertThat(hosts(4)).isEqualTo("bcbc");
        hangs.ended();
        hangs.ended();
        StringBuilder open = new StringBuilder();
        for (int i = 0; i < 6; i++) {
            open.append(host(take(THREE)));
        }
        assertThat(open).as("the end counts once").hasToString("abcabc");
    }

    @Test
    void aFailedBackendIsAvoidedForAGrowingTime() {
        fail("a");
        assertThat(hosts(4)).isEqualTo("bcbc");
        time.advance(Balancer.OUT);
        fail("a");
        time.advance(Balancer.OUT);
        assertThat(hosts(2)).as("twice as long").isEqualTo("bc");
        time.advance(Balancer.OUT);
        assertThat(hosts(3)).contains("a");
        for (int i = 0; i < 20; i++) {
            fail("a");
        }
        time.advance(Balancer.OUT_MAX);
        assertThat(hosts(3)).contains("a");
        fail("a");
        time.advance(Balancer.OUT);
        assertThat(hosts(3)).as("it has answered since").contains("a");
    }

    /** A backend is avoided if another one with an open request is preferred to it. */
    private boolean isAvoided(String host) {
        Servers.Attempt busy = take(List.of(ready("busy")));
        Servers.Attempt chosen = take(List.of(ready(host), ready("busy")));
        busy.ended();
        chosen.ended();
        return host(chosen).equals("busy");
    }

    @ParameterizedTest
    @CsvSource({"1, 250", "2, 500", "3, 1000", "6, 8000", "7, 10000", "99, 10000"})
    void eachFailureDoublesTheTimeUpToTheLimit(int failures, int milliseconds) {
        for (int i = 0; i < failures; i++) {
            fail("a");
        }
        time.advance(Duration.ofMillis(milliseconds - 1));
        assertThat(isAvoided("a")).isTrue();
        time.advance(Duration.ofMillis(1));
        assertThat(isAvoided("a")).isFalse();
    }

    @Test
    void aRemovedBackendIsForgottenWhenItsRequestsHaveEnded() {
        fail("a");
        balancer.keep(List.of(ready("a")));
        assertThat(isAvoided("a")).isTrue();

        Servers.Attempt open = take(List.of(ready("a")));
        balancer.keep(List.of());
        assertThat(isAvoided("a")).as("with an open request").isTrue();

        open.ended();
        balancer.keep(List.of());
        assertThat(isAvoided("a")).isFalse();
    }

    @Test
    void allBackendsAreTriedIfAllHaveFailed() {
        List.of("a", "b", "c").forEach(this::fail);
        assertThat(hosts(1)).isEqualTo("a");
    }

    @Test
    void aBackendWithOnlyErrorsIsAvoided() {
        for (int i = 0; i < Balancer.ERRORS_MAX; i++) {
            Servers.Attempt attempt = take(List.of(ready("a")));
            attempt.answered(500);
            attempt.ended();
        }
        assertThat(hosts(4)).isEqualTo("bcbc");
    }

    @Test
    void eachBackendIsTriedOnceAndTheBestOneTwice() {
        Servers servers = balancer.choose(
                List.of(
                        new Backend(
                                "leaves",
                                URI.create("http://leaves"),
                                Endpoint.State.STOPPING,
                                100,
                                Duration.ofSeconds(10)),
                        new Backend(
                                "sick",
                                URI.create("http://sick"),
                                Endpoint.State.UNHEALTHY,
                                100,
                                Duration.ofSeconds(10)),
                        ready("well")),
                null);
        List<String> tried = new ArrayList<>();
        for (Optional<Servers.Attempt> next = servers.next(); next.isPresent(); next = servers.next()) {
            tried.add(host(next.get()));
            next.get().failed();
            next.get().ended();
        }
        assertThat(tried).containsExactly("well", "sick", "leaves", "well");
        assertThat(balancer.choose(List.of(), null).next()).isEmpty();
    }

    @Test
    void aClientAlwaysGetsTheSameBackend() {
        Map<String, String> chosen = new HashMap<>();
        Set<String> used = new HashSet<>();
        for (int i = 0; i < 60; i++) {
            String client = "10.0.0." + i;
            chosen.put(client, host(balancer.choose(THREE, client).next().orElseThrow()));
            used.add(chosen.get(client));
        }
        assertThat(used).hasSize(3);
        chosen.forEach((client, host) -> {
            assertThat(host(balancer.choose(THREE, client).next().orElseThrow()))
                    .isEqualTo(host);
            if (!host.equals("c")) {
                assertThat(host(balancer.choose(THREE.subList(0, 2), client)
                                .next()
                                .orElseThrow()))
                        .as("only clients of the removed backend get another one")
                        .isEqualTo(host);
            }
        });
    }

    private static Backend weighing(String host, int weight) {
        return new Backend(host, URI.create("http://" + host), Endpoint.State.READY, weight, Duration.ofSeconds(10));
    }

    @Test
    void dividesRequestsAndClientsByWeights() {
        List<Backend> divided = List.of(weighing("a", 256), weighing("b", 256), weighing("c", 57));
        hosts(1000);
        int requests = 0;
        int clients = 0;
        for (int i = 0; i < 2000; i++) {
            Servers.Attempt attempt = take(divided);
            attempt.ended();
            requests += host(attempt).equals("c") ? 1 : 0;
            clients += host(balancer.choose(divided, "10.0." + i / 250 + "." + i % 250)
                                    .next()
                                    .orElseThrow())
                            .equals("c")
                    ? 1
                    : 0;
        }
        assertThat(requests).isBetween(197, 204);
        assertThat(clients).isBetween(150, 250);
    }

    @Test
    void reportsWeightsOpenRequestsAndCounts() {
        Servers.Attempt slow = take(THREE);
        time.advance(Duration.ofMillis(40));
        slow.answered(503);
        fail("b");
        List<Backend> draining = List.of(
                new Backend("a", slow.server(), Endpoint.State.STOPPING, 100, Duration.ofSeconds(10)),
                weighing("b", 7));

        assertThat(balancer.traffic(draining, Set.of("a", "b", "x")))
                .containsOnly(
                        Map.entry("a", new TaskTraffic(0, 1, new Counts(1, 1, 40))),
                        Map.entry("b", new TaskTraffic(7, 0, new Counts(1, 1, 0))));
        assertThat(balancer.traffic(draining.subList(0, 1), Set.of("a"))
                        .get("a")
                        .weight())
                .as("the last one still serves")
                .isEqualTo(100);
    }

    private Counts counts(String task) {
        return balancer.traffic(THREE, Set.of(task)).get(task).counts();
    }

    @Test
    void abandonedAndOverdueRequestsCountAsFailedOnce() {
        Servers.Attempt abandoned = take(THREE);
        Servers.Attempt hanging = take(THREE);
        Servers.Attempt uploading = take(THREE);
        abandoned.sent();
        hanging.sent();
        time.advance(Duration.ofSeconds(3));
        abandoned.ended();
        assertThat(counts("a")).isEqualTo(new Counts(1, 1, 3_000));
        assertThat(counts("b")).isEqualTo(Counts.NONE);

        time.advance(Duration.ofSeconds(7));
        assertThat(counts("b")).isEqualTo(new Counts(1, 1, 10_000));
        hanging.answered(200);
        hanging.ended();
        uploading.ended();
        assertThat(counts("b")).isEqualTo(new Counts(1, 1, 10_000));
        assertThat(counts("c")).as("it never had the whole request").isEqualTo(Counts.NONE);
    }

    @Test
    void aHangingCanaryWithHalfOfTheWeightGetsHalfOfTheRequests() {
        int hanging = 0;
        for (int i = 0; i < 40; i++) {
            Servers.Attempt attempt = take(List.of(weighing("old", 256), weighing("new", 256)));
            time.advance(Duration.ofSeconds(1));
            if (host(attempt).equals("old")) {
                attempt.answered(200);
                attempt.ended();
            } else {
                hanging++;
            }
        }
        assertThat(hanging).isEqualTo(20);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aSilentBackendIsTakenOutAndThenTriedWithOneRequest(boolean accepts) {
        Servers.Attempt silent = take(THREE);
        time.advance(Balancer.SILENCE);
        if (accepts) {
            silent.sent();
        } else {
            silent.failed();
        }
        silent.ended();
        time.advance(Duration.ofSeconds(5));
        assertThat(hosts(4)).isEqualTo("bcbc");

        time.advance(Balancer.OUT_MAX);
        Servers.Attempt probe = take(THREE);
        assertThat(host(probe)).isEqualTo("a");
        for (int i = 0; i < 6; i++) {
            assertThat(host(take(THREE))).isNotEqualTo("a");
        }
        probe.answered(200);
        assertThat(hosts(1)).isEqualTo("a");
    }
}

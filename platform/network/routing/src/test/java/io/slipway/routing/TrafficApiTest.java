package io.slipway.routing;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.endpoints.Watch;
import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficApiTest {
    private final Proxies proxies = new Proxies(System::nanoTime);
    private final TrafficApi api = new TrafficApi(proxies, Clock.system());

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void aProxyIsAskedAboutATaskUntilItHasDrained() {
        AtomicReference<TaskTraffic> traffic = new AtomicReference<>(new TaskTraffic(100, 2, Counts.NONE));
        TrafficReporter.Source source = new TrafficReporter.Source(
                "p", "node-1", ProxyKind.VIP, () -> true, tasks -> completedFuture(Map.of("t", traffic.get())));
        FeedFollower reporter = TrafficReporter.start(source, () -> List.of(() -> new LoopbackTransport(api)));
        try (reporter) {
            await(() -> proxies.size() == 1);
            Watch drain = new Watch("t", Set.of(ProxyKind.VIP), 0, Watch.Purpose.DRAIN);
            proxies.watch("stops", List.of(drain));
            await(() -> proxies.open(drain) == 2);
            assertThat(proxies.sending(drain)).containsExactly("virtual IPs on node-1");

            traffic.set(TaskTraffic.NONE);
            await(() -> proxies.sending(drain).isEmpty());
            assertThat(proxies.open(drain)).isZero();
        }
    }

    @Test
    void aBusyProxyKeepsReportingWithoutAcknowledgingAStop() {
        AtomicLong nanos = new AtomicLong();
        Proxies known = new Proxies(nanos::get);
        Watch drain = new Watch("t", Set.of(ProxyKind.VIP), 0, Watch.Purpose.DRAIN);
        known.watch("stops", List.of(drain));
        CompletableFuture<Map<String, TaskTraffic>> answer = new CompletableFuture<>();
        AtomicInteger asked = new AtomicInteger();
        TrafficReporter.Source source = new TrafficReporter.Source("p", "node-1", ProxyKind.VIP, () -> true, tasks -> {
            asked.incrementAndGet();
            return answer;
        });
        TrafficApi leader = new TrafficApi(known, Clock.system());
        FeedFollower reporter = TrafficReporter.start(source, () -> List.of(() -> new LoopbackTransport(leader)));
        try (reporter) {
            await(() -> asked.get() == 1);
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());

            Await.until("a report of the busy proxy", () -> known.sending(drain).contains("virtual IPs on node-1"));

            assertThat(asked).as("questions to the busy proxy").hasValue(1);
            answer.complete(Map.of());
            await(() -> known.sending(drain).isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{'id':'a'}",
                "{'id':'','host':'h'}",
                "{'id':'a','host':'h','tasks':[{'task':'t','weight':1,'open':-1,'requests':0,'errors':0,'millis':0}]}"
            })
    void refusesWhatIsNoReport(String body) {
        HttpResponse response = api.handle(
                        HttpRequest.json("POST", "/net/v1/traffic/balancer", body.replace('\'', '"')))
                .toCompletableFuture()
                .join();

        assertThat(response.status()).isEqualTo(400);
        assertThat(proxies.size()).isZero();
    }

    @Test
    void tellsLoadBalancersThatTwoHaveTheirFloatingAddress() {
        SimulatedTime time = new SimulatedTime();
        TrafficApi leader = new TrafficApi(proxies, time.newLoop("leader").clock());
        BiFunction<String, Boolean, String> report = (host, holds) -> new LoopbackTransport(leader)
                .send(HttpRequest.json("POST", "/net/v1/traffic/balancer", """
                        {"id":"%s","host":"%s","floating":"192.0.2.9","holds":%s}""".formatted(host, host, holds)))
                .join()
                .text();
        proxies.watch("stops", List.of(new Watch("t", Set.of(ProxyKind.EDGE), 0, Watch.Purpose.DRAIN)));

        assertThat(report.apply("a", true) + report.apply("b", true)).doesNotContain("rivals");
        time.advance(Duration.ofSeconds(5));
        assertThat(report.apply("a", true)).doesNotContain("rivals");
        assertThat(List.of(report.apply("b", true), report.apply("c", false)))
                .allMatch(answer -> answer.contains("\"rivals\":[\"a\",\"b\"]"));
        assertThat(report.apply("b", false)).doesNotContain("rivals");
    }
}

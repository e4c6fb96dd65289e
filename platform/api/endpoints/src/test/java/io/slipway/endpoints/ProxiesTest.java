package io.slipway.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProxiesTest {
    private static final Set<ProxyKind> ALL = Set.of(ProxyKind.values());
    private static final List<Watch> APP = List.of(
            new Watch("old", ALL, 256, Watch.Purpose.RELEASE), new Watch("new", ALL, 28, Watch.Purpose.RELEASE));

    private long nanos;
    private final Proxies proxies = new Proxies(() -> nanos);

    private Proxies.Pace report(String edge, int old, int fresh, long requests) {
        return proxies.report(
                edge,
                edge,
                ProxyKind.EDGE,
                Map.of(
                        "old",
                        new TaskTraffic(old, 0, Counts.NONE),
                        "new",
                        new TaskTraffic(fresh, 0, new Counts(requests, 0, 0))));
    }

    @Test
    void waitsForEachProxyThatLeadsToTheApp() {
        proxies.report("unasked", "unasked", ProxyKind.EDGE, Map.of());
        proxies.watch("releases", APP);
        assertThat(report("slow", 100, 0, 0)).isEqualTo(Proxies.Pace.AWAITED);
        assertThat(report("done", 256, 28, 0)).isEqualTo(Proxies.Pace.COUNTING);
        report("of-another-group", 0, 0, 0);

        assertThat(proxies.behind(APP)).containsExactly("edge on slow", "edge on unasked");
    }

    @Test
    void forgetsAProxyThatIsSilentAfterItsAnswer() {
        proxies.watch("releases", APP);
        report("dead", 100, 0, 0);
        proxies.answers("dead", Duration.ofSeconds(5));

        nanos += Duration.ofSeconds(9).toNanos();
        assertThat(proxies.behind(APP)).hasSize(1);
        nanos += Duration.ofSeconds(1).toNanos();
        assertThat(proxies.behind(APP)).isEmpty();
    }

    @Test
    void addsTheRequestsOfAllProxiesSinceTheTaskIsWatchedAcrossReloads() {
        proxies.watch("releases", APP);
        report("a", 256, 28, 1000);
        report("b", 256, 28, 50);
        report("a", 256, 28, 1010);
        report("b", 256, 28, 3);

        assertThat(proxies.counts("new").requests()).isEqualTo(13);
        proxies.watch("releases", List.of());
        assertThat(proxies.counts("new")).isEqualTo(Counts.NONE);
    }

    @Test
    void theChecksOfASilentLoadBalancerNoLongerCount() {
        AtomicLong time = new AtomicLong();
        Proxies all = new Proxies(time::get, task -> true);
        all.report(
                "e",
                "host",
                ProxyKind.EDGE,
                Map.of(),
                new Proxies.About("task", List.of(), List.of(), List.of(new Proxies.Backends("/web", ""))));
        assertThat(all.balancers().get(0).backends()).hasSize(1);
        time.addAndGet(Proxies.SILENCE.toNanos());
        assertThat(all.balancers().get(0).backends()).isEmpty();
    }
}

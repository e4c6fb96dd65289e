package io.slipway.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TrafficLedgerTest {
    private static final AppDefinition APP = AppDefinition.of(PathId.absolute("/web"))
            .cmd("true")
            .labels(Map.of("DCOS_SERVICE_NAME", "web", "HAPROXY_GROUP", "external"))
            .build();

    private long seconds;
    private final TrafficLedger ledger = new TrafficLedger(() -> seconds * 1_000_000_000);
    private final EndpointPublisher feed = new EndpointPublisher();

    @BeforeEach
    void follow() {
        ledger.follow(feed);
        run("a");
    }

    private void run(String... tasks) {
        feed.publish(feed.apps()
                .with(
                        APP.id(),
                        new AppEndpoints(
                                APP,
                                () -> Stream.of(tasks)
                                        .map(task -> new Endpoint(task, "host", List.of(80), Endpoint.State.READY))
                                        .toList())));
    }

    private Map<String, TaskTraffic> report(ProxyKind kind, String task, long requests, String... watched) {
        return ledger.report(
                kind.name(), kind, Map.of(task, new TaskTraffic(100, 0, new Counts(requests, 0, 0))), Set.of(watched));
    }

    private long take(String task) {
        return ledger.take().byTask().getOrDefault(task, Counts.NONE).requests();
    }

    @Test
    void aConstantLoadIsConstantHoweverReportsFallIntoPeriods() {
        List<Long> periods = new ArrayList<>();
        for (; seconds <= 50; seconds++) {
            if (seconds % 6 == 0) {
                report(ProxyKind.EDGE, "a", 1_000_000 + 10 * seconds);
            }
            if (seconds % 10 == 0) {
                periods.add(take("a"));
            }
        }
        assertThat(periods).containsExactly(0L, 40L, 100L, 100L, 100L, 100L);
    }

    @Test
    void aNewTaskCountsFromZeroUnlessItInheritsASlot() {
        report(ProxyKind.FRONT_DOOR, "a", 500);
        report(ProxyKind.EDGE, "a", 500);
        run("b");
        report(ProxyKind.FRONT_DOOR, "b", 7);
        report(ProxyKind.EDGE, "b", 510);
        report(ProxyKind.EDGE, "b", 2); // after a reload
        seconds += 10;
        assertThat(ledger.take().byTask()).isEqualTo(Map.of("b", new Counts(9, 0, 0)));
    }

    @Test
    void quickReportsStaySmallAndStopsSeeOnlyWhatTheyWatch() {
        assertThat(report(ProxyKind.EDGE, "a", 1)).isEmpty();
        assertThat(report(ProxyKind.EDGE, "a", 1, "a")).containsKey("a");
        assertThat(ledger.ask("EDGE")).containsExactlyInAnyOrder("a", "/web");
        report(ProxyKind.EDGE, "/web", 0);
        run("a", "b");
        assertThat(ledger.ask("EDGE")).containsExactly("b");
        seconds += 5;
        assertThat(ledger.ask("EDGE")).containsExactlyInAnyOrder("a", "b", "/web");
    }

    @Test
    void requestsAreUnknownBeforeAProxyCountsAndAfterItHasGone() {
        seconds += 100;
        report(ProxyKind.EDGE, "a", 1);
        assertThat(ledger.take().reporting()).isEmpty();
        seconds += 10;
        assertThat(ledger.take()).isEqualTo(new TrafficLedger.Period(Map.of(), Set.of(ProxyKind.EDGE), 4));
        seconds += 30;
        assertThat(ledger.take().reporting()).isEmpty();
    }
}

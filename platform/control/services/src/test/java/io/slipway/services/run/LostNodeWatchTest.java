package io.slipway.services.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Nodes whose agents do not return are replaced one after the other, if their service wants that. */
class LostNodeWatchTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<String> events = new ArrayList<>();
    private final SimulatedTime time = new SimulatedTime();
    private final MemoryDisk disk = new MemoryDisk();
    private final FakeService service = new FakeService(time, new Random(1), 5);
    private SimulatedLoop loop;
    private MemoryLog log;
    private PlanEngine engine = start("{\"replace-lost\":{\"after-seconds\":1200,\"delay-seconds\":600}}");

    private PlanEngine start(String label) {
        service.label = label;
        loop = time.newLoop("services");
        log = MemoryLog.single(disk);
        PlanEngine started = new PlanEngine(
                new ComponentContext(
                        loop,
                        new Ids(new Random(7)),
                        new Metrics(),
                        (kind, fields) -> events.add(kind + " " + String.join(" ", fields))),
                log,
                service,
                new NodeCalls(service::node),
                service.apps);
        log.start();
        service.deploy("d", 0);
        time.advance(Duration.ofMinutes(1));
        assertThat(service.deployment).isEmpty();
        events.clear();
        return started;
    }

    private void lose(int... nodes) {
        for (int node : nodes) {
            service.lost.put(node, time.now());
        }
    }

    private Map<Integer, String> reasons() {
        CompletableFuture<Map<Integer, String>> reasons =
                engine.state("/db").thenCompose(state -> engine.lostNodes(state.orElseThrow()));
        time.until(reasons::isDone, LIMIT);
        return reasons.join();
    }

    @Test
    void replacesOneAfterTheOtherWithADelay() {
        lose(1, 3);
        time.advance(Duration.ofMinutes(19));
        assertThat(service.killed).isEmpty();
        assertThat(reasons().get(3)).contains("it is replaced at").contains("unless the agent returns");
        time.advance(Duration.ofMinutes(2));
        assertThat(service.wiped).containsExactly("db.instance-1._app.0");
        assertThat(reasons()).containsOnlyKeys(3);
        assertThat(reasons().get(3)).contains("because another node was replaced");
        time.advance(Duration.ofMinutes(8));
        assertThat(service.wiped).hasSize(1);
        time.advance(Duration.ofMinutes(2));
        assertThat(service.wiped).containsExactly("db.instance-1._app.0", "db.instance-3._app.0");
        assertThat(events.toString())
                .contains("service-node-lost app /db node db-1 reason its agent is unreachable since")
                .contains("the plan 'replace' gives up its data there");
        time.advance(Duration.ofHours(1));
        assertThat(service.killed).hasSize(2);
    }

    @Test
    void keepsTheOnlyCopyOfData() {
        service.onlyCopies.put(1, "orders-3 has no other replica");
        lose(1);
        time.advance(Duration.ofHours(3));
        assertThat(service.killed).isEmpty();
        assertThat(reasons().get(1))
                .startsWith("it is not replaced: db-1 may have the only copy of data: orders-3 has no other replica");
        assertThat(events.stream().filter(event -> event.contains("orders-3")))
                .as("logged once")
                .hasSize(1);
        service.onlyCopies.clear();
        time.advance(Duration.ofMinutes(1));
        assertThat(service.wiped).hasSize(1);
    }

    @Test
    void leavesAServiceAloneThatHasLostMostOfItsNodes() {
        lose(0, 1, 2);
        time.advance(Duration.ofHours(3));
        assertThat(service.killed).isEmpty();
        assertThat(reasons().get(0)).endsWith("it is not replaced while only 2 of 5 nodes are healthy");
    }

    @Test
    void anAgentThatReturnsEndsTheWait() {
        lose(2);
        time.advance(Duration.ofMinutes(15));
        service.lost.clear();
        time.advance(Duration.ofMinutes(15));
        lose(2);
        time.advance(Duration.ofMinutes(15));
        assertThat(service.killed).isEmpty();
        assertThat(reasons()).containsOnlyKeys(2);
    }

    @Test
    void aNewLeaderWaitsAnew() {
        lose(2);
        time.advance(Duration.ofMinutes(15));
        loop.crash();
        log.crash();
        engine = start(service.label);
        time.advance(Duration.ofMinutes(15));
        assertThat(service.killed).isEmpty();
        time.advance(Duration.ofMinutes(6));
        assertThat(service.wiped).hasSize(1);
    }

    @Test
    void aPlanThatWaitsForTheNodeDoesNotKeepItFromBeingReplaced() {
        lose(2);
        CompletableFuture<PlanView> restart =
                engine.state("/db").thenCompose(state -> engine.start(state.orElseThrow(), "restart", Map.of()));
        time.until(restart::isDone, LIMIT);
        time.advance(Duration.ofMinutes(10));
        assertThat(service.killed)
                .as("nothing is restarted while a node is missing")
                .isEmpty();
        time.advance(Duration.ofMinutes(30));
        assertThat(service.wiped).containsExactly("db.instance-2._app.0");
        assertThat(service.generations).containsEntry(0, 1).containsEntry(4, 1);
    }

    @Test
    void waitsForEverUnlessTheServiceWantsOtherwise() {
        loop.crash();
        log.crash();
        engine = start("{\"plans\":{}}");
        lose(2);
        time.advance(Duration.ofDays(3));
        assertThat(service.killed).isEmpty();
        assertThat(reasons().get(2)).startsWith("its agent is unreachable since");
    }
}

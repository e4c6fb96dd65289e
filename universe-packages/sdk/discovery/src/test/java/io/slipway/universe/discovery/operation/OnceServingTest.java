package io.slipway.universe.discovery.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OnceServingTest {
    @Test
    void waitsUntilTheNodeServes() throws InterruptedException {
        AtomicInteger checks = new AtomicInteger();
        OnceServing operation = new OnceServing(
                () -> checks.incrementAndGet() == 3, (parameters, progress) -> parameters + " after check " + checks);
        assertThat(operation.run(Map.of("keyspace", "shop"), (done, total, unit) -> {}))
                .isEqualTo("{keyspace=shop} after check 3");
    }

    @Test
    void questionsAndReportsDoNotWait() throws InterruptedException {
        AtomicInteger checks = new AtomicInteger();
        NodeOperation counting = (parameters, progress) -> checks + " checks";
        Map<String, NodeOperation> all = OnceServing.all(
                () -> checks.incrementAndGet() == 2,
                Map.of("may-stop", counting, "show-topics", counting, "elect-leaders", counting));
        NodeOperation.Progress ignored = (done, total, unit) -> {};
        assertThat(all.get("may-stop").run(Map.of(), ignored)).isEqualTo("0 checks");
        assertThat(all.get("show-topics").run(Map.of(), ignored)).isEqualTo("0 checks");
        assertThat(all.get("elect-leaders").run(Map.of(), ignored)).isEqualTo("2 checks");
    }
}

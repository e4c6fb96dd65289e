package io.slipway.services.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WarningWatchTest {
    private static final String FAILED = "{\"warnings\":[\"a has failed\",\"b too\"]}";

    private final SimulatedTime time = new SimulatedTime();
    private final FakeService service = new FakeService(time, new Random(1), 1);
    private final MemoryLog log = MemoryLog.single(new MemoryDisk());
    private final PlanEngine engine = new PlanEngine(
            new ComponentContext(time.newLoop("services"), new Ids(new Random(7)), new Metrics(), (kind, fields) -> {}),
            log,
            service,
            new NodeCalls(service::node),
            service.apps);

    private List<String> after(boolean watched, String report) {
        service.watched = watched;
        service.warnings = report;
        service.deploy("", 0);
        time.advance(Duration.ofSeconds(10));
        return engine.health().problems().stream()
                .map(one -> one.path() + ": " + one.cause())
                .toList();
    }

    @Test
    void aWarningIsAProblemUntilTheServiceTakesItBack() {
        log.start();
        assertThat(after(false, FAILED)).isEmpty();
        assertThat(after(true, FAILED)).containsExactly("/db: a has failed; b too");
        assertThat(after(true, "not JSON")).hasSize(1);
        assertThat(after(true, "{\"warnings\":[]}")).isEmpty();
        assertThat(after(true, FAILED)).hasSize(1);
        assertThat(after(false, FAILED)).isEmpty();
    }

    @Test
    void cassandraIsAskedWithoutTheLabel() {
        assertThat(WarningWatch.isWatched(Map.of("DCOS_PACKAGE_NAME", "cassandra")))
                .isTrue();
        assertThat(WarningWatch.isWatched(
                        Map.of("DCOS_PACKAGE_NAME", "cassandra", "SLIPWAY_SERVICE_WARNINGS", "false")))
                .isFalse();
        assertThat(WarningWatch.isWatched(Map.of("DCOS_PACKAGE_NAME", "edge"))).isFalse();
    }
}

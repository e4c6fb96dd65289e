package io.slipway.services.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.services.plan.PlanRun;
import io.slipway.services.plan.ServiceState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WarningWatchTest {
    private static final String FAILED = "{\"warnings\":[\"a has failed\",\"b too\"]}";

    private static final String ASKS =
            "{\"warnings\":[],\"plan\":{\"name\":\"%s\",\"parameters\":{\"keyspace\":\"a\"}}}";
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
    void onlyTheProblemOfAStatefulServiceLeadsToItsNodes() {
        log.start();
        after(true, FAILED);
        assertThat(engine.health().problems())
                .allMatch(one -> one.next().equals("slipway service db nodes"))
                .hasSize(1);

        var plain = new ServiceState("/timeseries/query", 1, "", List.of(), List.of(), Map.of(), List.of(), false);
        assertThat(WarningWatch.nextCommand(plain)).isEqualTo("slipway app log /timeseries/query");
    }

    @Test
    void startsTheRepairThatAServiceAsksForButNotAgainAtOnce() {
        service.label =
                "{\"plans\":{\"repair\":{\"phases\":[{\"name\":\"a\",\"steps\":[{\"run\":\"repair\",\"on\":\"each\"}]}]}}}";
        log.start();
        after(true, ASKS.formatted("repair"));
        PlanRun first = runs().getFirst();
        assertThat(first.parameters()).containsEntry("keyspace", "a");

        time.advance(Duration.ofMinutes(4));
        assertThat(runs()).singleElement().matches(run -> run.id().equals(first.id()) && run.isComplete());
        time.advance(Duration.ofMinutes(2));
        assertThat(runs()).noneMatch(run -> run.id().equals(first.id()));
    }

    @Test
    void aServiceCannotAskForAPlanThatStopsOrDeletes() {
        log.start();
        after(true, ASKS.formatted("restart"));
        assertThat(runs()).isEmpty();
    }

    private List<PlanRun> runs() {
        var views = engine.runs("/db");
        time.settle();
        return views.join().stream().map(PlanView::run).toList();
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

    @Test
    void aServiceCanSayThatItsProblemIsCritical() {
        log.start();
        after(true, FAILED);
        assertThat(engine.health().problems()).singleElement().matches(one -> !one.isCritical());
        after(true, "{\"critical\":true,\"warnings\":[\"rows are lost\"]}");
        assertThat(engine.health().problems()).singleElement().matches(one -> one.isCritical());
    }
}

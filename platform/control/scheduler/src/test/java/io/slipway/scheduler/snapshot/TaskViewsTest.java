package io.slipway.scheduler.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppHealthCheck;
import io.slipway.marathonapi.AppHealthCheck.Protocol;
import io.slipway.marathonapi.Health;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.VersionInfo;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.HealthReport;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.InstanceMachine;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.instance.StatusChange;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TaskViewsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final PathId WEB = PathId.absolute("/web");
    private static final AppDefinition APP = AppDefinition.of(WEB)
            .healthChecks(List.of(check(0, 10), check(1, 60)))
            .versionInfo(new VersionInfo(NOW, NOW))
            .build();

    /** The agent reports the first success, and nothing afterwards. */
    @Test
    void showsTheLastSuccessOfEachHealthCheck() {
        HealthReport first = new HealthReport(true, 0, NOW, NOW, null, null);
        HealthReport failing = new HealthReport(false, 2, NOW, NOW, NOW.plusSeconds(60), "refused").of(1);
        List<Health> results = results(failing.with(List.of(first)), Condition.RUNNING, 95);
        assertThat(results).extracting(Health::alive).containsExactly(true, false);
        assertThat(results).extracting(Health::lastSuccess).containsExactly(NOW.plusSeconds(90), NOW);
        assertThat(results).extracting(Health::lastFailureCause).containsExactly(null, "refused");
    }

    @Test
    void showsNoHealthOfUnreachableTasks() {
        HealthReport report = new HealthReport(true, 0, NOW, NOW, null, null);
        assertThat(results(report, Condition.UNREACHABLE, 95))
                .extracting(Health::lastSuccess)
                .containsExactly(NOW);
    }

    private static List<Health> results(HealthReport report, Condition condition, int seconds) {
        InstanceId id = InstanceId.generate(WEB, NOW, new Random(1));
        Run run = new Run(
                new AgentId("a1"),
                "a1.local",
                "*",
                Resources.EMPTY,
                List.of(),
                List.of(),
                Attributes.NONE,
                NOW,
                null,
                null,
                null,
                "",
                null);
        Instance launched = InstanceMachine.launched(Instance.scheduled(id, WEB, NOW, NOW, 0, NOW), run, NOW, NOW, NOW);
        Instance instance = launched.with(new StatusChange(
                id, WEB, condition, NOW, NOW, report.alive(), report, "", null, CheckResults.NONE, ""));
        return TaskViews.task(instance, APP, List.of(), NOW.plusSeconds(seconds))
                .healthCheckResults();
    }

    private static AppHealthCheck check(int port, int interval) {
        return new AppHealthCheck(Protocol.TCP, null, port, null, null, 300, interval, 20, 3, 15, false, "IPv4");
    }
}

package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The events of deployments in the event log, and those of health checks in the API. */
class EventLogEntriesTest {
    private static final String CHECKED =
            "{'cmd':'sleep 100','cpus':0.1,'mem':32,'healthChecks':[{'protocol':'COMMAND','command':{'value':'true'}},"
                    + "{'protocol':'COMMAND','command':{'value':'test -e ready'}}]}";

    private final TestCluster cluster = TestCluster.with("cpus:16;mem:16384;disk:10000;ports:[31000-31999]");

    /** A new app takes two steps: it is started, and then scaled. */
    @Test
    void logsTheStartOfADeploymentWithSeveralStepsOnce() {
        cluster.put("/web", CHECKED);
        cluster.untilDone();
        assertThat(cluster.count("deployment_info"))
                .as("the API has an event for each step")
                .isEqualTo(2);
        assertThat(noted()).containsExactly("deployment-started", "deployment-finished");
    }

    @Test
    void publishesHealthChecksThatAreAddedAndRemovedWithVersions() {
        cluster.put("/web", CHECKED);
        cluster.untilDone();
        assertThat(checks()).containsExactly("add_health_check_event", "add_health_check_event");

        cluster.put("/web", "{'instances':2}");
        cluster.untilDone();
        assertThat(checks()).as("scaling changes no health check").isEmpty();

        cluster.put("/web", "{'healthChecks':[{'protocol':'COMMAND','command':{'value':'true'}}]}");
        cluster.untilDone();
        assertThat(checks())
                .containsExactly("remove_health_check_event", "remove_health_check_event", "add_health_check_event");

        cluster.await(cluster.api().deleteApp(id("/web"), false, PLAIN));
        cluster.untilDone();
        assertThat(checks()).containsExactly("remove_health_check_event");
    }

    private List<String> noted() {
        return cluster.events.stream()
                .flatMap(event -> EventLogEntries.of(event).stream())
                .map(EventLogEntries.LogEntry::kind)
                .filter(kind -> kind.startsWith("deployment"))
                .toList();
    }

    /** The entries since the last call. */
    private List<String> checks() {
        List<String> checks = cluster.eventTypes().stream()
                .filter(type -> type.equals("add_health_check_event") || type.equals("remove_health_check_event"))
                .toList();
        cluster.events.clear();
        return checks;
    }
}

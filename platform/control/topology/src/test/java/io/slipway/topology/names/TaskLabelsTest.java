package io.slipway.topology.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.names.Entry;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.VipLabel;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TaskLabelsTest {
    private static final String ID = "shop_cart.instance-b1f0e8ab-011f-11f2-8cf0-9d16ff76fcde._app.1";

    private static Optional<Entry.Backend> read(
            String framework, TaskState state, Map<String, String> labels, DiscoveryInfo.Port... ports) {
        TaskInfo task = new TaskInfo(
                "cart",
                new TaskId(ID),
                new AgentId("S1"),
                Resources.EMPTY,
                CommandInfo.NONE,
                List.of(),
                null,
                null,
                new DiscoveryInfo("FRAMEWORK", "cart", List.of(ports)),
                labels,
                "*");
        return TaskLabels.backend(task, state, "f", framework, List.of(31_000, 31_001), null, "");
    }

    @Test
    void readsTheLabelsOfPortsAndTheOldForm() {
        Entry.Backend backend = read(
                        "kafka",
                        TaskState.TASK_RUNNING,
                        Map.of("vip_PORT1", "udp://1.2.3.4:53"),
                        new DiscoveryInfo.Port(31_000, "", "tcp", Map.of("VIP_0", "a:1", "vip", "b:2", "other", "c:3")),
                        new DiscoveryInfo.Port(80, "", "tcp", Map.of("VIP_0", "d:4", "network-scope", "container")))
                .orElseThrow();

        assertThat(backend.labels())
                .containsExactly(
                        new Entry.Port(31_000, "a:1", "tcp"),
                        new Entry.Port(31_000, "b:2", "tcp"),
                        new Entry.Port(0, "d:4", "tcp"),
                        new Entry.Port(31_001, "1.2.3.4:53", "udp"));
        assertThat(backend.owner()).isEqualTo("the framework kafka");
    }

    @Test
    void aTaskOfMarathonBelongsToItsAppOrItsDeploymentGroup() {
        DiscoveryInfo.Port port = new DiscoveryInfo.Port(31_000, "", "tcp", Map.of("VIP_0", "/cart:80"));

        assertThat(read("marathon", TaskState.TASK_RUNNING, Map.of(), port).map(Entry.Backend::owner))
                .contains("/shop/cart");
        assertThat(read("marathon", TaskState.TASK_RUNNING, Map.of("HAPROXY_DEPLOYMENT_GROUP", "g"), port)
                        .map(Entry.Backend::owner))
                .contains("the deployment group g in /shop");
        assertThat(read("marathon", TaskState.TASK_KILLING, Map.of(), port).map(Entry.Backend::state))
                .contains("STOPPING");
        assertThat(read("marathon", TaskState.TASK_UNREACHABLE, Map.of(), port)).isEmpty();
    }

    @Test
    void aShortNameThatIsLeftOutIsTheAppsOwnIfItHasOne() {
        DiscoveryInfo.Port port = new DiscoveryInfo.Port(31_000, "", "tcp", Map.of("VIP_0", "group::80"));

        assertThat(read("marathon", TaskState.TASK_RUNNING, Map.of(), port)
                        .orElseThrow()
                        .labels())
                .containsExactly(new Entry.Port(31_000, "group:cart:80", "tcp"));
        assertThat(VipLabel.named(PathId.absolute("/cart"), Map.of(), "group::80"))
                .isEmpty();
    }
}

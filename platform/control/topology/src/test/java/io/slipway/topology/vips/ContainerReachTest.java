package io.slipway.topology.vips;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.topology.names.TaskLabels;
import io.slipway.topology.network.Tasks;
import io.slipway.vips.table.VipPlanner;
import io.slipway.vips.table.VipTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ContainerReachTest {
    private static final PathId ID = PathId.absolute("/shop/db");
    private static final TaskInfo MAPPED = Tasks.container("/shop/db", 0, 31_000, ContainerInfo.Network.Mode.BRIDGE);
    private static final TaskInfo UNMAPPED =
            Tasks.process("/shop/db", 0, 10_081, Map.of("network-scope", "container", "VIP_0", "/db:90"));

    /** Returns the backends that serve, for an old task with a mapped port and a canary without. */
    private static List<String> plan(boolean direct, String oldAddress, Endpoint.State old) {
        Zone zone = Zone.EMPTY
                .with(new Entry.Agent("S1", "10.0.0.1", 5051))
                .with(entry(MAPPED, oldAddress))
                .with(entry(UNMAPPED, "10.200.0.3"));
        AppEndpoints app = new AppEndpoints(
                AppDefinition.of(ID).build(),
                () -> List.of(
                        new Endpoint(MAPPED.taskId().value(), "10.0.0.1", List.of(), old, 90),
                        new Endpoint(UNMAPPED.taskId().value(), "10.0.0.1", List.of(), Endpoint.State.READY, 10)));
        VipTable table = new VipPlanner(List.of(), name -> name.replace("/", ""))
                .plan(
                        VipTable.EMPTY,
                        Claims.of(
                                zone,
                                PersistentMap.<PathId, AppEndpoints>of().with(ID, app),
                                List.of(app),
                                Set.of(),
                                new ContainerReach(direct, direct, List.of())),
                        Set.of(),
                        any -> false);
        assertThat(table.problems()).isEmpty();
        return table.vips().values().stream()
                .map(vip -> vip.port() + " "
                        + vip.serving().stream()
                                .map(one -> one.place() + "=" + one.weight())
                                .sorted()
                                .toList())
                .toList();
    }

    private static Entry entry(TaskInfo task, String address) {
        return TaskLabels.backend(task, TaskState.TASK_RUNNING, "f", TaskLabels.MARATHON, List.of(), null, address)
                .orElseThrow();
    }

    @Test
    void allPortsFollowTheWeightsOfACanary() {
        assertThat(plan(true, "10.200.0.2", Endpoint.State.READY))
                .containsExactlyInAnyOrder(
                        "0 [10.200.0.2:0=90, 10.200.0.3:0=10]",
                        "80 [10.200.0.2:80=90, 10.200.0.3:80=10]",
                        "90 [10.200.0.3:10081=10]");
    }

    @Test
    void aTaskFromBeforeTheNetworkKeepsItsHostPortUntilItStops() {
        assertThat(plan(true, "", Endpoint.State.READY)).contains("80 [10.0.0.1:31000=90, 10.200.0.3:80=10]");
        assertThat(plan(true, "", Endpoint.State.STOPPING)).contains("80 [10.200.0.3:80=10]");
    }

    @Test
    void afterTheNetworkIsOffMappedPortsNeedNoTunnel() {
        assertThat(plan(false, "10.200.0.2", Endpoint.State.READY))
                .contains("80 [10.0.0.1:31000=90, 10.200.0.3:80=10]");
    }
}

package io.slipway.scheduler.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.GroupChanges.OfApp;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PortDefinition;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServicePortsTest {
    private static final GroupChanges NOTHING = new GroupChanges(List.of(), List.of());

    @Test
    void assignsFreePorts() {
        ServicePorts.Assignment ports = with(app("/a", 10000, 10002)).assignment(NOTHING);
        assertThat(ports.complete(app("/b", 0, 0, 80), null).servicePorts()).containsExactly(10001, 10003, 80);
        assertThat(ports.complete(app("/c", 0), null).servicePorts()).containsExactly(10004);
    }

    @Test
    void anUpdatedAppKeepsItsPorts() {
        AppDefinition before = app("/a", 10007, 10009);
        ServicePorts.Assignment ports = with(before).assignment(NOTHING);
        assertThat(ports.complete(app("/a", 0, 0), before).servicePorts()).containsExactly(10007, 10009);
        assertThat(ports.complete(app("/a", 10009, 0), before).servicePorts()).containsExactly(10009, 10007);
        assertThat(ports.complete(app("/a", 0, 0, 0), before).servicePorts()).containsExactly(10007, 10009, 10000);
    }

    @Test
    void aNamedPortKeepsItsNumberWhenAnotherIsInsertedBeforeIt() {
        PortDefinition http = new PortDefinition(0, "tcp", "http", Map.of());
        PortDefinition metrics = new PortDefinition(0, "tcp", "metrics", Map.of());
        AppDefinition before =
                app("/a").with().portDefinitions(List.of(http.withPort(10007))).build();
        AppDefinition after =
                before.with().portDefinitions(List.of(metrics, http)).build();

        assertThat(with(before).assignment(NOTHING).complete(after, before).servicePorts())
                .containsExactly(10000, 10007);
    }

    @Test
    void aNewAppGetsNoPortOfAnUpdatedApp() {
        AppDefinition before = app("/b", 10000);
        GroupChanges changes = new GroupChanges(
                List.of(new OfApp(id("/a"), null, app("/a", 0)), new OfApp(id("/b"), before, app("/b", 0))), List.of());
        ServicePorts.Assignment ports = with(before).to(changes).assignment(changes);
        assertThat(ports.complete(app("/a", 0), null).servicePorts()).containsExactly(10001);
        assertThat(ports.complete(app("/b", 0), before).servicePorts()).containsExactly(10000);
    }

    @Test
    void tracksTheAppsOfEachPort() {
        ServicePorts ports = with(app("/a", 80), app("/b", 80, 81));
        assertThat(ports.apps(80)).containsExactly(id("/a"), id("/b"));
        ServicePorts later = ports.to(new GroupChanges(
                List.of(
                        new OfApp(id("/a"), app("/a", 80), null),
                        new OfApp(id("/b"), app("/b", 80, 81), app("/b", 82, 0))),
                List.of()));
        assertThat(later.apps(80)).isEmpty();
        assertThat(later.apps(82)).containsExactly(id("/b"));
        assertThat(ports.apps(81)).containsExactly(id("/b"));
    }

    @Test
    void explainsWhatToDoWhenNoPortIsFree() {
        int[] all = IntStream.rangeClosed(ServicePorts.MIN, ServicePorts.MAX).toArray();
        ServicePorts.Assignment ports = with(app("/a", all)).assignment(NOTHING);
        assertThatThrownBy(() -> ports.complete(app("/b", 0), null))
                .hasMessageContaining("/b needs a service port")
                .hasMessageContaining("\"portDefinitions\": []");
    }

    @Test
    void updatesOnlyTheTimesOfWhatChanged() {
        Instant first = Instant.parse("2026-01-01T00:00:00Z");
        Instant second = first.plusSeconds(1);
        AppDefinition app = Versions.stamp(null, app("/a"), first);
        AppDefinition scaled = Versions.stamp(app, app.with().instances(9).build(), second);
        assertThat(scaled.version()).isEqualTo(second);
        assertThat(scaled.versionInfo().lastScalingAt()).isEqualTo(second);
        assertThat(scaled.versionInfo().lastConfigChangeAt()).isEqualTo(first);
        AppDefinition changed =
                Versions.stamp(app, app.with().labels(Map.of("a", "b")).build(), second);
        assertThat(changed.versionInfo().lastConfigChangeAt()).isEqualTo(second);
        assertThat(Versions.stamp(app, app.with().build(), second)).isEqualTo(app);
        AppDefinition restarted = Versions.restarted(app, second);
        assertThat(restarted.versionInfo().lastConfigChangeAt()).isEqualTo(second);
        assertThat(restarted.versionInfo().lastScalingAt()).isEqualTo(first);
    }

    private static ServicePorts with(AppDefinition... apps) {
        return ServicePorts.NONE.to(new GroupChanges(
                Arrays.stream(apps).map(app -> new OfApp(app.id(), null, app)).toList(), List.of()));
    }

    private static PathId id(String text) {
        return PathId.absolute(text);
    }

    private static AppDefinition app(String id, int... ports) {
        return AppDefinition.of(PathId.absolute(id))
                .portDefinitions(Arrays.stream(ports)
                        .mapToObj(port -> new PortDefinition(port, "tcp", null, Map.of()))
                        .toList())
                .build();
    }

    @Test
    void doesNotAssignAPortThatALabelHasTaken() {
        AppDefinition labelled = AppDefinition.of(PathId.absolute("/a"))
                .labels(Map.of("HAPROXY_0_PORT", "10000"))
                .build();
        AppDefinition open = AppSpecs.apply(
                new AppUpdate(
                        PathId.absolute("/b"),
                        JsonNodeFactory.instance.objectNode().put("cmd", "run")),
                null,
                false);
        GroupChanges changes = GroupChanges.all(Group.empty(PathId.ROOT, Instant.EPOCH)
                .withApp(labelled, Instant.EPOCH)
                .withApp(open, Instant.EPOCH));
        assertThat(ServicePorts.NONE
                        .to(changes)
                        .assignment(changes)
                        .complete(open, null)
                        .servicePorts())
                .containsExactly(10_001);
    }
}

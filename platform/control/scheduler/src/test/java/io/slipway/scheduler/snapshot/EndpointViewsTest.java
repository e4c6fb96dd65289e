package io.slipway.scheduler.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.AppBuilder;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppHealthCheck;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EndpointViewsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final PathId WEB = PathId.absolute("/web");
    private static final PathId OTHER = PathId.absolute("/other");

    private static final AppHealthCheck CHECK =
            new AppHealthCheck(AppHealthCheck.Protocol.TCP, null, 0, null, null, 300, 10, 20, 3, 15, false, "IPv4");

    private final Random random = new Random(1);
    private SchedulerSnapshot last = snapshot(Group.empty(PathId.ROOT, NOW), PersistentMap.of());
    private PersistentMap<PathId, AppEndpoints> apps = PersistentMap.of();

    private static SchedulerSnapshot snapshot(Group root, PersistentMap<PathId, List<Instance>> instances) {
        return new SchedulerSnapshot(
                List.of(),
                NOW,
                List.of(root),
                PersistentMap.of(),
                instances,
                Map.of(),
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                new FrameworkId("f"),
                (framework, suppressed, listener) -> {
                    throw new IllegalStateException("nobody subscribes here");
                },
                new SimulatedTime());
    }

    private void next(Group root, PersistentMap<PathId, List<Instance>> instances) {
        SchedulerSnapshot next = snapshot(root, instances);
        apps = EndpointViews.next(apps, last, next);
        last = next;
    }

    private static AppBuilder app(PathId id) {
        return AppDefinition.of(id);
    }

    private Instance instance(String host, Condition condition, @Nullable Boolean healthy) {
        return instance(host, condition, healthy, Goal.RUNNING);
    }

    private Instance instance(String host, Condition condition, @Nullable Boolean healthy, Goal goal) {
        Run run = new Run(
                new AgentId(host),
                host,
                "*",
                Resources.EMPTY,
                List.of(31000, -1),
                List.of(),
                Attributes.NONE,
                NOW,
                NOW,
                healthy,
                null,
                "",
                null);
        InstanceId id = InstanceId.generate(WEB, NOW, random);
        return new Instance(id, WEB, NOW, NOW, 0, goal, condition, NOW, NOW, 1, null, run);
    }

    private List<String> states() {
        AppEndpoints web = apps.get(WEB);
        assertThat(web).isNotNull();
        return web.endpoints().stream()
                .map(endpoint -> endpoint.host() + " " + endpoint.state())
                .toList();
    }

    @Test
    void stateDependsOnHealthAndGoal() {
        AppDefinition checked = app(WEB).healthChecks(List.of(CHECK)).build();
        List<Instance> instances = List.of(
                instance("starting", Condition.STAGING, null),
                instance("new", Condition.RUNNING, null),
                instance("good", Condition.RUNNING, true),
                instance("bad", Condition.RUNNING, false),
                instance("chosen", Condition.RUNNING, true, Goal.STOPPED),
                instance("ending", Condition.KILLING, true),
                instance("lost", Condition.UNREACHABLE, true));

        Group root = Group.empty(PathId.ROOT, NOW).withApp(checked, NOW);
        next(root, PersistentMap.<PathId, List<Instance>>of().with(WEB, instances));
        assertThat(states())
                .containsExactly("new UNCHECKED", "good READY", "bad UNHEALTHY", "chosen STOPPING", "ending STOPPING");

        next(root.withApp(app(WEB).build(), NOW), last.instances());
        assertThat(states()).as("without health checks").contains("new READY", "chosen STOPPING");
        Endpoint first = apps.get(WEB).endpoints().get(0);
        assertThat(first.ports()).containsExactly(31000, -1);
        assertThat(first.taskId()).startsWith("web.instance-").endsWith("._app.1");
    }

    @Test
    void recomputesOnlyEndpointsOfChangedApps() {
        Group root = Group.empty(PathId.ROOT, NOW)
                .withApp(app(WEB).build(), NOW)
                .withApp(app(OTHER).build(), NOW);
        next(root, PersistentMap.of());
        AppEndpoints other = apps.get(OTHER);
        assertThat(states()).isEmpty();

        next(
                root,
                PersistentMap.<PathId, List<Instance>>of().with(WEB, List.of(instance("h", Condition.RUNNING, null))));
        assertThat(states()).containsExactly("h READY");
        assertThat(apps.get(OTHER)).isSameAs(other);

        next(root.withoutApp(WEB, NOW), last.instances());
        assertThat(apps).containsOnlyKeys(OTHER);
    }
}

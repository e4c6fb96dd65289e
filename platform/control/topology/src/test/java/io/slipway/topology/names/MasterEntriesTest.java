package io.slipway.topology.names;

import static io.slipway.endpoints.Endpoint.State.READY;
import static io.slipway.endpoints.Endpoint.State.STANDBY;
import static io.slipway.endpoints.Endpoint.State.STOPPING;
import static io.slipway.endpoints.Endpoint.State.UNCHECKED;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Answer;
import io.slipway.dns.names.Entry;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.EndpointPublisher;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.master.journal.Maintenance;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.Change;
import io.slipway.master.view.FrameworkView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.resources.Resources;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The master's tasks and the scheduler's endpoints meet in the zone. Task N has the port N. */
class MasterEntriesTest {
    private static final FrameworkId FRAMEWORK = new FrameworkId("f");
    private static final AppDefinition APP =
            AppDefinition.of(PathId.absolute("/web")).build();

    private final Directory directory = new Directory(name -> List.of(), Runnable::run);
    private final EndpointPublisher feed = new EndpointPublisher();
    private long nanos;
    private final MasterEntries entries = new MasterEntries(directory, feed, new Clock() {
        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public long nanoTime() {
            return nanos;
        }
    });

    private static String id(int number) {
        return "web.instance-b1f0e8ab-011f-11f2-8cf0-%012d._app.1".formatted(number);
    }

    private static Task task(int number) {
        DiscoveryInfo.Port port = new DiscoveryInfo.Port(number, "", "tcp", Map.of("VIP_0", "/web:80"));
        TaskInfo info = new TaskInfo(
                "web",
                new TaskId(id(number)),
                new AgentId("S1"),
                Resources.EMPTY,
                CommandInfo.NONE,
                List.of(),
                null,
                null,
                new DiscoveryInfo("FRAMEWORK", "web", List.of(port)),
                Map.of(),
                "*");
        return new Task(FRAMEWORK, info, TaskState.TASK_RUNNING, null, List.of(), null);
    }

    private void lead(int tasks, String page) {
        FrameworkInfo info = new FrameworkInfo(
                FRAMEWORK, "marathon", "", List.of("*"), Duration.ZERO, true, "10.0.0.9", "", page, Set.of(), Map.of());
        FrameworkView framework = new FrameworkView(
                FRAMEWORK,
                info,
                true,
                false,
                Instant.EPOCH,
                null,
                null,
                Set.of(),
                IntStream.rangeClosed(1, tasks)
                        .mapToObj(MasterEntriesTest::task)
                        .toList(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        entries.onChange(new Change.Subscribed(new MasterView(
                "m",
                Instant.EPOCH,
                Instant.EPOCH,
                List.of(),
                Map.of(),
                List.of(),
                List.of(framework),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                Maintenance.NONE,
                List.of(),
                Map.of())));
        directory.change(zone -> zone.with(new Entry.Agent("S1", "10.0.0.1", 1)));
    }

    private void endpoints(Endpoint.State... states) {
        List<Endpoint> all = IntStream.range(0, states.length)
                .mapToObj(at -> new Endpoint(id(at + 1), "10.0.0.1", List.of(at + 1), states[at]))
                .toList();
        feed.publish(feed.apps().with(APP.id(), new AppEndpoints(APP, () -> all)));
        entries.readEndpoints();
    }

    private List<Integer> ports(String name) {
        return directory.zone().find(name).orElse(List.of()).stream()
                .map(answer -> ((Answer.Service) answer).port())
                .toList();
    }

    private List<Integer> listed() {
        return ports("_web._tcp.marathon");
    }

    @Test
    void namesFollowAReleaseWhileAllTasksStayBackends() {
        endpoints(READY, STANDBY);
        lead(2, "");
        assertThat(listed()).containsExactly(1);
        assertThat(directory.zone().backends()).hasSize(2);

        endpoints(STOPPING, READY);
        entries.onChange(new Change.TaskUpdated(task(1)));
        assertThat(listed()).containsExactly(2);
        assertThat(directory.zone().backends()).hasSize(2);

        endpoints(STOPPING, STANDBY);
        assertThat(listed()).as("better than none").containsExactly(1);
        endpoints(STOPPING, STOPPING);
        assertThat(listed()).as("what stood by does not begin to serve").containsExactly(1);

        feed.publish(feed.apps().without(APP.id()));
        entries.readEndpoints();
        entries.onChange(new Change.TaskUpdated(task(2)));
        assertThat(listed()).as("nor when its app is removed").containsExactly(1);
    }

    @Test
    void aNewTaskWaitsForTheSchedulerButNotForEver() {
        endpoints();
        lead(0, "");
        IntStream.rangeClosed(1, 3).forEach(number -> entries.onChange(new Change.TaskUpdated(task(number))));
        entries.tick();
        assertThat(listed()).isEmpty();

        endpoints(UNCHECKED, STANDBY);
        assertThat(listed()).containsExactly(1);

        nanos += MasterEntries.VERDICT.toNanos();
        entries.tick();
        assertThat(listed()).containsExactly(1, 3);
    }

    @Test
    void onlyChangedTasksReachTheZone() {
        AppDefinition large = AppDefinition.of(PathId.absolute("/large")).build();
        feed.publish(feed.apps()
                .with(large.id(), new AppEndpoints(large, () -> List.of(new Endpoint("l", "h", List.of(), READY)))));
        Listings listings = new Listings(feed);
        endpoints(READY, READY);
        assertThat(listings.update()).containsExactly("l", id(1), id(2));

        endpoints(READY, STOPPING);
        assertThat(listings.update()).containsExactly(id(2));
        endpoints(READY);
        assertThat(listings.update()).isEmpty();
        assertThat(listings.of(id(2))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "http://10.0.0.9:7070/ui, [7070]",
        "https://10.0.0.9, [443]",
        "https://proxy:8443, []",
        "http://10.0.0.9:70000, []",
        "no address, []",
        "'', []"
    })
    void aSchedulerHasThePortOfItsOwnPage(String page, String expected) {
        lead(0, page);
        assertThat(ports("_framework._tcp.marathon")).hasToString(expected);
    }
}

package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Survivors;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scheduler starts with a backup that is older than the tasks. */
class AdoptionTest {
    private static final String BIG = "cpus:16;mem:16384;disk:10000;ports:[31000-31999]";
    private static final String WEB = "{'cmd':'sleep 100','cpus':0.1,'mem':32,'instances':2}";
    private static final String DB = WEB.replace(
            "}",
            ",'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':100}}]}}");
    private static final PathId APP = PathId.absolute("/app");

    private final TestCluster cluster = TestCluster.with(BIG, BIG);

    @AfterEach
    void holdsInvariants() {
        assertThat(cluster.master.tasks.violations).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void adoptsLaterTasksOfKnownInstances(boolean volumes) {
        MemoryDisk backup = deploy(volumes ? DB : WEB);
        replaceTasks(SchedulerApi.KillMode.RESTART);
        Set<String> before = tasks();

        assertThat(restore(backup, "a1", "a2")).singleElement().asString().contains("adopted: 2");

        assertThat(tasks()).isEqualTo(before);
        assertThat(cluster.master.tasks.launched("app")).hasSize(4);
    }

    @Test
    void aLaterVersionRunsUntilTheNextDeployment() {
        MemoryDisk backup = deploy(WEB);
        deploy("{'cmd':'sleep 200'}");
        Set<String> before = tasks();

        assertThat(restore(backup, "a1", "a2")).anyMatch(note -> note.contains("/app was changed"));
        assertThat(tasks()).isEqualTo(before);

        deploy("{'cmd':'sleep 300'}");
        assertThat(tasks()).hasSize(2).doesNotContainAnyElementsOf(before);
    }

    @Test
    void instancesReturnToVolumesThatTheBackupLacks() {
        MemoryDisk backup = deploy(DB);
        replaceTasks(SchedulerApi.KillMode.WIPE);
        deploy("{'instances':3}");
        Set<String> before = volumes();
        Set<String> running = tasks();

        assertThat(restore(backup, "a1", "a2"))
                .anyMatch(note -> note.contains("keeps its 3 instances; the backup has 2"));
        failOver();
        assertThat(tasks()).isEqualTo(running);
        replaceTasks(SchedulerApi.KillMode.RESTART);

        assertThat(volumes()).isEqualTo(before);
        assertThat(cluster.master.destroyed()).doesNotContainAnyElementsOf(before);
    }

    @Test
    void aWipeInTheBackupSparesTheVolumesOfALaterApp() {
        deploy(DB);
        cluster.master.lost = call -> call instanceof Call.Kill;
        cluster.await(cluster.api().deleteApp(APP, true, TestCluster.PLAIN));
        MemoryDisk backup = cluster.backUp();
        cluster.master.lost = call -> false;
        cluster.untilDone();
        deploy(DB);
        Set<String> later = volumes();

        assertThat(restore(backup, "a1", "a2")).anyMatch(note -> note.contains("/app was removed and added again"));

        assertThat(cluster.master.destroyed()).doesNotContainAnyElementsOf(later);
    }

    @Test
    void keepsInstancesOfAnAgentThatIsLate() {
        MemoryDisk backup = deploy(WEB);
        Set<String> before = tasks();

        assertThat(restore(backup, "a1")).singleElement().asString().contains("adopted: 1");

        assertThat(tasks()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeploymentInTheBackupDoesNotScaleDown(boolean volumes) {
        deploy(volumes ? DB : WEB);
        cluster.put("/app", "{'instances':3}");
        MemoryDisk backup = cluster.backUp();
        cluster.untilDone();
        deploy("{'instances':5}");
        Set<String> before = tasks();

        restore(backup, "a1", "a2");
        cluster.untilDone();

        assertThat(tasks()).hasSize(5).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterAppRunsUntilItsDeploymentReplacesItStepByStep(boolean volumes) {
        Set<String> before = orphans(volumes ? DB : WEB);
        Set<String> data = volumes ? volumes() : Set.of();

        cluster.put("/app", volumes ? DB : WEB);
        cluster.until(() -> {
            assertThat(cluster.running("/app")).isPositive();
            return cluster.snapshot().deployments().isEmpty();
        });

        assertThat(tasks()).hasSize(2).doesNotContainAnyElementsOf(before);
        assertThat(volumes ? volumes() : Set.of()).isEqualTo(data);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void removingALaterAppStopsItsTasks(boolean wipe) {
        orphans(DB);
        Set<String> data = volumes();

        cluster.await(cluster.api().deleteApp(APP, wipe, TestCluster.PLAIN));
        failOver();

        assertThat(tasks()).isEmpty();
        assertThat(Set.copyOf(cluster.master.destroyed())).isEqualTo(wipe ? data : Set.of());
    }

    @Test
    @SlowTest
    void orphansKeepTheirVolumesWhenTheyEndOrGetADefinitionWithout() {
        String first = orphans(DB).iterator().next();

        cluster.await(cluster.api().killTasks(Set.of(first), SchedulerApi.KillMode.RESTART, TestCluster.PLAIN));
        cluster.advance(Duration.ofMinutes(1));
        assertThat(cluster.scheduler().snapshot().instances().get(APP)).hasSize(1);
        deploy(WEB.replaceFirst("\\{", "{'labels':{'SLIPWAY_SCRATCH':'data'},"));

        assertThat(cluster.master.destroyed()).isEmpty();
    }

    private Set<String> orphans(String json) {
        cluster.put("/other", WEB);
        cluster.untilDone();
        MemoryDisk backup = cluster.backUp();
        deploy(json);
        Set<String> before = tasks();
        assertThat(restore(backup, "a1", "a2")).anyMatch(note -> note.endsWith("slipway app remove /app"));
        failOver();
        assertThat(tasks()).isEqualTo(before);
        return before;
    }

    private void failOver() {
        cluster.takeSnapshots();
        cluster.crashAndRestart();
        cluster.advance(Duration.ofMinutes(20));
    }

    private MemoryDisk deploy(String json) {
        cluster.put("/app", json);
        cluster.untilDone();
        return cluster.backUp();
    }

    private void replaceTasks(SchedulerApi.KillMode how) {
        Set<String> old = tasks();
        cluster.await(cluster.api().killTasks(old, how, TestCluster.PLAIN));
        cluster.until(() -> cluster.running("/app") == old.size() && Collections.disjoint(tasks(), old));
    }

    private Set<String> tasks() {
        return cluster.snapshot().tasks(APP).stream().map(task -> task.id()).collect(Collectors.toSet());
    }

    private Set<String> volumes() {
        return cluster.snapshot().tasks(APP).stream()
                .map(task -> task.localVolumes().get(0).persistenceId())
                .collect(Collectors.toSet());
    }

    private List<String> restore(MemoryDisk backup, String... registered) {
        FrameworkId framework = Objects.requireNonNull(cluster.master.framework.id());
        cluster.restore(backup);
        cluster.advance(Duration.ofMinutes(1));
        Map<AgentId, AgentInfo> agents = Stream.of(registered)
                .map(AgentId::new)
                .collect(Collectors.toMap(
                        id -> id,
                        id -> new AgentInfo(id, id.value(), 5051, Resources.parse(BIG), Attributes.NONE, "")));
        List<FromAgent.RunningTask> tasks = agents.keySet().stream()
                .flatMap(agent -> cluster.master.tasks.liveOn(agent).stream())
                .map(task -> new FromAgent.RunningTask(
                        framework,
                        task.info,
                        TaskStatus.of(
                                task.info.taskId(), task.state, TaskStatus.Source.SOURCE_AGENT, cluster.time.now())))
                .toList();
        List<String> notes = cluster.await(cluster.scheduler().adopt(new Survivors(agents, tasks)));
        cluster.scheduler().resume();
        cluster.advance(Duration.ofMinutes(2));
        return notes;
    }
}

package io.slipway.scheduler.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.deployment.Action;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.deployment.Step;
import io.slipway.scheduler.group.TreeDiff;
import io.slipway.scheduler.group.TreeHistory;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Failure;
import io.slipway.scheduler.instance.Goal;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.InstanceMachine;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.instance.StatusChange;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.ReleaseStatus.Problem;
import io.slipway.scheduler.release.ReleaseStatus.State;
import io.slipway.scheduler.snapshot.TaskViews;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EntryCodecTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00.123Z");
    private static final PathId APP = PathId.absolute("/shop/web");
    private static final ReleasePolicy OPTIONS = new ReleasePolicy(
            ReleasePolicy.Strategy.ROLLING, true, Duration.ofMillis(90_500), 3, Duration.ofSeconds(5));

    @ParameterizedTest
    @MethodSource("entries")
    void decodesEveryRecord(Entry entry) {
        assertThat(EntryCodec.decode(EntryCodec.encode(entry))).isEqualTo(entry);
    }

    static List<Entry> entries() {
        InstanceId id = new InstanceId("shop_web.instance-1");
        Instance waiting = Instance.scheduled(id, APP, NOW, NOW, 3, NOW);
        Instance running = running(id);
        Instance elsewhere = elsewhere();
        Deployment deployment = new Deployment(
                "d1",
                NOW,
                new TreeMap<>(),
                new TreeMap<>(Map.of(APP, app())),
                List.of(new Deployment.GroupChange(APP.parent(), false, true, new TreeSet<>(Set.of(APP)))),
                List.of(new Step(List.of(new Action(ActionType.StartApplication, APP)))),
                1,
                Set.of(id),
                Set.of(APP),
                NOW);
        return List.of(
                new Entry.InstancesPut(List.of()),
                new Entry.InstancesPut(List.of(waiting)),
                new Entry.InstancesPut(List.of(running, waiting, elsewhere, running)),
                new Entry.InstancesPut(List.of(elsewhere.paused(true, "paused"), waiting.paused(true, "paused"))),
                new Entry.InstancesReported(List.of(StatusChange.of(running), StatusChange.of(elsewhere))),
                new Entry.InstanceRemoved(id),
                new Entry.DeploymentPut(deployment),
                new Entry.DeploymentPut(
                        deployment, new Answered(new Answered.Request("k1", "00ff"), deployment, Set.of(APP))),
                new Entry.DeploymentStarted(TreeDiff.between(TreeHistory.EMPTY, tree(), NOW), deployment, null),
                new Entry.DeploymentStarted(
                        TreeDiff.between(tree(), TreeHistory.EMPTY, NOW),
                        deployment,
                        new Answered(new Answered.Request("k1", "00ff"), deployment, Set.of(APP))),
                new Entry.DeploymentStepChanged("d1", 2),
                new Entry.DeploymentRemoved("d1"),
                new Entry.TaskFailed(failure()),
                new Entry.VolumePut(new VolumeLocation(
                        "shop_web#data#3", APP, 3, "data", new AgentId("a1"), "host", List.of(31000), true, "/mnt/a")),
                new Entry.VolumeRemoved("shop_web#data#3"),
                new Entry.FrameworkIdChanged(new FrameworkId("f1")),
                new Entry.FrameworkIdChanged(null),
                new Entry.ReleaseStarted("r1", OPTIONS, List.of(APP), "d1", NOW, List.of(), List.of()),
                new Entry.ReleaseStatusChanged("r1", status(null)),
                new Entry.ReleasePut(release(new TreeMap<>(Map.of(APP, app())), status(null))),
                new Entry.ReleasePut(release(new TreeMap<>(), status(new Problem(Problem.Kind.LATE, "too late")))),
                TreeDiff.between(Group.empty(PathId.ROOT, Instant.EPOCH), tree(), NOW),
                TreeDiff.between(tree(), Group.empty(PathId.ROOT, NOW), NOW));
    }

    private static ReleaseStatus status(@Nullable Problem rollback) {
        Problem problem = new Problem(Problem.Kind.FAILED, "3 tasks failed");
        return new ReleaseStatus(State.ROLLBACK_FAILED, NOW, List.of("d1", "d2"), 3, problem, rollback);
    }

    private static Release release(TreeMap<PathId, RunSpec> before, ReleaseStatus status) {
        TreeMap<PathId, Release.AppChange> apps = new TreeMap<>();
        apps.put(APP, Release.AppChange.of(app(), app()));
        apps.put(APP.parent(), Release.AppChange.of(null, app()));
        return new Release("r1", new Release.Plan(OPTIONS, NOW, apps, before), status);
    }

    /** An instance with all optional fields of a run. */
    private static Instance running(InstanceId id) {
        HealthReport other = new HealthReport(true, 0, NOW, NOW, null, null);
        HealthReport health = new HealthReport(false, 2, NOW, NOW, NOW.plusMillis(5), "503").with(List.of(other.of(1)));
        Run run = new Run(
                new AgentId("a1"),
                "host",
                "slave_public",
                Resources.parse("cpus(slave_public):0.1;mem:64;ports:[31000-31001]"),
                List.of(31000, -1),
                List.of(new PersistentVolume("shop_web#data#3", "data", 7)),
                Attributes.parse("rack:a;jdk:{17,25};level:10"),
                NOW,
                NOW.plusSeconds(1),
                false,
                health,
                "fetching",
                new ContainerId("c1"));
        return new Instance(id, APP, NOW, NOW, 3, Goal.STOPPED, Condition.RUNNING, NOW, NOW, 2, "scaled down", run);
    }

    /** An instance without optional fields, and with an id that does not start with its app's name. */
    private static Instance elsewhere() {
        Run plain = new Run(
                new AgentId("a2"),
                "host2",
                "*",
                Resources.parse("cpus:1"),
                List.of(),
                List.of(),
                Attributes.NONE,
                NOW.minusSeconds(5),
                null,
                null,
                null,
                "",
                null);
        return new Instance(
                new InstanceId("marathon.marathon-7"),
                PathId.absolute("/db"),
                NOW,
                Instant.EPOCH,
                0,
                Goal.RUNNING,
                Condition.STAGING,
                NOW,
                NOW.minusSeconds(9),
                1,
                null,
                plain);
    }

    private static Failure failure() {
        return new Failure(
                APP,
                new TaskId("t1"),
                TaskState.TASK_FAILED,
                TaskStatus.Source.SOURCE_AGENT,
                TaskStatus.Reason.REASON_CONTAINER_LIMITATION_MEMORY,
                "out of memory",
                137,
                new AgentId("a1"),
                "host",
                NOW,
                NOW);
    }

    @Test
    void decodesInstancesInTheFormatOfEarlierVersions() {
        String written = "{'type':'instance','v':1,'instance':{'id':'shop_web.instance-1','app':'/shop/web',"
                + "'version':1767225600123,'configVersion':1767225600123,'index':3,'goal':'RUNNING',"
                + "'condition':'SCHEDULED','since':1767225600123,'createdAt':1767225600123,'incarnation':1}}";
        Entry read = decode(written.replace('\'', '"'));

        Instance instance = Instance.scheduled(new InstanceId("shop_web.instance-1"), APP, NOW, NOW, 3, NOW);
        assertThat(read).isEqualTo(new Entry.InstancesPut(List.of(instance)));
    }

    @Test
    void theAddressOfAContainerIsStoredAndShown() {
        Instance before = running(new InstanceId("shop_web.instance-1"));
        TaskStatus status = TaskStatus.of(before.taskId(), TaskState.TASK_RUNNING, TaskStatus.Source.SOURCE_AGENT, NOW)
                .with(
                        CheckResults.NONE,
                        new TaskStatus.Attached(null, Bytes.NONE, Map.of("SLIPWAY_ADDRESS", "10.200.1.7")));
        Instance after = ((InstanceMachine.Outcome.Changed) InstanceMachine.reported(before, status, NOW)).instance();

        assertThat(TaskViews.addresses(before.with(StatusChange.of(after)).placed())
                        .toString())
                .contains("10.200.1.7");
        for (Entry entry : List.of(
                new Entry.InstancesPut(List.of(after, before)),
                new Entry.InstancesReported(List.of(StatusChange.of(after), StatusChange.of(before))))) {
            assertThat(decode(new String(EntryCodec.encode(entry), StandardCharsets.UTF_8)))
                    .isEqualTo(entry);
        }
    }

    @Test
    void ignoresColumnsOfLaterVersions() {
        Entry entry = entries().get(2);
        String written = new String(EntryCodec.encode(entry), StandardCharsets.UTF_8);
        String later = written.replace("\"check\":1}]}]", "\"check\":1}]},[1,{\"a\":2}],3]");

        assertThat(later).isNotEqualTo(written);
        assertThat(decode(later)).isEqualTo(entry);
    }

    @Test
    void rejectsDamagedRows() {
        String written = new String(EntryCodec.encode(entries().get(1)), StandardCharsets.UTF_8);

        assertThatThrownBy(() -> decode(written.replace("\"SCHEDULED\"", "7")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("expected VALUE_STRING in a row of an instance, got VALUE_NUMBER_INT")
                .hasMessageContaining("damaged");
    }

    @Test
    void instancesShareEqualValues() {
        Instance one = ((Entry.InstancesPut) entries().get(2)).instances().get(2);
        byte[] single = EntryCodec.encode(new Entry.InstancesPut(List.of(one)));
        byte[] many = EntryCodec.encode(new Entry.InstancesPut(Collections.nCopies(100, one)));

        assertThat(many.length).isLessThan(single.length * 40);
    }

    @Test
    void rejectsUnknownRecords() {
        assertThatThrownBy(() -> decode("{\"type\":\"instance\",\"v\":4}")).hasMessageContaining("version 4");
        assertThatThrownBy(() -> decode("{\"type\":\"what\",\"v\":1}")).hasMessageContaining("unknown type 'what'");
        assertThatThrownBy(() -> decode("no json")).hasMessageContaining("damaged");
        assertThatThrownBy(() -> decode("{\"type\":\"deployment-removed\",\"v\":1}"))
                .hasMessageContaining("id: it is missing");
    }

    private static Entry decode(String json) {
        return EntryCodec.decode(json.getBytes(StandardCharsets.UTF_8));
    }

    private static AppDefinition app() {
        return Versions.stamp(
                null,
                AppDefinition.of(APP).cmd("sleep 1").labels(Map.of("a", "b")).build(),
                NOW);
    }

    private static Group tree() {
        return Group.empty(PathId.ROOT, Instant.EPOCH)
                .withApp(app(), NOW)
                .update(
                        PathId.absolute("/shop"),
                        NOW,
                        group -> group.withDependencies(new TreeSet<>(Set.of(PathId.absolute("/db"))))
                                .withEnforceRole(true))
                .update(PathId.absolute("/empty/inner"), NOW, group -> group);
    }
}

package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.placement.Node;
import io.slipway.resources.Attributes;
import io.slipway.scheduler.FakeTasks.FakeTask;
import io.slipway.scheduler.instance.VolumeLocation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code VOLUME} of an image is a volume of its instance, although no definition has it. */
class ImageVolumesTest {
    private static final String NAMED = "{'containerPath':'/data','named':{'name':'rows'}}";
    private static final String PERSISTENT = "{'containerPath':'/data','persistent':{'size':10}}";
    private static final String SCRATCH = ",'labels':{'SLIPWAY_SCRATCH':'/data'}";

    private final ReleaseCluster releases = new ReleaseCluster();
    private final TestCluster cluster = releases.cluster;

    @BeforeEach
    void moreAgents() {
        for (String agent : List.of("a2", "a3")) {
            cluster.master.agent(
                    agent, "cpus:32;mem:16384;disk:10000;ports:[31000-31999]", TaskInfo.ENGINE_ATTRIBUTE + ":docker");
        }
    }

    @AfterEach
    void holdsInvariants() {
        assertThat(cluster.master.tasks.violations).isEmpty();
    }

    private static String app(String image, int instances, String volumes, String more) {
        return "{'id':'/shop/db','instances':" + instances + ",'container':{'docker':{'image':'" + image
                + "'},'volumes':[" + volumes + "]}" + more + "}";
    }

    private static String definition(String kind, String image, int instances) {
        String container =
                "{'name':'%s','resources':{'cpus':0.1,'mem':32},'image':{'kind':'DOCKER','id':'" + image + "'}}";
        return kind.equals("app")
                ? app(image, instances, "", "")
                : "{'id':'/shop/db','scaling':{'kind':'fixed','instances':" + instances + "},'containers':["
                        + container.formatted("a") + "," + container.formatted("b") + "]}";
    }

    /** For each live task its node and the id of what it has at the path. */
    private List<String> data() {
        return releases.tasks().stream()
                .map(task -> task.info.agentId() + " " + volume(task))
                .sorted()
                .toList();
    }

    private static String volume(FakeTask task) {
        return Stream.of(
                        Stream.ofNullable(task.created).map(created -> created.id()),
                        task.info.namedVolumes().stream().map(ContainerInfo.Source.Named::id),
                        task.info.volumes().stream().map(own -> own.persistenceId()))
                .flatMap(ids -> ids)
                .filter(id -> id.contains("~data"))
                .findFirst()
                .orElse("nothing");
    }

    private List<VolumeLocation> volumes() {
        cluster.advance(Duration.ofSeconds(2));
        return cluster.scheduler().snapshot().volumes();
    }

    private void remove(boolean wipe) {
        cluster.await(cluster.api().deleteApp(id("/shop/db"), wipe, PLAIN));
        cluster.untilDone();
    }

    /** Releases a definition, during which no two tasks may have one volume. */
    private void live(String definition) {
        releases.start("", definition);
        cluster.until(() -> {
            assertThat(data()).filteredOn(one -> !one.endsWith("nothing")).doesNotHaveDuplicates();
            return releases.status().state().isEnd();
        });
        assertThat(releases.status().state().name()).isEqualTo("LIVE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app", "pod"})
    void eachInstanceKeepsItsDataThroughReleasesFailuresAndStops(String kind) {
        live(definition(kind, "store:1", 3));
        List<String> first = data();
        assertThat(volumes()).hasSameSizeAs(first).allMatch(VolumeLocation::isOfImage);

        live(definition(kind, "store:2", 3));
        assertThat(data()).isEqualTo(first);
        cluster.takeSnapshots();
        releases.failOver();
        releases.tasks().forEach(task -> cluster.master.tasks.end(task, TaskState.TASK_FAILED, "boom", 1));
        cluster.until(() -> data().equals(first));
        live(definition(kind, "store:2", 0));
        live(definition(kind, "plain:3", 3));
        assertThat(data()).as("also for an image that has no VOLUME").isEqualTo(first);
        assertThat(cluster.master.destroyed()).isEmpty();
    }

    @Test
    void aRollingRestartTakesOneInstanceAtATime() {
        live(app("store:1", 3, "", ""));
        releases.start("", app("store:2", 3, "", ""));
        cluster.until(() -> {
            assertThat(cluster.running("/shop/db")).isBetween(2L, 3L);
            return releases.status().state().isEnd();
        });
    }

    @Test
    void aRemovedAppGetsItsDataAgainUntilItIsWiped() {
        live(app("store:1", 1, "", ""));
        List<String> first = data();
        remove(false);
        live(app("store:1", 1, "", ""));
        assertThat(data()).isEqualTo(first);

        String id = volumes().get(0).persistenceId();
        remove(true);
        volumes();
        assertThat(cluster.master.destroyed()).containsOnly(id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", NAMED, PERSISTENT})
    void theDataOfATaskFromBeforeTheUpgradeIsKeptAlsoWhenItIsDeclared(String declared) {
        cluster.master.tasks.reportsVolumes = false;
        live(app("store:1", 1, "", ""));
        live(app("store:2", 1, "", ""));
        assertThat(releases.tasks().get(0).index()).isEqualTo("1");
        cluster.master.tasks.findVolumes();
        assertThat(volumes()).hasSize(1);
        List<String> first = data();

        live(app("store:3", 1, declared, ""));
        assertThat(data()).isEqualTo(first);
        live(app("store:3", 0, declared, ""));
        live(app("store:3", 1, declared, ""));
        assertThat(data()).isEqualTo(first);
        assertThat(volumes())
                .singleElement()
                .matches(volume -> (volume.engine() == null) == declared.equals(PERSISTENT));
    }

    @Test
    void scalingDownKeepsTheOldestData() {
        cluster.master.tasks.reportsVolumes = false;
        live(app("store:1", 1, "", ""));
        live(app("store:2", 1, "", ""));
        cluster.master.tasks.findVolumes();
        volumes();
        List<String> first = data();

        live(app("store:2", 3, "", ""));
        List<String> three = data();
        live(app("store:2", 1, "", ""));
        assertThat(data()).isEqualTo(first);
        live(app("store:2", 3, "", ""));
        live(app("store:3", 1, "", ""));
        assertThat(data()).isEqualTo(first);
        live(app("store:4", 3, "", ""));
        assertThat(data()).isEqualTo(three);
    }

    @Test
    void anImageThatGainsAVolumeIsReleasedWithoutAGap() {
        live(app("plain:1", 1, "", ""));
        releases.start("", app("store:2", 1, "", ""));
        cluster.until(() -> {
            assertThat(cluster.running("/shop/db")).isPositive();
            return releases.status().state().isEnd();
        });
        assertThat(volumes()).hasSize(1);
    }

    @Test
    void anotherVolumeAtItsPathIsNotDroppedForIt() {
        live(app("store:1", 1, "", ""));
        Node node = volumes().get(0).node();
        cluster.await(cluster.scheduler().volumes(all -> all.naming().create("/shop/rows", node, null, "0000abcd")));
        assertThatThrownBy(() -> releases.dryRun(app("store:1", 1, NAMED, "")))
                .as("as after a typing error in its path")
                .hasMessageContainingAll("without its data at /data", "declare a new named volume there");
        live(app("store:1", 1, NAMED, SCRATCH));

        assertThatThrownBy(() -> releases.dryRun(app("store:1", 1, "", "")))
                .hasMessageContaining("without its data at /data, which is in /shop/rows");
    }

    @Test
    void aDeclarationCanBeTakenBack() {
        live(app("store:1", 1, "", ""));
        List<String> first = data();
        live(app("store:1", 1, NAMED, ""));
        assertThat(volumes()).extracting(VolumeLocation::name).containsExactly("/shop/rows");
        live(app("store:1", 1, "", ""));
        assertThat(data()).isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'containerPath':'/logs','named':{'name':'logs'}}",
                "{'containerPath':'/logs','persistent':{'size':10}}"
            })
    void aFurtherVolumeJoinsItsNode(String volume) {
        live(app("store:1", 1, "", ""));
        List<String> first = data();
        live(app("store:1", 0, "", ""));
        live(app("store:1", 1, volume, ""));
        live(app("store:2", 1, volume, ""));
        assertThat(data()).isEqualTo(first);
        assertThat(volumes()).hasSize(2);
    }

    @Test
    void aChangeThatWouldHideItIsRefused() {
        live(app("store:1", 2, "", ""));

        assertThatThrownBy(() -> releases.dryRun(app("store:1", 1, NAMED, "")))
                .hasMessageContaining("in each of its instances");
        assertThatThrownBy(() -> releases.dryRun(app("store:1", 2, "{'containerPath':'/data','hostPath':'/srv'}", "")))
                .hasMessageContainingAll("without its data at /data", "scratch: [/data]");
        assertThatThrownBy(() -> releases.dryRun(app("store:1", 2, PERSISTENT.replace("/data", "/data/db"), "")))
                .hasMessageContaining("hides what the volume /data of /shop/db has there");
        assertThatThrownBy(() -> releases.dryRun("{'id':'/shop/db','cmd':'db'}"))
                .hasMessageContaining("without its data at /data");
        assertThatThrownBy(() -> releases.dryRun(app("store:1", 2, "", ",'labels':{'SLIPWAY_MOVABLE':'true'}")))
                .hasMessageContaining("without its data at /data");
        assertThatThrownBy(() -> releases.dryRun(app("store:1", 2, "", ",'constraints':[['hostname','IS','far']]")))
                .hasMessageContainingAll("which has the data of instance 0", "slipway volume move");
        assertThatThrownBy(() -> releases.start("'strategy':'blue-green',", app("store:2", 2, "", "")))
                .hasMessageContainingAll("cannot run in two versions", "VOLUME /data");
    }

    @Test
    void aRenamedAppIsRefusedWithTheWayToKeepItsData() {
        live(app("store:1", 1, "", ""));
        releases.choices = new ReleaseRequest.Choices(ReleaseRequest.OnNewCommit.AUTO, Set.of(id("/shop/db")), false);

        assertThatThrownBy(() -> releases.dryRun(app("store:2", 1, "", "").replace("/db", "/orders")))
                .hasMessageContainingAll(
                        "/shop/orders would start with an empty volume at /data", "volume name /shop/db");
        assertThat(releases.dryRun(app("plain:2", 1, "", "").replace("/db", "/web"))
                        .warnings())
                .isEmpty();
    }

    @Test
    void soIsOneThatIsRenamedInTwoSteps() {
        live(app("store:1", 1, "", ""));
        remove(false);

        assertThatThrownBy(() -> releases.dryRun(app("store:2", 1, "", "").replace("/db", "/orders")))
                .hasMessageContainingAll(
                        "/shop/orders would start with an empty volume at /data", "/shop/db still exists");
        live(app("plain:2", 1, "", "").replace("/db", "/web"));
    }

    @Test
    void soIsARenamedContainer() {
        live(definition("pod", "store:1", 1));

        assertThatThrownBy(() -> releases.dryRun(definition("pod", "store:1", 1).replace("'b'", "'c'")))
                .hasMessageContaining("the volume b:/data of /shop/db");
    }

    @Test
    void scratchSpaceGetsNoVolumeAndLeavesAnEarlierOneAsAnOrphan() {
        live(app("store:1", 1, "", ""));
        live(app("store:1", 1, "", SCRATCH));
        assertThat(data()).singleElement().asString().endsWith("nothing");
        VolumeLocation orphan = volumes().get(0);
        cluster.await(cluster.scheduler().volumes(all -> all.remove(orphan)));
        volumes();
        assertThat(cluster.master.destroyed()).containsOnly(orphan.persistenceId());
    }

    @Test
    void anInstanceWaitsForItsNodeAndThenForAPerson() {
        live(app("store:1", 1, "", ""));
        List<String> first = data();
        String agent = volumes().get(0).agentId().value();
        VolumeLocation volume = volumes().get(0);
        assertThatThrownBy(() -> cluster.await(cluster.scheduler().volumes(all -> all.remove(volume))))
                .hasMessageContaining("is in use");

        cluster.master.lose(agent);
        cluster.advance(Duration.ofHours(1));
        assertThat(cluster.master.tasks.all()).hasSize(1);
        cluster.master.bringBack(agent);
        cluster.until(() -> cluster.running("/shop/db") == 1);
        assertThat(data()).isEqualTo(first);

        cluster.master.remove(agent);
        cluster.advance(Duration.ofHours(1));
        assertThat(data()).isEmpty();
        cluster.giveUpLostVolumes();
        cluster.until(() -> cluster.running("/shop/db") == 1);
    }

    @Test
    void aDrainStartsNoReplacementOnEmptyData() {
        live(app("store:1", 1, "", ""));
        cluster.master.drain(volumes().get(0).agentId().value());
        cluster.advance(Duration.ofMinutes(10));
        assertThat(cluster.master.tasks.all()).hasSize(1);
    }

    @Test
    void aMovedVolumeStaysThatOfTheImage() {
        live(app("store:1", 1, "", ""));
        VolumeLocation volume = volumes().get(0);
        var hold = cluster.await(cluster.scheduler().volumes(all -> all.holdFor(volume, "it is moved")));
        cluster.await(cluster.scheduler().volumes(all -> all.stop(hold)));
        cluster.advance(Duration.ofMinutes(1));
        assertThat(data()).isEmpty();

        Node other =
                new Node(new AgentId(volume.agentId().value().equals("a2") ? "a3" : "a2"), "other", Attributes.NONE);
        VolumeLocation copy = volume.copiedTo(volume.nextId("0000abcd"), other, List.of(), null);
        cluster.await(cluster.scheduler().volumes(all -> all.exchange(hold, List.of(copy))));
        cluster.scheduler().release(hold);
        cluster.until(() -> data().equals(List.of(other.agentId() + " " + copy.persistenceId())));
    }

    @Test
    void anAppOnEveryNodeHasOneOnEach() {
        String everywhere = "{'id':'/shop/db','everyNode':true,'container':{'docker':{'image':'store:%d'}}}";
        live(everywhere.formatted(1));
        List<String> first = data();
        assertThat(first).hasSize(3);
        remove(false);
        live(everywhere.formatted(2));
        live(everywhere.formatted(3));
        assertThat(data()).isEqualTo(first);
    }
}

package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.PLAIN;
import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.placement.Node;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.VolumeOperations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No task starts without the data that its app had, or beside another writer. */
class NamedVolumesTest {
    private static final String OWN = "{'containerPath':'data','persistent':{'size':10}}";
    private static final String HOST = "{'containerPath':'data','hostPath':'/srv/db'}";
    private static final String EBS =
            "{'containerPath':'data','external':{'provider':'dvdi','name':'v','options':{'dvdi/driver':'ebs'}}}";

    private final TestCluster cluster = new TestCluster();

    @BeforeEach
    void threeAgents() {
        for (String agent : List.of("a", "b", "c")) {
            cluster.master.agent(
                    agent,
                    "cpus:4;mem:1024;disk:1000;ports:[31000-31099]",
                    "process-mounts:yes;process-volumes:yes;network-folders:{/nfs};rack:" + agent);
        }
    }

    @AfterEach
    void holdsInvariants() {
        assertThat(cluster.master.tasks.violations).isEmpty();
    }

    private static String named(String name, boolean shared) {
        return "{'containerPath':'data','named':{'name':'" + name + "','shared':" + shared + "}}";
    }

    private void put(String app, int instances, String volumes, String more) {
        cluster.put(
                "/shop/" + app,
                "{'cmd':'sleep 1','cpus':0.1,'mem':32,'instances':" + instances
                        + ",'container':{'type':'MESOS','volumes':[" + volumes + "]}" + more + "}");
    }

    private void deploy(String app, int instances, String volumes) {
        put(app, instances, volumes, "");
        settle();
    }

    private void settle() {
        cluster.untilDone();
        cluster.advance(Duration.ofSeconds(2));
    }

    private void remove(String app, boolean wipe) {
        cluster.await(cluster.api().deleteApp(id("/shop/" + app), wipe, PLAIN));
        settle();
    }

    private List<TaskInfo> tasks(String app) {
        return cluster.master.tasks.live(app + ".shop").stream()
                .map(task -> task.info)
                .toList();
    }

    private List<String> nodes(String app) {
        return cluster.snapshot().tasks(id("/shop/" + app)).stream()
                .map(Task::slaveId)
                .sorted()
                .toList();
    }

    private List<VolumeLocation> volumes() {
        return cluster.scheduler().snapshot().volumes();
    }

    private <T> T decide(Function<VolumeOperations, T> operation) {
        return cluster.await(cluster.scheduler().volumes(operation));
    }

    private String whyItWaits() {
        cluster.advance(Duration.ofMinutes(20));
        return cluster.snapshot().queue().get(0).reasonsInWords().get(0);
    }

    @Test
    void usersShareOneVolumeWhichGoesWithTheLastWipe() {
        put("api", 2, named("files", true), ",'constraints':[['rack','IS','c']]");
        deploy("worker", 3, named("files", true));
        String volume = volumes().get(0).persistenceId();
        cluster.takeSnapshots();
        cluster.crashAndRestart();
        remove("api", true);
        remove("worker", false);
        deploy("renamed", 2, named("files", true));

        assertThat(nodes("renamed")).containsExactly("c", "c");
        assertThat(tasks("renamed"))
                .allMatch(task -> task.namedVolumes().get(0).id().equals(volume));
        assertThat(cluster.master.destroyed()).isEmpty();
        remove("renamed", true);
        assertThat(cluster.master.destroyed()).containsOnly(volume);
    }

    @Test
    void aGroupIsWipedWithTheVolumesThatNobodyMountsAnyMore() {
        deploy("api", 1, named("files", false));
        remove("api", false);
        cluster.await(cluster.api().deleteGroup(id("/shop"), true, PLAIN));
        settle();
        assertThat(volumes()).isEmpty();
    }

    @Test
    void aRenamedAppGetsThePersistentVolumeWhenTheOldOneHasEnded() {
        deploy("db", 1, OWN);
        String volume = volumes().get(0).persistenceId();
        decide(all -> all.naming().rename(volume, "/shop/data"));

        put("store", 1, named("data", false), "");
        assertThat(whyItWaits()).contains("/shop/db", "still writes to /shop/data");
        remove("db", true);

        assertThat(tasks("store").get(0).namedVolumes().get(0).id()).isEqualTo(volume);
        assertThat(cluster.master.destroyed()).isEmpty();
    }

    @Test
    void anotherNameAtThePathOfDataIsRefusedUntilItIsThatOfTheData() {
        deploy("db", 1, OWN);
        String volume = volumes().get(0).persistenceId();
        assertThatThrownBy(() -> deploy("db", 1, named("data", false)))
                .hasMessageContainingAll("would have an empty volume", "slipway volume name");

        decide(all -> all.naming().rename(volume, "/shop/data"));
        deploy("db", 1, named("data", false));
        assertThatThrownBy(() -> deploy("db", 1, named("typo", false)))
                .hasMessageContaining("where its data is /shop/data");
        deploy("db", 1, OWN);

        assertThat(tasks("db").get(0).volumes().get(0).persistenceId())
                .as("the way back")
                .isEqualTo(volume);
        assertThat(cluster.master.destroyed()).isEmpty();
    }

    @Test
    void volumesCanBeAddedToARunningAppAndDroppedAgain() {
        deploy("db", 1, OWN);
        String first = volumes().get(0).persistenceId();
        deploy(
                "db",
                1,
                OWN + "," + OWN.replace("data", "archive") + ","
                        + named("files", false).replace("'data'", "'files'"));
        assertThat(volumes())
                .hasSize(3)
                .allMatch(one -> nodes("db").contains(one.agentId().value()));
        assertThatThrownBy(() -> deploy("db", 1, OWN)).hasMessageContaining("without its data at archive");
        put("db", 1, OWN, ",'labels':{'SLIPWAY_SCRATCH':'archive,files'}");
        settle();
        assertThat(tasks("db").get(0).volumes())
                .extracting(PersistentVolume::persistenceId)
                .containsExactly(first);
        assertThat(volumes()).hasSize(3);
    }

    @Test
    void anAppWithoutVolumesDoesNotDestroyThoseOfItsPredecessor() {
        deploy("db", 1, OWN);
        remove("db", false);
        put("db", 1, "", ",'labels':{'SLIPWAY_SCRATCH':'data'}");
        settle();
        remove("db", false);
        assertThat(cluster.master.destroyed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {OWN, HOST, "{'containerPath':'data','named':{'name':'data'}}"})
    void theUsersOfALostNodeWaitForAPerson(String volume) {
        deploy("db", 1, volume);
        cluster.master.remove(nodes("db").get(0));
        assertThat(whyItWaits()).contains("slipway volume remove");
        cluster.crashAndRestart();
        assertThat(whyItWaits()).contains("slipway volume remove");
        assertThat(tasks("db")).isEmpty();

        cluster.giveUpLostVolumes();
        cluster.until(() -> cluster.running("/shop/db") == 1);
    }

    @Test
    void lostVolumesAreSpreadOverTheNodesThatAppsMayUse() {
        deploy("db", 1, OWN);
        deploy("cache", 1, OWN);
        deploy("api", 1, named("files", true));
        deploy("gone", 1, named("unused", true));
        remove("gone", false);
        List.of("a", "b", "c").forEach(cluster.master::remove);
        cluster.until(() -> volumes().stream().allMatch(VolumeLocation::lost));
        VolumeLocation unused = volumes().stream()
                .filter(one -> "/shop/unused".equals(one.name()))
                .findFirst()
                .orElseThrow();
        cluster.master.agent("public", "cpus(slave_public):4;mem(slave_public):8192;disk(slave_public):1000", "");
        assertThatThrownBy(() -> recover(unused)).hasMessageContaining("is public or reserved");

        cluster.master.agent("large", "cpus:8;mem:4096;disk:1000;ports:[31000-31099]");
        cluster.master.agent("small", "cpus:4;mem:1024;disk:1000;ports:[31000-31099]");
        volumes().forEach(this::recover);
        assertThat(volumes())
                .map(one -> one.agentId().value())
                .containsExactlyInAnyOrder("large", "large", "small", "small");
    }

    private void recover(VolumeLocation lost) {
        CompletableFuture<Fleet> asked = new CompletableFuture<>();
        cluster.master.fleet(asked::complete);
        Fleet fleet = cluster.await(asked);
        List<Node> nodes = fleet.agents().stream().map(Node::of).toList();
        List<VolumeLocation> copies = decide(all -> all.relocate(List.of(lost), fleet, nodes, "0a1b2c3d"));
        VolumeHolds.Hold hold = decide(all -> all.holdFor(lost, "it is restored"));
        var unused = decide(all -> all.stop(hold));
        cluster.until(() -> decide(all -> all.isStopped(hold)));
        assertThat(this.<List<VolumeLocation>>decide(all -> all.exchange(hold, copies)))
                .hasSize(1);
    }

    @Test
    void aReplicatedServiceReplacesANodeButNotItsLastCopy() {
        put("db", 2, OWN, ",'labels':{'SLIPWAY_SERVICE_PLANS':'{}'},'constraints':[['hostname','UNIQUE']]");
        settle();
        String first = nodes("db").get(0);
        cluster.master.remove(first);
        cluster.until(() -> cluster.running("/shop/db") == 2 && !nodes("db").contains(first));

        nodes("db").forEach(cluster.master::remove);
        cluster.until(() -> volumes().stream().anyMatch(VolumeLocation::lost));
    }

    @Test
    void writersOfAHostPathReturnToTheirNodes() {
        deploy("db", 2, HOST);
        List<String> before = nodes("db");
        put("db", 2, HOST, ",'env':{'A':'b'}");
        settle();
        remove("db", false);
        deploy("other", 7, "");
        deploy("db", 2, HOST);
        assertThat(nodes("db")).isEqualTo(before);

        cluster.master.drain(before.get(0));
        cluster.advance(Duration.ofMinutes(1));
        assertThat(nodes("db")).isEqualTo(before);
        put("db", 2, HOST, ",'labels':{'SLIPWAY_MOVABLE':'true'}");
        settle();
        assertThat(nodes("db")).hasSize(2).doesNotContain(before.get(0));
        assertThat(volumes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/nfs/db", "/var/run/docker.sock"})
    void otherHostPathsBindToNoNode(String path) {
        deploy("db", 1, HOST.replace("/srv/db", path));
        String first = nodes("db").get(0);
        cluster.master.drain(first);
        cluster.until(() -> cluster.running("/shop/db") == 1 && !nodes("db").contains(first));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anExternalVolumeWaitsForItsFirstWriter(boolean nodeReturns) {
        deploy("db", 1, EBS);
        put("db", 1, EBS, ",'env':{'A':'b'}");
        cluster.until(() -> {
            assertThat(tasks("db")).hasSizeLessThan(2);
            return cluster.snapshot().deployments().isEmpty();
        });
        String first = nodes("db").get(0);
        cluster.master.lose(first);
        assertThat(whyItWaits()).contains("may still write to external volume v", "slipway node remove " + first);
        cluster.takeSnapshots();
        cluster.crashAndRestart();
        assertThat(whyItWaits()).contains("may still write");

        if (nodeReturns) {
            cluster.master.bringBack(first);
        } else {
            cluster.master.remove(first);
        }
        cluster.until(() -> cluster.running("/shop/db") == 1);
        assertThat(tasks("db")).hasSize(1);
    }

    @Test
    void aLocalVolumeOfTheEngineIsAdoptedAndNeverWiped() {
        deploy("db", 1, EBS.replace("ebs", "local"));
        remove("db", true);
        assertThat(volumes()).extracting(VolumeLocation::engine).containsExactly("v");

        decide(all -> all.naming().rename(volumes().get(0).persistenceId(), "/shop/data"));
        deploy("db", 1, named("data", false));
        assertThat(tasks("db").get(0).namedVolumes().get(0).engine()).isEqualTo("v");
    }

    @ParameterizedTest
    @CsvSource({"files, 2, set shared to true", "/other/files, 1, is not within it", "../files, 1, expected a name"})
    void refusesMountsThatCannotWork(String name, int instances, String why) {
        assertThatThrownBy(() -> deploy("db", instances, named(name, false))).hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNewUserOfAVolumeNeedsAccessToTheOthersEvenBeforeTheyRun(int instances) {
        deploy("admin", instances, named("files", true));
        deploy("other", 1, named("logs", true));
        List<String> asked = new ArrayList<>();
        ChangeReview review = new ChangeReview() {
            @Override
            public void check(Group before, Group after) {}

            @Override
            public void checkVolumesOf(RunSpec other) {
                asked.add(other.id().toString());
            }
        };
        String app = "{'cmd':'sleep 1','container':{'type':'MESOS','volumes':[" + named("files", true) + "]}}";

        cluster.await(cluster.api()
                .updateApps(
                        List.of(TestCluster.update("/shop/new", app)),
                        SchedulerApi.AppMode.PUT_PARTIAL,
                        new SchedulerApi.Options(false, false, null, review)));

        assertThat(asked).containsOnly("/shop/admin");
    }
}

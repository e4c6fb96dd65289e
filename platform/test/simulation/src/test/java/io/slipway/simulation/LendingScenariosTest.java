package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.allocator.Quota;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Apps, pods and jobs borrow on four agents with 6 CPUs each. */
class LendingScenariosTest {
    private final CombinedCluster cluster = new CombinedCluster(1);
    private final double mem = cluster.world.agents().get(0).total().amount(Resources.MEM);
    private double ownersUse = 0.1;

    LendingScenariosTest() {
        cluster.world.agents().forEach(agent -> agent.lend(this::use, Duration.ofSeconds(1)));
    }

    private SimulatedLending.Use use(TaskInfo task) {
        double share = Revocable.isIn(task.resources()) ? 1 : ownersUse;
        Resources size = Revocable.plain(task.resources());
        return new SimulatedLending.Use(share * size.amount(Resources.CPUS), share * size.amount(Resources.MEM));
    }

    private void post(String path, String json) {
        var answer = cluster.send("POST", path, json.replace('\'', '"'));
        assertThat(answer.status()).as(answer.text()).isEqualTo(201);
        cluster.world.pass(Duration.ofSeconds(5));
    }

    private void bookEverything() {
        post("/v2/apps", "{'id':'/web','cmd':'work','cpus':6,'mem':" + mem + ",'instances':4}");
    }

    private void borrowInEveryWay() {
        post(
                "/v2/apps",
                "{'id':'/app','cmd':'work','cpus':4,'mem':512,'revocable':true,'portDefinitions':[{'port':0}]}");
        String container = "'exec':{'command':{'shell':'work'}},'resources':{'cpus':1,'mem':256}}";
        post(
                "/v2/pods",
                "{'id':'/pod','scheduling':{'revocable':true},'containers':[{'name':'a'," + container + ",{'name':'b',"
                        + container + "]}");
        post("/v1/jobs", "{'id':'job','run':{'cmd':'work','cpus':4,'mem':512,'revocable':true}}");
        post("/v1/jobs/job/runs", "{}");
    }

    private List<TaskId> tasks(boolean borrowers) {
        return cluster.processes().stream()
                .map(process -> process.task().info())
                .filter(task -> Revocable.isIn(task.resources()) == borrowers)
                .map(TaskInfo::taskId)
                .toList();
    }

    @Test
    void borrowersRunOnAnEmptyClusterAndKeepNobodyOut() {
        borrowInEveryWay();
        assertThat(tasks(true)).hasSize(4);

        bookEverything();
        assertThat(tasks(false)).hasSize(4);
        assertThat(tasks(true)).isEmpty();
    }

    @Test
    void borrowersUseWhatIsIdleUntilItsOwnersNeedIt() {
        bookEverything();
        borrowInEveryWay();
        assertThat(tasks(true)).as("while the owners warm up").isEmpty();
        cluster.world.pass(Duration.ofSeconds(15));
        assertThat(tasks(true)).hasSize(4);
        List<TaskId> owners = tasks(false);

        ownersUse = 0.96;
        cluster.world.pass(Duration.ofMinutes(1));
        assertThat(tasks(true)).isEmpty();
        assertThat(tasks(false)).isEqualTo(owners);
        assertThat(cluster.send("GET", "/v2/queue", "").text()).contains("no agent has idle CPUs and memory to lend");
        assertThat(cluster.send("GET", "/v1/jobs/job/runs", "").text()).contains("to lend");

        ownersUse = 0.1;
        cluster.world.pass(Duration.ofMinutes(8));
        assertThat(tasks(true)).as("the job too, although it has no retries").hasSize(4);
    }

    @Test
    void aRoleBorrowsUpToItsLimitBesideWhatItHasBooked() {
        post("/v2/groups", "{'id':'/lab','enforceRole':true}");
        Quota quota = new Quota(Map.of(), Map.of(Resources.CPUS, Value.Scalar.of(2)));
        assertThat(cluster.ask(leader -> leader.node().master().changeQuotas(Map.of("lab", quota), false)))
                .contains("");
        post("/v2/apps", "{'id':'/lab/web','cmd':'work','cpus':2}");
        post(
                "/v2/apps",
                "{'id':'/lab/batch','cmd':'work','cpus':1,'disk':1,'instances':5,"
                        + "'revocable':true,'portDefinitions':[{'port':0}]}");

        assertThat(tasks(false)).hasSize(1);
        assertThat(tasks(true)).hasSize(2);
        assertThat(cluster.send("GET", "/v2/queue", "").text())
                .contains("role lab may borrow cpus:2 and has borrowed 2");
    }

    @Test
    void aBorrowerPreemptsNobodyWhateverItsPriority() {
        ownersUse = 1;
        post(
                "/v2/apps",
                "{'id':'/low','cmd':'work','cpus':6,'instances':4,'priority':0,"
                        + "'upgradeStrategy':{'minimumHealthCapacity':0}}");
        List<TaskId> owners = tasks(false);
        post("/v2/apps", "{'id':'/high','cmd':'work','cpus':1,'priority':900,'revocable':true}");
        post("/v1/jobs", "{'id':'job','run':{'cmd':'work','cpus':1,'mem':32,'priority':900,'revocable':true}}");
        post("/v1/jobs/job/runs", "{}");
        cluster.world.pass(Duration.ofSeconds(30));

        assertThat(tasks(false)).hasSize(4).isEqualTo(owners);
    }

    @Test
    void theOldVersionOfACanaryBorrowsAgainAfterAnEviction() {
        post("/v2/apps", "{'id':'/web','cmd':'work','cpus':1,'mem':" + (mem - 64) + ",'instances':4}");
        cluster.world.pass(Duration.ofSeconds(40));
        String app = "{'id':'/app','cmd':'work','cpus':1,'instances':2,'portDefinitions':[{'port':0}],";
        post("/v2/apps", app + "'mem':512,'revocable':true}");
        post(
                "/slipway/v1/releases",
                "{'strategy':'canary','steps':[{'weight':50,'approval':true}],'apps':[" + app
                        + "'mem':32,'revocable':false}]}");
        assertThat(tasks(true)).hasSize(2);
        assertThat(tasks(false)).hasSize(5);

        ownersUse = 1;
        cluster.world.pass(Duration.ofSeconds(10));
        assertThat(tasks(true)).isEmpty();
        ownersUse = 0.1;
        cluster.world.pass(Duration.ofMinutes(8));
        assertThat(tasks(true)).hasSize(2);
        assertThat(tasks(false)).as("the canary still runs").hasSize(5);
    }
}

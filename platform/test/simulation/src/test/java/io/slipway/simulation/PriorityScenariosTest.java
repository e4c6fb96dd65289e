package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.scheduler.release.ReleaseStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Apps, pods and jobs with priorities, on four agents with 6 CPUs each. A task takes up to 2 s to stop. */
class PriorityScenariosTest {
    private static final String VOLUME =
            ",'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':10}}]}";

    private final CombinedCluster cluster = new CombinedCluster(1);
    private final List<String> killed = new ArrayList<>();

    PriorityScenariosTest() {
        KillBudget budget = cluster.world.masters().killBudget();
        budget.watch(task -> {
            killed.add(task.value());
            budget.allowOneLike(task);
        });
    }

    private void send(String method, String path, String json) {
        var answer = cluster.send(method, path, json.replace('\'', '"'));
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
    }

    private String get(String path) {
        return cluster.send("GET", path, "").text();
    }

    private void pass(int seconds) {
        cluster.world.pass(Duration.ofSeconds(seconds));
    }

    private static String app(String id, int priority, int instances, double cpus, double capacity, String more) {
        return "{'id':'%s','cmd':'work','mem':32,'priority':%d,'instances':%d,'cpus':%s,'backoffSeconds':300,'upgradeStrategy':{'minimumHealthCapacity':%s}%s}"
                .formatted(id, priority, instances, cpus, capacity, more);
    }

    private void start(String app) {
        send("POST", "/v2/apps", app);
        pass(4);
    }

    private void run(String job, String fields) {
        send(
                "POST",
                "/v1/jobs",
                "{'id':'%s','labels':{'%s':'60000'},'run':{'cmd':'work',%s}}"
                        .formatted(job, SimulatedTask.LIFETIME_LABEL, fields));
        send("POST", "/v1/jobs/" + job + "/runs", "{}");
        pass(4);
    }

    private List<String> hosts(String prefix) {
        return cluster.processes().stream()
                .filter(process ->
                        process.id().startsWith(prefix) && !process.task().isEnding())
                .map(process -> process.agent().hostname())
                .toList();
    }

    @Test
    void anAppGetsTheRoomOfItsVictimsWhichReturnWithoutBackoff() {
        start(app("low", 10, 30, 1, 0, ""));
        start("{'id':'plain','cmd':'work','cpus':1}");
        start(app("high", 900, 5, 2, 1, ""));

        assertThat(hosts("high")).hasSize(5);
        assertThat(killed).hasSize(10);
        assertThat(get("/v2/queue")).contains("Preempted for /high (priority 900); this task has priority 10");
        send("DELETE", "/v2/apps/high?force=true", "");
        pass(4);
        assertThat(hosts("low").size() + hosts("plain").size()).isEqualTo(24);
    }

    @Test
    void healthCapacityHoldsAgainstAppsJobsAndADeploymentAtOnce() {
        start(app("low", 10, 24, 1, 0.75, ""));
        send("POST", "/v2/apps", app("high", 900, 5, 1, 1, ""));
        cluster.world.pass(Duration.ofMillis(60));
        send("POST", "/v2/apps/low/restart", "");
        send("POST", "/v1/jobs", "{'id':'job','run':{'cmd':'work','cpus':3,'priority':800}}");
        send("POST", "/v1/jobs/job/runs", "{}");
        for (int i = 0; i < 300; i++) {
            cluster.world.pass(Duration.ofMillis(100));
            assertThat(hosts("low")).hasSizeGreaterThanOrEqualTo(18);
        }
        assertThat(hosts("high")).hasSize(5);
        assertThat(get("/v1/jobs/job/runs")).contains("could preempt /low", "minimumHealthCapacity");
    }

    @Test
    void volumesAndTheDefaultHealthCapacityProtectAndLabelsGiveNoPriority() {
        start(app("store", 0, 2, 6, 0, VOLUME));
        start("{'id':'usual','cmd':'work','cpus':6,'priority':0}");
        start("{'id':'labelled','cmd':'work','cpus':6,'labels':{'SLIPWAY_PRIORITY':'0'}}");
        start(app("high", 900, 1, 1, 1, ""));

        assertThat(killed).isEmpty();
        assertThat(get("/v2/queue")).contains("could preempt /usual, but that cannot spare more instances");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'constraints':[['hostname','UNIQUE']]|4|4",
                "'constraints':[['hostname','IS','agent-2']]|6|1",
                "'constraints':[['hostname','CLUSTER']]|6|1",
                "'constraints':[['hostname','MAX_PER','2']]|8|4",
                "'constraints':[['hostname','GROUP_BY','4']]|9|4",
                "'constraints':[['hostname','GROUP_BY','2']]|9|2",
                "'requirePorts':true,'portDefinitions':[{'port':31000}]|4|4",
                "'acceptedResourceRoles':['slave_public']|0|0",
                "'labels':{'SLIPWAY_JDK':'99'}|0|0",
                "'revocable':true|0|0"
            })
    void preemptsOnlyWhereAnInstanceThenFits(String rule, int placed, int agents) {
        start(app("low", 10, 24, 1, 0, ""));
        start(app("high", 900, 9, 1, 1, "," + rule));
        pass(30);

        assertThat(hosts("high")).hasSize(placed).hasSameSizeAs(killed);
        assertThat(Set.copyOf(hosts("high"))).hasSize(agents);
    }

    @Test
    void anInstanceWithDataPreemptsOnTheAgentWithIt() {
        start(app("low", 10, 24, 1, 0, ""));
        start(app("store", 900, 1, 2, 0, VOLUME));
        List<String> home = hosts("store");
        send("PATCH", "/v2/apps/store", "{'instances':0}");
        pass(60);
        assertThat(hosts("low")).hasSize(24);
        killed.clear();

        send("PATCH", "/v2/apps/store", "{'instances':1}");
        pass(4);
        assertThat(hosts("store")).hasSize(1).isEqualTo(home);
        assertThat(killed).hasSize(2);
    }

    @Test
    void podsGoAndComeAsAWhole() {
        String part = "'exec':{'command':{'shell':'work'}},'resources':{'cpus':2.9,'mem':32}}";
        String pod =
                "{'id':'%s','scaling':{'instances':%d},'scheduling':{'priority':%d,'upgrade':{'minimumHealthCapacity':0.5}},'containers':[{'name':'a',%s,{'name':'b',%s]}";
        send("POST", "/v2/pods", pod.formatted("low", 4, 10, part, part));
        pass(4);
        start(app("app", 900, 1, 1, 1, ""));
        assertThat(hosts("low")).hasSize(6);

        send("POST", "/v2/pods", pod.formatted("high", 2, 500, part, part));
        pass(20);
        assertThat(hosts("high")).hasSize(2);
        assertThat(killed).hasSize(4);
    }

    @Test
    void aPreemptedRunStartsAgainAlthoughItsJobNeverRestarts() {
        start("{'id':'plain','cmd':'work','cpus':6,'instances':3}");
        run("low", "'cpus':6,'priority':1");
        run("high", "'cpus':6,'priority':2");
        assertThat(hosts("high")).hasSize(1);
        pass(125);

        assertThat(get("/v1/jobs/low?embed=history"))
                .contains(
                        "\"successCount\":1,\"failureCount\":0",
                        "interrupted once",
                        "Preempted for /high (priority 2)");
    }

    @Test
    void evictedAppsAndRunsComeBackAtOnce() {
        cluster.world
                .agents()
                .forEach(agent -> agent.lend(task -> new SimulatedLending.Use(0, 1), Duration.ofSeconds(1)));
        start("{'id':'app','cmd':'work','revocable':true,'backoffSeconds':300}");
        run("job", "'revocable':true");
        cluster.processes().forEach(process -> process.task().evict("Evicted for memory"));
        pass(5);

        assertThat(cluster.processes())
                .hasSize(2)
                .allMatch(process -> process.id().endsWith(".2"));
        assertThat(get("/v1/jobs/job/runs")).contains("Evicted for memory");
    }

    @Test
    void whatBecomesFreeGoesToTheHighestPriority() {
        start("{'id':'plain','cmd':'work','cpus':6,'instances':4}");
        start(app("low", 10, 1, 6, 1, ""));
        run("middle", "'cpus':6,'priority':20");
        start(app("high", 30, 1, 6, 1, ""));
        int left = 4;
        for (String next : List.of("high", "middle", "low")) {
            send("PATCH", "/v2/apps/plain", "{'instances':" + --left + "}");
            pass(5);
            assertThat(hosts(next)).as(next).hasSize(1);
        }
        assertThat(killed).allMatch(task -> task.startsWith("plain"));
    }

    @Test
    void preemptionDoesNotFailARelease() {
        send("POST", "/slipway/v1/releases", "{'apps':[" + app("low", 10, 24, 1, 0, "") + "]}");
        pass(1);
        run("high", "'cpus':6,'priority':900");
        assertThat(killed).hasSize(6);
        assertThat(cluster.leader()
                        .orElseThrow()
                        .node()
                        .apps()
                        .releases()
                        .get(0)
                        .status()
                        .state())
                .isEqualTo(ReleaseStatus.State.DEPLOYING);
        pass(90);
        assertThat(cluster.leader()
                        .orElseThrow()
                        .node()
                        .apps()
                        .releases()
                        .get(0)
                        .status()
                        .state())
                .isEqualTo(ReleaseStatus.State.LIVE);
    }

    @ParameterizedTest
    @ValueSource(ints = {110, 150, 1000})
    void aFailoverInBetweenCostsNoFurtherVictimAndNoRun(int afterMs) {
        run("job", "'cpus':6,'priority':1");
        start(app("low", 10, 3, 6, 0, ""));
        send("POST", "/v2/apps", app("high", 900, 2, 6, 1, ""));
        cluster.world.pass(Duration.ofMillis(afterMs));
        cluster.leader().orElseThrow().node().crash();
        pass(45);

        assertThat(hosts("high")).hasSize(2);
        assertThat(killed).hasSize(2);
        assertThat(get("/v1/jobs/job/runs")).contains("interrupted once");
        assertThat(get("/v2/queue")).contains("Preempted for /high");
    }
}

package io.slipway.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The team bank has the exclusive pool safe with one node; the cluster's first node is in no pool. */
class TeamPoolsTest {
    private static final String VOLUME =
            "{'cmd':'db','container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':5}}]}}";
    private static PolicyCluster cluster;
    private static RecordingAgent safe;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = PolicyCluster.start(folder, true);
        cluster.addDeveloper("bob", "/bank");
        cluster.admin("slipway team create bank --cpus 5000");
        put("/bank/db", VOLUME);
        cluster.agent.await("/bank/db", 1);
        put("/bank/wiki", mounting("pages"));
        cluster.agent.await("/bank/wiki", 1);
        safe = cluster.addAgent("localhost", ";pool:safe");
        cluster.admin("slipway team update bank --pool safe --exclusive");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void put(String app, String body) {
        cluster.ok("admin", "PUT", "/v2/apps" + app + "?force=true", body);
    }

    private static String forecast(String definition) {
        return cluster.ok("admin", "POST", "/slipway/v1/capacity/fit", definition);
    }

    @Test
    void appsPodsAndJobsStartWhereTheForecastSays() {
        String app = "{'id':'/bank/web','cmd':'work','instances':4}";
        assertThat(forecast(app)).contains("4 instances on localhost (4)");
        assertThat(forecast(app.replace("bank", "ops"))).contains("4 instances on 127.0.0.1 (4)");
        cluster.ok("admin", "PUT", "/v2/apps", "[" + app + "," + app.replace("bank", "ops") + "]");
        cluster.ok(
                "bob",
                "POST",
                "/v2/pods",
                "{'id':'/bank/pod','scaling':{'kind':'fixed','instances':2},"
                        + "'containers':[{'name':'a','exec':{'command':{'shell':'work'}},'resources':{'cpus':1,'mem':32}}]}");
        cluster.ok("bob", "POST", "/v1/jobs", "{'id':'bank.job','run':{'cmd':'work','cpus':1,'mem':32}}");
        cluster.ok("bob", "POST", "/v1/jobs/bank.job/runs", "{}");
        safe.await("/bank/web", 4);
        safe.await("/bank/pod", 2);
        safe.await("/bank/job", 1);
        cluster.agent.await("/ops/web", 4);
    }

    @Test
    void onlyOperatorsRunOnEveryNodeOfTheCluster() {
        put("/bank/each", "{'cmd':'work','everyNode':true}");
        put("/ops/each", "{'cmd':'work','everyNode':true}");
        safe.await("/bank/each", 1);
        safe.await("/ops/each", 1);
        cluster.agent.await("/ops/each", 1);
        assertThat(cluster.agent.at("/bank/each")).isEmpty();
    }

    @Test
    void dataOutsideThePoolIsNotStranded() {
        assertThat(cluster.admin("slipway team show bank"))
                .contains("safe, with 1 node, kept", "/bank/db on 127.0.0.1", "volume move");
        put("/bank/db", "{'cmd':'db 2','instances':2}");
        assertThat(cluster.agent.await("/bank/db", 2).volumes())
                .isEqualTo(cluster.agent.await("/bank/db", 1).volumes());
        safe.await("/bank/db", 1);
        assertThat(cluster.cli("bob", "slipway volume create /bank/files --node 127.0.0.1")
                        .text())
                .contains("is not in the pool safe");
    }

    private static String mounting(String... names) {
        return "{'cmd':'work','container':{'type':'MESOS','volumes':"
                + Stream.of(names)
                        .map("{'containerPath':'%1$s','mode':'RW','named':{'name':'%1$s'}}"::formatted)
                        .toList()
                + "}}";
    }

    @Test
    void aNewNamedVolumeIsInThePoolUnlessItJoinsEarlierData() {
        put("/bank/wiki", mounting("pages", "images"));
        put("/bank/blog", mounting("posts"));
        cluster.agent.await("/bank/wiki", 2);
        safe.await("/bank/blog", 1);
    }

    @Test
    void aFrameworkIsOnlyOfferedItsPool() {
        put("/bank/model", "{'cmd':'work','portDefinitions':[]}");
        try (ForeignFramework framework =
                new ForeignFramework(cluster, "bob", ForeignFramework.info("bank-spark", "bank/spark", Map.of()))) {
            for (int task = 1; task <= 3; task++) {
                assertThat(framework.launch("bank_spark@" + task, safe.await("/bank/model", 1), same -> same))
                        .isEmpty();
                safe.await("/bank/spark", task);
            }
        }
    }

    @Test
    void workWaitsForItsPoolAndPreemptsNothingElsewhere() {
        assertThat(cluster.cli("admin", "slipway team create lab --pool gpu").text())
                .contains("No node has the attribute pool:gpu", "--force");
        cluster.admin("slipway team create lab --pool gpu --force");
        cluster.admin("slipway policy allow /lab priority=500");
        put("/ops/low", "{'cmd':'work','cpus':600,'priority':1,'upgradeStrategy':{'minimumHealthCapacity':0}}");
        var low = cluster.agent.await("/ops/low", 1).taskId();
        String app = "{'id':'/lab/big','cmd':'work','cpus':600,'priority':500}";
        String why = "is not in the pool gpu, to which the team lab is bound";
        assertThat(forecast(app)).contains("does not fit", why);
        put("/lab/big", app);
        Await.until(
                "the reasons",
                () -> Stream.of(why, "too little to preempt")
                        .allMatch(cluster.ok("admin", "GET", "/v2/queue", "")::contains));
        assertThat(cluster.agent.killed).doesNotContain(low);
        cluster.admin("slipway team update lab --pool safe");
        safe.await("/lab/big", 1);
    }
}

package io.slipway.overview.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.allocator.Quota;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.Sight;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Most forecasts are followed by the real deployment, which must agree. */
class CapacityApiTest {
    private static final String VOLUME =
            "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':600}}]}";
    private static final String HALF = "'upgradeStrategy':{'minimumHealthCapacity':0.5}";
    private static final String ON_BIG = "'preferences':[{'constraint':['hostname','IS','big']}]";

    private final CapacityCluster cluster = new CapacityCluster();
    private final CapacityCluster.Machine big = cluster.agent("big", 4, "rack:a");
    private final CapacityCluster.Machine small = cluster.agent("small", 2, "rack:b");

    static Stream<Arguments> changes() {
        return Stream.of(
                Arguments.of("'instances':0", "'instances':6", true, "6 instances on big (4), small (2)"),
                Arguments.of("'instances':0", "'instances':2,'cpus':3", false, "room for 1 of 2 instances"),
                Arguments.of("'instances':0", "'instances':3,'constraints':[['rack','UNIQUE']]", false, "rack UNIQUE"),
                Arguments.of("'instances':6", "'instances':6", true, "no instance has to start"),
                Arguments.of("'instances':5", "'instances':7", false, "room for 1 of 2 instances"),
                Arguments.of("'instances':5", "'instances':5,'mem':64", true, "5 instances"),
                Arguments.of("'instances':6", "'instances':6,'mem':64", false, "no room beside the old instances"),
                Arguments.of("'instances':6", "'instances':6,'mem':64," + HALF, true, "6 instances"),
                Arguments.of("'everyNode':true", "'everyNode':true,'cpus':2", true, "big (1), small (1)"),
                Arguments.of("'instances':2," + VOLUME, "'instances':2,'cpus':2," + VOLUME, true, "big (1), small (1)"),
                Arguments.of("'instances':2," + VOLUME, "'instances':3," + VOLUME, false, "disk"));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void forecastsAChange(String before, String after, boolean fits, String words) {
        cluster.deploy(app("/web", before));

        agrees(app("/web", after), fits, words);
    }

    @Test
    void aStagedReleaseNeedsRoomForBothVersionsAndKeepsTheNumberOfInstances() {
        cluster.deploy(app("/web", "'instances':4"));

        assertThat(cluster.ask(CapacityCluster.fitRequest("?staged=true", app("/web", "'mem':64")), 200)
                        .toString())
                .contains("room for 2 of 4 instances");
    }

    @Test
    void anInstanceWithDataOnlyFitsWhereThatIs() {
        cluster.deploy(app("/db", "'constraints':[['rack','IS','b']]," + VOLUME));
        cluster.deploy(app("/db", "'instances':0," + VOLUME));
        cluster.deploy(app("/other", "'cpus':2,'constraints':[['rack','IS','b']]"));

        agrees(app("/db", "'instances':1," + VOLUME), false, "can only run on small");
    }

    @Test
    void readsGroupsPodsAndJobs() {
        assertThat(cluster.fit("{'id':'/shop','apps':[" + app("a", "'cpus':3") + "],'groups':[{'id':'in','apps':["
                                + app("b", "'cpus':3") + "]}]}")
                        .findValuesAsText("summary"))
                .containsExactly(
                        "/shop/a fits: 1 instance on big (1)", "/shop/in/b does not fit: room for 0 of 1 instance");
        assertThat(cluster.fit("{'id':'/pod','containers':[{'name':'c','resources':{'cpus':3,'mem':32},"
                                + "'exec':{'command':{'shell':'run'}}}]}")
                        .toString())
                .contains("/pod fits: 1 instance on big");
        String pod = "{'id':'p','containers':[{'name':'c','resources':{'cpus':3,'mem':32},"
                + "'exec':{'command':{'shell':'run'}}}]}";
        assertThat(cluster.fit("{'id':'/shop','pods':[" + pod + "]}").toString())
                .contains("/shop/p fits");
        assertThat(cluster.fit("[" + pod + "," + app("a", "'cpus':3") + "]").toString())
                .contains("/a fits", "/p does not fit");
        assertThat(cluster.fit("{'id':'a.job','run':{'cmd':'run','preferences':[{'constraint':['rack','IS','b']}]}}")
                        .toString())
                .contains("a.job fits: 1 instance on small");
        assertThat(cluster.report("").at("/cluster/tasks").asInt()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[]",
                "{'id':'/','cmd':'run'}",
                "{'id':'/a'}",
                "{'id':'/a','apps':[]}",
                "{'run':{}}",
                "{'id':'/web/below','cmd':'run'}"
            })
    void refusesWhatIsNotValid(String definition) {
        cluster.deploy(app("/web", "'instances':0"));

        assertThat(cluster.ask(CapacityCluster.fitRequest("", definition), 422).path("details"))
                .isNotEmpty();
    }

    @Test
    void quotasCount() {
        cluster.await(cluster.master.changeQuotas(
                Map.of("shop", new Quota(Map.of("cpus", Value.Scalar.of(2)), Map.of("cpus", Value.Scalar.of(2)))),
                false));
        cluster.deploy(app("/one", ON_BIG));
        assertThat(cluster.report("").path("without").toString()).contains("kept for the guarantees of other roles");

        agrees(app("/web", "'instances':4"), false, "the guarantees of other roles");
        cluster.deploy(app("/web", "'instances':0"));
        agrees(app("/shop/web", "'role':'shop','instances':3"), false, "the quota of shop allows 0 CPUs more");
    }

    @ParameterizedTest
    @CsvSource({"500,3,true,by preempting 3 of /batch", "500,4,false,room for 3 of 4", "10,1,false,room for 0 of 1"})
    void saysWhatItWouldPreempt(int priority, int instances, boolean fits, String words) {
        cluster.deploy(app("/batch", "'instances':6,'priority':10," + HALF));

        agrees(app("/web", "'priority':" + priority + ",'instances':" + instances), fits, words);
    }

    @Test
    void anAppOnEveryNodePreemptsOnEachAndAlsoToGrow() {
        cluster.deploy(app("/batch", "'instances':6,'priority':10,'upgradeStrategy':{'minimumHealthCapacity':0}"));

        agrees(app("/logs", "'priority':900,'everyNode':true"), true, "by preempting 2 of /batch");
        assertThat(small.commands()).containsExactly("run /batch", "run /logs");
        agrees(app("/logs", "'priority':900,'everyNode':true,'cpus':2"), true, "by preempting 2 of /batch");
        assertThat(small.commands()).containsExactly("run /logs");
        assertThat(big.commands()).containsExactly("run /batch", "run /batch", "run /logs");
    }

    @Test
    void agentsThatShareAHostNameEachGetAnInstance() {
        CapacityCluster.Machine twin = cluster.agent("small", 2, "");

        agrees(app("/logs", "'everyNode':true"), true, "big (1), small (2)");
        assertThat(twin.commands()).containsExactly("run /logs");
        cluster.ask(HttpRequest.get("/slipway/v1/capacity?without=small"), 400);
    }

    @Test
    void aPublicAgentWithRoomIsNotNamedAsAReason() {
        cluster.agent("edge", 4, "", "slave_public");

        assertThat(text(cluster.fit(
                        app("/logs", "'everyNode':true,'cpus':3,'acceptedResourceRoles':['*','slave_public']"))))
                .contains(
                        "hosts:{big:1,edge:1}",
                        "reasons:[agent small has 2 CPUs free, 1 less than the 3 the app needs]");
    }

    @Test
    void showsWhatIsBookedUsedAndLent() {
        cluster.deploy(app("/shop/web", "'instances':3,'cpus':2,'mem':256"));
        big.report(0.1, 100, Duration.ofHours(1), "cpus:3;mem:1024");
        JsonNode report = cluster.report("");

        assertThat(report.at("/cluster/unmeasured").asInt()).isEqualTo(1);
        assertThat(text(report.at("/cluster/cpus"))).isEqualTo("{total:6.0,booked:6.0,used:0.2,lendable:3.0,lent:0.0}");
        assertThat(text(report.at("/oversized/0/cpus"))).isEqualTo("{booked:2.0,peak:0.2,suggested:0.25}");
        assertThat(text(report.at("/oversized/0/mem"))).isEqualTo("{booked:256.0,peak:200.0,suggested:256.0}");
        assertThat(cluster.report("?observed=3601").path("oversized")).isEmpty();

        agrees(app("/lab/idle", "'revocable':true,'cpus':3"), true, "on lent resources");
        JsonNode teams = cluster.report("").path("teams");
        assertThat(teams.findValuesAsText("id")).containsExactly("/shop", "/lab");
        assertThat(text(teams.at("/1/cpus"))).contains("booked:0.0", "lent:3.0");

        big.session.close();
        assertThat(text(cluster.report("").path("nodes")))
                .contains("host:big,status:disconnected,tasks:3,unmeasured:3");
    }

    @Test
    void namesWhatDoesNotFitWithoutTheLargestNode() {
        cluster.deploy(app("/logs", "'everyNode':true,'cpus':0.1"));
        cluster.deploy(app("/db", VOLUME + "," + ON_BIG));
        cluster.deploy(app("/web", ON_BIG));
        assertThat(text(cluster.report("").path("without"))).contains("host:big,fits:true", "tied:[/db]");

        cluster.deploy(app("/pair", "'instances':2,'cpus':0.1,'constraints':[['rack','UNIQUE']]"));
        assertThat(cluster.report("").path("without").findValuesAsText("summary"))
                .containsExactly("/web fits: 1 instance on small (1)", "/pair does not fit: room for 0 of 1 instance");
        assertThat(text(cluster.report("?without=small").path("without")))
                .contains("fits:false", "rack UNIQUE", "tied:[]");
        cluster.ask(HttpRequest.get("/slipway/v1/capacity?without=other"), 404);
    }

    @Test
    void tasksOfOtherFrameworksCountForTheirTeamAndMoveBySize() {
        List<Offer> offers = new ArrayList<>();
        FrameworkInfo info = new FrameworkInfo(
                null,
                "spark",
                "",
                List.of("*"),
                Duration.ZERO,
                true,
                "",
                "",
                "",
                Set.of(),
                Map.of("SLIPWAY_PATH", "/lab/spark"));
        SchedulerGateway.Subscription spark = cluster.master
                .schedulerGateway()
                .subscribe(info, Set.of(), new SchedulerGateway.Listener() {
                    @Override
                    public void onEvent(Event event) {
                        offers.addAll(event instanceof Event.Offers some ? some.offers() : List.of());
                    }

                    @Override
                    public void onClosed(String reason) {
                        offers.clear();
                    }
                });
        cluster.pass(Duration.ofSeconds(1));
        Offer offer = offers.stream()
                .filter(one -> one.hostname().equals("big"))
                .findFirst()
                .orElseThrow();
        TaskInfo task = new TaskInfo(
                "executor",
                new TaskId("e1"),
                offer.agentId(),
                Resources.of(3, 64, 0),
                new CommandInfo(List.of(), Map.of(), true, "run", List.of(), null),
                List.of(),
                null,
                null,
                null,
                Map.of(),
                "*");
        spark.call(new Call.Accept(
                List.of(offer.id()), List.of(new Call.Operation.Launch(List.of(task))), Filters.DEFAULT));

        assertThat(text(cluster.report("")))
                .contains("teams:[{id:/lab,tasks:1", "spark does not fit", "agent small has 2 CPUs free");
    }

    @Test
    void hidesTheDefinitionsOfOtherTeams() {
        cluster.deploy(app("/lab/web", "'constraints':[['rack','LIKE','a|private']]"));
        big.report(0.01, 1, Duration.ofHours(1), "");
        Sight shop = new Sight() {
            @Override
            public boolean sees(String path) {
                return path.startsWith("/shop");
            }

            @Override
            public boolean seesTask(String id) {
                return false;
            }
        };

        assertThat(text(cluster.report(""))).contains("private", "suggested");
        assertThat(text(cluster.ask(HttpRequest.get("/slipway/v1/capacity").with(Sight.class, shop), 200)))
                .contains("/lab/web does not fit")
                .doesNotContain("private", "suggested");
        cluster.ask(CapacityCluster.fitRequest("", app("/lab/web", "'mem':1")).with(Sight.class, shop), 403);
    }

    @Test
    @SlowTest
    void worksWithFiveHundredNodes() {
        IntStream.range(2, 500).forEach(i -> cluster.agent("node-" + i, 2, "rack:r" + i % 10));
        assertThat(cluster.deploy(app("/logs", "'everyNode':true,'cpus':0.5"))).isTrue();
        assertThat(cluster.deploy(app("/web", "'instances':501,'preferences':[{'constraint':['rack','GROUP_BY']}]")))
                .isTrue();

        assertThat(cluster.fit(app("/web", "'mem':64")).toString()).contains("/web fits: 501 instances");
        assertThat(text(cluster.report(""))).contains("cluster:{tasks:1001", "/web does not fit: room for 1 of 3");
    }

    private void agrees(String app, boolean fits, String words) {
        JsonNode forecast = cluster.fit(app);
        assertThat(forecast.toString()).contains(words);
        assertThat(forecast.path("fits").asBoolean()).as(forecast.toString()).isEqualTo(fits);
        assertThat(cluster.deploy(app)).as("the deployment ends").isEqualTo(fits);
    }

    private static String app(String id, String fields) {
        return "{'id':'" + id + "','cmd':'run " + id + "'," + fields + "}";
    }

    private static String text(JsonNode json) {
        return json.toString().replace("\"", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'instances':2," + HALF, "'everyNode':true"})
    void aBorrowerLeavesLentRoomToItsNextVersion(String where) {
        List.of(big, small).forEach(agent -> agent.report(0, 0, Duration.ZERO, "cpus:1;mem:128"));
        assertThat(cluster.deploy(app("/idle", "'revocable':true," + where))).isTrue();

        agrees(app("/idle", "'revocable':true,'mem':64," + where), true, "big (1), small (1)");
        assertThat(cluster.report("").at("/cluster/mem/lent").asInt()).isEqualTo(128);
    }

    @Test
    void aBorrowerLeavesNothingToBook() {
        cluster.deploy(app("/web", "'instances':6"));
        List.of(big, small).forEach(agent -> agent.report(0, 0, Duration.ZERO, "cpus:1;mem:128"));
        cluster.deploy(app("/idle", "'revocable':true,'everyNode':true"));

        agrees(app("/idle", "'revocable':false,'everyNode':true"), false, "room for 0 of 2");
        assertThat(cluster.report("").at("/cluster/cpus/lent").asInt())
                .as("no instance stops in vain")
                .isEqualTo(2);
    }
}

package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.Task;
import io.slipway.mesosapi.SchedulerGateway;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** An operator drains agents, and reactivates them before all instances were replaced. */
class DrainTest {
    private static final String AGENT = "cpus:2;mem:1024;disk:10000;ports:[31000-31999]";
    private static final String WEB = "{'cmd':'sleep 100','cpus':1,'mem':32,'instances':4}";

    private final TestCluster cluster = TestCluster.with(AGENT, AGENT);

    private Set<String> begin() {
        cluster.put("/web", WEB);
        cluster.untilDone();
        Set<String> tasks = tasks();
        cluster.master.drain("a1");
        cluster.master.drain("a2");
        cluster.advance(Duration.ofMinutes(1));
        return tasks;
    }

    @Test
    void waitReasonsNameDrainedAgents() {
        Set<String> before = begin();
        assertThat(tasks()).as("no instance is killed without a replacement").isEqualTo(before);
        assertThat(reasons())
                .containsExactly(
                        "agent a1.local is draining by an operator", "agent a2.local is draining by an operator");
    }

    /** All agents are full, so they are not even offered again. */
    @Test
    void aListFromBeforeTheDrainDoesNotCancelIt() {
        cluster.put("/web", "{'cmd':'sleep 100','cpus':1,'mem':32,'instances':4}");
        cluster.untilDone();
        cluster.master.listsNoDrains = true;
        cluster.master.drain("a1");
        cluster.master.drain("a2");
        cluster.advance(Duration.ofMillis(1500));
        cluster.master.listsNoDrains = false;
        cluster.advance(Duration.ofSeconds(10));
        assertThat(cluster.snapshot().queue()).as("replacements wait").isNotEmpty();
    }

    @Test
    void keepsInstancesWhenTheirAgentsAreReactivated() {
        Set<String> before = begin();
        cluster.master.activate("a1");
        cluster.advance(Duration.ofSeconds(5));
        cluster.master.activate("a2");
        cluster.advance(Duration.ofMinutes(2));
        assertThat(tasks()).isEqualTo(before);
        assertThat(cluster.snapshot().queue()).isEmpty();
        assertThat(cluster.snapshot().tasks(id("/web")))
                .extracting(Task::statusMessage)
                .containsOnly("");
        assertThat(cluster.master.tasks.launched("web")).hasSize(4);
    }

    /** The offers arrive before the scheduler asks which agents are in use. */
    @Test
    void launchesNoReplacementsAfterAgentsAreReactivated() {
        cluster.put("/web", "{'cmd':'sleep 100','cpus':0.5,'mem':32,'instances':4}");
        cluster.untilDone();
        Set<String> before = tasks();
        cluster.master.drain("a1");
        cluster.master.drain("a2");
        cluster.advance(Duration.ofSeconds(10));
        cluster.master.activate("a1");
        cluster.master.activate("a2");
        cluster.advance(Duration.ofMinutes(2));
        assertThat(tasks()).isEqualTo(before);
        assertThat(cluster.master.tasks.launched("web")).hasSize(4);
    }

    @Test
    void waitReasonsStartWithOffersThatTheMasterWithholds() {
        cluster.master.reasons = Map.of(
                "*",
                new SchedulerGateway.Withheld("3 agents are offered to framework hoard, for 49 s", false),
                "slave_public",
                new SchedulerGateway.Withheld("not of interest", false));
        cluster.put("/big", "{'cmd':'sleep 100','cpus':3,'mem':32}");
        cluster.advance(Duration.ofSeconds(5));
        assertThat(reasons())
                .containsExactly(
                        "3 agents are offered to framework hoard, for 49 s",
                        "agent a1.local has 2 CPUs free, 1 less than the 3 the app needs",
                        "agent a2.local has 2 CPUs free, 1 less than the 3 the app needs");
        cluster.master.lose("a1");
        cluster.advance(Duration.ofMinutes(2));
        assertThat(reasons()).as("a1 is no longer offered").hasSize(2);
    }

    @Test
    void waitReasonsEndWithThePublicAgentsThatTheAppDoesNotAccept() {
        cluster.master.publicHosts = List.of("edge1", "edge2");
        cluster.put("/big", "{'cmd':'sleep 100','cpus':3,'mem':32}");
        cluster.advance(Duration.ofSeconds(5));
        assertThat(reasons())
                .hasSize(3)
                .endsWith(
                        "agent edge1 and 1 more are public: reserved for apps that ask for a public agent, such as edge");
        cluster.put("/open", "{'cmd':'sleep 100','cpus':3,'mem':32,'acceptedResourceRoles':['*','slave_public']}");
        cluster.advance(Duration.ofSeconds(5));
        assertThat(cluster.snapshot().queue())
                .hasSize(2)
                .filteredOn(item -> item.reasonsInWords().toString().contains("edge1"))
                .hasSize(1);
    }

    private Set<String> tasks() {
        return cluster.snapshot().tasks(id("/web")).stream().map(Task::id).collect(Collectors.toSet());
    }

    private List<String> reasons() {
        return cluster.snapshot().queue().get(0).reasonsInWords();
    }
}

package io.slipway.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.Agent;
import io.slipway.agent.AgentConfig;
import io.slipway.agent.fetch.TaskFetcher;
import io.slipway.agent.lending.Lender;
import io.slipway.agent.logs.forward.ForwardSettings;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drains and full volumes from the command to the process, with a master and an agent in this process. */
class RealAgentTest {
    private static final String HERE = "'constraints':[['hostname','CLUSTER','127.0.0.2']]";

    @TempDir
    Path folder;

    private final ThreadEventLoop loop = new ThreadEventLoop("agent", Clock.system(), 10_000);
    private PolicyCluster cluster;
    private Agent agent;

    @BeforeEach
    void start() throws Exception {
        cluster = PolicyCluster.start(folder, false);
        AgentConfig config = new AgentConfig(
                folder.resolve("agent"),
                "127.0.0.2",
                5051,
                Resources.parse("cpus:4;mem:1024;disk:1000;ports:[31000-31009]"),
                Attributes.NONE,
                "1.2.3",
                null,
                new AgentConfig.Containment(false, false, 10_000, 1 << 20, 5, true),
                Duration.ofDays(7),
                10,
                AgentConfig.Docker.NONE,
                false,
                Lender.Settings.DEFAULT,
                ForwardSettings.NONE);
        TaskFetcher none = (order, progress) -> {
            throw new AssertionError("nothing is fetched");
        };
        agent = Agent.start(
                config,
                new ComponentContext(loop, Ids.secure(), new Metrics(), (kind, fields) -> {}),
                cluster.gateway,
                none,
                System.getenv());
        Await.get(agent.id());
    }

    @AfterEach
    void close() {
        agent.close(true);
        loop.close();
        cluster.close();
    }

    private void database(int sizeMb, String command) {
        cluster.ok(
                PolicyCluster.ADMIN,
                "PUT",
                "/v2/apps/db?force=true",
                "{'cmd':'" + command + "; exec sleep 600','cpus':0.1,'mem':32," + HERE
                        + ",'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':"
                        + sizeMb + "}}]}}");
    }

    private void await(String command, String text) {
        Await.until(
                command + " to say: " + text,
                () -> cluster.cli(PolicyCluster.ADMIN, command).text().contains(text));
    }

    @Test
    void aStoppedDatabaseNamesItsRemedyAndRunsOnItsDataWithALargerVolume() {
        Path found = folder.resolve("found");
        String command = "if [ -e data/rows ]; then touch " + found + "; else head -c 2500000 /dev/zero >data/rows; fi";
        database(2, command);
        await(
                "slipway app status /db",
                "not started, disk limit exceeded: its volume holds 3 MiB of 2 MiB; set its size: 6");
        assertThat(found).doesNotExist();

        database(6, command);
        Await.until("the data", () -> Files.exists(found));
    }

    @Test
    void aDrainLetsARunFinishBeforeItStopsTheDatabase() throws Exception {
        Path go = folder.resolve("go");
        database(2, "true");
        cluster.ok(
                PolicyCluster.ADMIN,
                "POST",
                "/v1/jobs",
                "{'id':'report','run':{'cmd':'until [ -e " + go + " ]; do sleep 0.1; done','cpus':0.1,'mem':32,"
                        + "'placement':{'constraints':[{'attribute':'hostname','operator':'IS','value':'127.0.0.2'}]}}}");
        cluster.admin("slipway job run report");
        await("slipway app tasks /db --json", "TASK_RUNNING");
        await("slipway node drain 127.0.0.2 --dry-run", "of job report has run for");

        assertThat(cluster.admin("slipway node drain 127.0.0.2"))
                .contains("of job report has run for", "and is stopped in 59 min unless it ends");
        await("slipway node list", "a task of /db has data here, and stops after the builds and jobs");
        Files.createFile(go);
        await("slipway node list", "a task of /db keeps running for");
        assertThat(cluster.admin("slipway job runs report --json")).containsIgnoringCase("success");
    }
}

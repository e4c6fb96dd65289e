package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.systemtests.PostgresHosts.Node;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A service under pgbench loses an agent, a machine, all its tasks, and then two machines. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.POSTGRESQL})
@SystemTest(part = Part.SERVICES)
@LongTest(guards = {"postgresql", "services"})
class PostgresLossSystemTest {
    private PostgresHosts hosts;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        hosts = new PostgresHosts(folder, "proxy");
        hosts.start("node.count=3");
    }

    @AfterAll
    void stop() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    @Order(1)
    void theLostMachineOfThePrimaryIsReplaced() {
        hosts.awaitComplete(3);
        Node lost = hosts.node("primary");
        hosts.slipwayOn(lost.host()).kill();
        hosts.await(
                "an unreachable node",
                () -> hosts.service().slipway().running(PostgresHosts.SERVICE).size() == 2);
        hosts.addAgent("a4");
        hosts.await(
                "the new agent",
                () -> hosts.service()
                                .slipway()
                                .json("/mesos/slaves")
                                .path("slaves")
                                .size()
                        >= 3);
        assertThat(hosts.sql(5432, "SELECT host(inet_server_addr())"))
                .as("without its agent")
                .isEqualTo(lost.ip());

        lost.host().powerOff();
        hosts.awaitCommitWithout(lost);

        service("replace " + lost.name() + " --yes --wait");

        hosts.awaitComplete(3);
    }

    @Test
    @Order(2)
    void aSuspendedServiceComesBack() {
        hosts.service().cli("app", "scale", PostgresHosts.SERVICE, "0", "--wait");
        hosts.service().cli("app", "scale", PostgresHosts.SERVICE, "3");

        hosts.awaitComplete(3);
    }

    @Test
    @Order(3)
    void theLastNodeGoesOnOnlyWhenTheUserSaysSo() {
        Node last = hosts.node("synchronous");
        List<Node> lost = List.of(hosts.node("primary"), hosts.node("replica"));
        lost.forEach(node -> node.host().powerOff());
        Stream.of("a5", "a6").forEach(hosts::addAgent);
        lost.forEach(node -> hosts.service().cli("node", "remove", node.ip(), "--force", "--yes"));
        String advice = "plan start recover -p pod=" + last.name();
        hosts.await(
                "the advice",
                () -> hosts.service()
                        .cli("app", "log", PostgresHosts.SERVICE, "--stderr")
                        .contains(advice));

        service(advice + " --wait");

        hosts.awaitComplete(3);
    }

    private String service(String words) {
        return hosts.service().cli(("service " + PostgresHosts.SERVICE + " " + words).split(" ", -1));
    }
}

package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.systemtests.PostgresHosts.Node;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A service grows, hands over, is updated and shrinks under pgbench, and loses no acknowledged commit. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.POSTGRESQL})
@SystemTest(part = Part.SERVICES)
@LongTest(guards = {"postgresql", "services"})
class PostgresPlansSystemTest {
    private PostgresHosts hosts;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        hosts = new PostgresHosts(folder, "proxy");
        hosts.start();
    }

    @AfterAll
    void stop() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    @Order(1)
    void oneNodeServesReadsTooAndGrowsToThree() {
        hosts.await("reads", () -> hosts.sql(5433, "SELECT pg_is_in_recovery()").equals("f"));

        hosts.service().update("node.count=3");

        hosts.awaitComplete(3);
        assertThat(service("show members")).contains("postgresql-2", "synchronous");
        assertThat(service("endpoints sql --json")).contains("shopdb.marathon.l4lb.thisdcos.directory:5432");
    }

    @Test
    @Order(2)
    void anUpdateRestartsThePrimaryLast() {
        long timeline = hosts.service().member("primary").path("timeline").asLong();

        hosts.service().update("postgresql.parameters=max_connections=120", "node.mem=600");

        hosts.awaitComplete(3);
        assertThat(hosts.sql(5432, "SHOW max_connections; SHOW shared_buffers")).isEqualTo("120\n150MB");
        hosts.await(
                "one change of the primary",
                () -> hosts.service().member("primary").path("timeline").asLong() == timeline + 1);
    }

    @Test
    @Order(3)
    void aSwitchoverMakesAnotherNodeThePrimary() {
        do {
            Node former = hosts.node("primary");

            service("plan start switchover --wait");

            hosts.awaitCommitWithout(former);
            hosts.awaitComplete(3);
        } while (hosts.node("primary").name().equals("postgresql-0")); // the next test removes the primary
    }

    @Test
    @Order(4)
    void itShrinksToANodeThatWasAReplica() {
        hosts.service().update("node.count=1");

        hosts.awaitComplete(1);
    }

    @Test
    @Order(5)
    void itGrowsAgainAlthoughTheWalSinceThenIsGone() {
        hosts.service()
                .attempt(
                        hosts.service().address(),
                        "admin",
                        "app",
                        "INSERT INTO ledger DEFAULT VALUES; SELECT pg_switch_wal(); CHECKPOINT;\n".repeat(12))
                .orFail();

        hosts.service().update("node.count=3");

        hosts.awaitComplete(3);
    }

    @Test
    @Order(6)
    void uninstallingLeavesNoServer() {
        hosts.service().cli("package", "uninstall", "postgresql", "--wipe", "--yes", "--wait");

        hosts.await(
                "the end of all servers",
                () -> hosts.all().stream()
                        .flatMap(host -> Commands.run(host.inside(List.of("ps", "-eo", "comm=")), "")
                                .lines())
                        .noneMatch(List.of("postgres", "patroni", "etcd")::contains));
    }

    private String service(String words) {
        return hosts.service().cli(("service " + PostgresHosts.SERVICE + " " + words).split(" ", -1));
    }
}

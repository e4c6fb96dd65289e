package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.systemtests.PostgresHosts.Node;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Faults of the primary under pgbench lose no acknowledged commit, and never leave two writers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.POSTGRESQL})
@SystemTest(part = Part.SERVICES)
@LongTest(guards = {"postgresql", "vips"})
class PostgresFailoverSystemTest {
    private PostgresHosts hosts;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        hosts = new PostgresHosts(folder, "nftables");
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
    void fixedAddressesLeadToThePrimaryAndToTheReplicas() {
        hosts.awaitComplete(3);

        hosts.await("only replicas at 5433", () -> inRecovery(5433).allMatch("t"::equals));
        assertThat(inRecovery(5432)).containsOnly("f");
        assertThat(hosts.service().slipway().json("/net/v1/vips/table").path("vips"))
                .filteredOn(vip -> vip.path("name").asText().equals("db.shop.slipway-group"))
                .extracting(vip -> vip.findValues("gate").size())
                .containsExactly(3, 3);
    }

    private Stream<String> inRecovery(int port) {
        return hosts.sql(port, "\\connect\nSELECT pg_is_in_recovery();\n".repeat(12))
                .lines();
    }

    @Test
    @Order(2)
    void thePrimaryIsCutOff() throws IOException {
        failOver(host -> host.feed("""
                        table inet cut {
                          chain arriving { type filter hook input priority 0; iifname eth0 drop; }
                          chain leaving { type filter hook output priority 0; oifname eth0 drop; }
                        }
                        """, "nft", "-f", "-"), host -> host.run("nft", "delete", "table", "inet", "cut"));
    }

    @Test
    @Order(3)
    void thePrimarysMachineDies() throws IOException {
        failOver(Host::powerOff, hosts::boot);
    }

    @Test
    @Order(4)
    void patroniFreezesBesideThePrimary() {
        assertThatTheServerEndsBeforeAnotherWrites("STOP", "patroni.yml");
    }

    /** A second client on the primary's own machine goes on writing there for as long as it can. */
    private void failOver(Consumer<Host> fault, Consumer<Host> repair) throws IOException {
        Node former = hosts.node("primary");
        Instant begin = Instant.now();
        Pgbench local = hosts.write(former.host(), former.address());
        hosts.await("a commit of the local client", () -> !local.commits().isEmpty());

        fault.accept(former.host());
        try {
            hosts.awaitCommitWithout(former);
            assertThat(hosts.sql(former.host(), former.address(), "SELECT pg_is_in_recovery()")
                            .out())
                    .as("the former primary is down or read-only")
                    .doesNotContain("f");
        } finally {
            repair.accept(former.host());
        }

        hosts.awaitComplete(3);
        local.retire();
        assertThat(hosts.commits()
                        .filter(one -> one.at().isAfter(begin))
                        .sorted(Comparator.comparing(Pgbench.Commit::at))
                        .map(Pgbench.Commit::server)
                        .dropWhile(former.ip()::equals))
                .as("who has committed since the successor's first commit")
                .isNotEmpty()
                .doesNotContain(former.ip());
    }

    @Test
    @Order(5)
    void singleProgramsOfThePrimaryAreKilled() {
        assertThatTheServerEndsBeforeAnotherWrites("KILL", "patroni.yml");
        assertThatTheServerEndsBeforeAnotherWrites("KILL", "postgresql.PostgresNode");
    }

    /** The same node may become the primary again. */
    private void assertThatTheServerEndsBeforeAnotherWrites(String signal, String program) {
        Node primary = hosts.node("primary");
        ProcessHandle server = process(primary.host(), "--cluster_name=");
        Instant begin = Instant.now();

        Commands.run(
                "kill",
                "-" + signal,
                String.valueOf(process(primary.host(), program).pid()));

        hosts.await(
                "the end of the server without " + program,
                () -> !server.isAlive()
                        || hosts.commits()
                                .anyMatch(one ->
                                        one.at().isAfter(begin) && !one.server().equals(primary.ip())));
        assertThat(server.isAlive()).isFalse();
        hosts.awaitComplete(3);
    }

    private ProcessHandle process(Host host, String argument) {
        return Stream.of(host.pid(), hosts.slipwayOn(host).pid())
                .flatMap(pid -> ProcessHandle.of(pid).orElseThrow().descendants())
                .filter(one -> Stream.of(one.info().arguments().orElse(new String[0]))
                        .anyMatch(word -> word.startsWith(argument) || word.endsWith(argument)))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Order(6)
    void allMachinesLosePower() {
        hosts.all().forEach(Host::powerOff);
        hosts.all().forEach(hosts::boot);

        hosts.awaitComplete(3);
    }
}

package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real resolvers against three masters and an agent, each on a host of its own with port 53. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DNS_CLIENTS})
@SystemTest
class DnsSystemTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String WEB = "web.marathon.mesos";

    @TempDir
    Path folder;

    private HostNetwork network;

    /** What the server of a host answers to a program on that host. */
    private String dig(String host, String... question) {
        List<String> command =
                new ArrayList<>(List.of("dig", "+short", "+tries=1", "+time=20", "@" + network.address(host)));
        command.addAll(List.of(question));
        return Commands.attempt(network.host(host).inside(command), "", Map.of())
                .said()
                .strip();
    }

    private void awaitAnswer(String host, String name, String expected) {
        Slipway.await(
                name + " to be '" + expected + "' on " + host,
                SOON,
                () -> dig(host, name).equals(expected) ? true : null);
    }

    @Test
    void namesResolveOnEveryNodeAlsoWhileMastersFail() throws IOException {
        try (HostNetwork hosts = new HostNetwork(Files.createDirectory(folder.resolve("hosts")));
                MasterFleet fleet = new MasterFleet(folder, hosts, 1, Map.of())) {
            network = hosts;
            fleet.start();
            int leader = fleet.awaitLeader();
            Slipway door = fleet.frontDoor(leader);
            door.send("POST", "/v2/apps", "{\"id\":\"web\",\"cpus\":0.1,\"mem\":32,\"cmd\":\"sleep 1000\"}");
            JsonNode task = door.awaitRunning("web", 1, SOON).get(0);
            String agent = network.address("a1");
            Stream.of("m1", "m2", "m3", "a1").forEach(host -> awaitAnswer(host, WEB, agent));
            assertThat(dig("a1", "+tcp", "_web._tcp.marathon.mesos", "SRV"))
                    .startsWith("0 1 " + task.at("/ports/0") + " web-");
            assertThat(door.json("/agent/" + task.path("slaveId").asText() + "/mesos_dns/v1/config")
                            .path("Port")
                            .asInt())
                    .isEqualTo(53);
            assertThat(door.json("/agent/" + task.path("slaveId").asText() + "/mesos_dns/v1/resolve?name=" + WEB)
                            .at("/answers/0/value")
                            .asText())
                    .isEqualTo(agent);
            askTheResolversOfTheAgentsHost();

            // The next leader does not hear from the agent, and must not forget its task.
            int other = fleet.other(leader);
            fleet.agent("a1").signal("STOP");
            fleet.master(leader).kill();
            int next = Slipway.await(
                    "another leader",
                    SOON,
                    () -> fleet.leader(leader).filter(one -> one != leader).orElse(null));
            for (int master : List.of(other, fleet.other(leader, other))) {
                awaitAnswer(MasterFleet.id(master), "leader.mesos", network.address(MasterFleet.id(next)));
                assertThat(dig(MasterFleet.id(master), WEB)).isEqualTo(agent);
            }
            fleet.agent("a1").signal("CONT");

            fleet.frontDoor(next)
                    .send("POST", "/v2/apps", "{\"id\":\"later\",\"cpus\":0.1,\"mem\":32,\"cmd\":\"sleep 1000\"}");
            awaitAnswer("a1", "later.marathon.mesos", agent);
            fleet.frontDoor(next).send("DELETE", "/v2/apps/web", "");
            awaitAnswer("a1", WEB, "");

            fleet.master(fleet.other(leader, next)).kill();
            fleet.master(next).kill();
            Slipway.await(
                    "the failure of unknown names",
                    SOON,
                    () -> dig("a1", "+noshort", "+comments", "new.marathon.mesos")
                                    .contains("SERVFAIL")
                            ? true
                            : null);
            assertThat(dig("a1", "later.marathon.mesos")).isEqualTo(agent);
        }
    }

    private void askTheResolversOfTheAgentsHost() throws IOException {
        Host host = network.host("a1");
        String agent = network.address("a1");
        Path resolver = Files.writeString(folder.resolve("resolv.conf"), "nameserver " + agent + "\n");
        Path program = Files.writeString(
                folder.resolve("Ask.java"),
                "class Ask { public static void main(String[] names) throws Exception { System.out.print(java.net.InetAddress.getByName(names[0])); } }");
        host.run("mount", "--bind", resolver.toString(), "/etc/resolv.conf");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        assertThat(Commands.run(host.inside(List.of("host", WEB)), "")).isEqualTo(WEB + " has address " + agent + "\n");
        assertThat(Commands.run(host.inside(List.of("getent", "hosts", WEB)), ""))
                .startsWith(agent + " ");
        assertThat(Commands.run(host.inside(List.of(java, program.toString(), WEB)), ""))
                .isEqualTo(WEB + "/" + agent);
    }
}

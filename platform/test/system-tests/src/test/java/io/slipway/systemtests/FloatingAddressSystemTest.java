package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.PublicClient;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edge with keepalived on three agents, each on its own {@link Host}. The test is a client that knows one address. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.HAPROXY, Need.KEEPALIVED, Need.CURL})
@SystemTest(part = Part.SERVICES, failover = true)
@LongTest(guards = "edge")
class FloatingAddressSystemTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String HOST = "shop.example";
    private static final String SIX = "fd53:1::200";

    private HostNetwork network;
    private MasterFleet fleet;
    private String address;

    @Test
    void theAddressFollowsAnInstanceThatServes(@TempDir Path folder) throws InterruptedException {
        try (HostNetwork hosts = new HostNetwork(folder);
                MasterFleet processes =
                        new MasterFleet(folder, hosts, 3, Map.of("vips", "off"), "cpus:4;mem:4096;disk:1000")) {
            network = hosts;
            fleet = processes;
            address = network.ownAddress().replaceFirst("254$", "200");
            start();
            anAddressInUseIsRefused();
            appsLearnTheAddressOfAClientOverIpv6();
            anUpdateAndADrainLoseNoRequest();
            twoHoldersAreAProblem();
            fleet.masterNames().forEach(name -> network.host(name).powerOff());
            aPartitionHealsWithoutMasters();
            aSilentHaproxyGivesUpTheAddress();
        }
    }

    private void start() {
        for (String name : fleet.agentNames()) {
            network.host(name).run("sh", "-ec", "mount -t tmpfs own /dev/shm; mount -t tmpfs own /run");
        }
        network.host("m1").run("ip", "address", "add", "fd53:1::1/64", "dev", "eth0", "nodad");
        fleet.agentNames()
                .forEach(name -> network.host(name)
                        .run("ip", "address", "add", "fd53:1::" + name + "/64", "dev", "eth0", "nodad"));
        fleet.start();
        ObjectNode app = Slipway.JSON
                .createObjectNode()
                .put("id", "web")
                .put("cpus", 0.1)
                .put("instances", 2)
                .put("cmd", PublicClient.SERVER);
        app.putObject("labels").put("HAPROXY_GROUP", "external").put("HAPROXY_0_VHOST", HOST);
        app.putArray("healthChecks")
                .addObject()
                .put("protocol", "MESOS_TCP")
                .put("intervalSeconds", 1)
                .put("delaySeconds", 0);
        assertThat(fleet.frontDoor(0).send("POST", "/v2/apps", app.toString()).statusCode())
                .isEqualTo(201);
    }

    private void anAddressInUseIsRefused() {
        network.host("m1").run("ip", "address", "add", address + "/32", "dev", "eth0");
        fleet.run(
                ("package install edge --set service.public=false --set node.every-agent=true --set timeouts.stop=15 --set floating.address="
                                + address + " --set floating.address6=" + SIX)
                        .split(" "));
        Await.despiteErrors(
                "the refusal",
                SOON,
                () -> fleet.cli("edge", "list").out().contains(address + " is refused: the machine with the MAC"));
        assertThat(holders()).isEmpty();
        assertThat(fleet.frontDoor(0).json("/v2/deployments")).isNotEmpty();

        network.host("m1").run("ip", "address", "delete", address + "/32", "dev", "eth0");
        Await.despiteErrors(
                "the installation",
                SOON,
                () -> fleet.frontDoor(0).json("/v2/deployments").isEmpty());
        String holder = network.address(awaitHolder());
        Await.despiteErrors(
                "the list", SOON, () -> fleet.cli("edge", "list").out().contains(": on " + holder));
    }

    private void appsLearnTheAddressOfAClientOverIpv6() {
        List<String> curl = network.host("m1")
                .inside(List.of(
                        "curl", "-sS", "--noproxy", "*", "-m", "5", "-H", "Host: " + HOST, "http://[" + SIX + "]/"));
        Await.despiteErrors(
                "an answer over IPv6", SOON, () -> Commands.run(curl, "").contains("for fd53:1::1 end"));
    }

    private void anUpdateAndADrainLoseNoRequest() throws InterruptedException {
        awaitServing();
        try (PublicClient client = new PublicClient(address, HOST, Optional.empty())) {
            client.awaitAnswers();
            fleet.run("package", "update", "edge", "--set", "timeouts.keep-alive=20", "--wait");
            String drained = awaitHolder();
            fleet.run("node", "drain", network.address(drained), "--wait");
            client.awaitAnswers();

            assertThat(client.finish()).isEmpty();
            assertThat(holders()).hasSize(1).doesNotContain(drained);
            assertThat(Commands.run(network.host(drained).inside(List.of("ip", "rule")), ""))
                    .doesNotContain(address);
            System.out.println("An update and a drain: " + client);
        }
        appsLearnTheAddressOfAClientOverIpv6();
    }

    /** Each side still reaches the masters. */
    private void twoHoldersAreAProblem() {
        String alone = awaitHolder();
        fleet.agentNames().stream().filter(other -> !other.equals(alone)).forEach(other -> network.cut(alone, other));
        Await.despiteErrors("both holders in the list and in a problem", SOON, () -> {
            String both = String.join(
                    " and ", holders().stream().map(network::address).sorted().toList());
            return holders().size() == 2
                    && fleet.cli("edge", "list").out().contains(": on " + both)
                    && fleet.cli("health").out().contains(both + " have the floating address");
        });

        network.heal();
        Await.despiteErrors(
                "one holder in the list",
                SOON,
                () -> fleet.cli("edge", "list").out().contains(": on " + network.address(awaitHolder()) + "\n"));
    }

    private void aPartitionHealsWithoutMasters() {
        String alone = awaitHolder();
        fleet.agentNames().stream().filter(other -> !other.equals(alone)).forEach(other -> network.cut(alone, other));
        Await.despiteErrors("a second holder", SOON, () -> holders().size() == 2);

        network.heal();
        awaitHolder();
        awaitServing();
    }

    private void aSilentHaproxyGivesUpTheAddress() {
        String frozen = awaitHolder();
        network.host(frozen).run("pkill", "-STOP", "-x", "haproxy");
        Await.despiteErrors("another holder", SOON, () -> !awaitHolder().equals(frozen));
        awaitServing();
    }

    private void awaitServing() {
        List<String> curl =
                List.of("curl", "-fsS", "--noproxy", "*", "-m", "5", "-H", "Host: " + HOST, "http://" + address + "/");
        Await.despiteErrors("an answer", SOON, () -> Commands.run(curl, "").contains("for " + network.ownAddress()));
    }

    private String awaitHolder() {
        return Slipway.await(
                "one holder",
                SOON,
                () -> Optional.of(holders())
                        .filter(all -> all.size() == 1)
                        .map(all -> all.get(0))
                        .orElse(null));
    }

    private List<String> holders() {
        return fleet.agentNames().stream()
                .filter(name -> Commands.run(network.host(name).inside(List.of("ip", "-o", "address")), "")
                        .contains(" " + address + "/"))
                .toList();
    }
}

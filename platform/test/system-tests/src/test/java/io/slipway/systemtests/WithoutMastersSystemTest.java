package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent and a user who were told of one master lose that one, and then all three. */
@Needs(Need.HAPROXY)
@SystemTest(failover = true)
@LongTest(guards = {"agent", "edge", "membership"})
class WithoutMastersSystemTest {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String SERVE = """
 printf 'frontend f\\n mode http\\n bind %s:%s\\n http-request return status 200\\n' $HOST $PORT0 >config
 [ ! -e broken ] && PATH=$PATH:/usr/sbin exec haproxy -db -n 50 -f config""";

    private final int edgePort = Ports.free();
    private final int vipPort = Ports.free();

    @TempDir
    Path folder;

    @Test
    void tasksNamesVirtualIpsAndEdgeOutliveTheMasters() throws IOException {
        try (MasterFleet fleet = new MasterFleet(
                folder,
                MasterFleet.Site.LOOPBACK,
                1,
                Map.of("vips", "off", "ping-interval", "1s", "max-pings", "120"),
                "cpus:4;mem:4096;disk:1000")) {
            RoleProcess agent = fleet.agent("a1").with("SLIPWAY_VIPS", "proxy").with("SLIPWAY_MASTERS", fleet.url(0));
            fleet.start();
            deploy(fleet);
            List<String> web = ids(fleet, "web", 2);
            String edge = ids(fleet, "edge", 1).get(0);
            Await.despiteErrors(
                    "the agent to know all masters",
                    SOON,
                    () -> fleet.urls().stream().allMatch(Files.readString(agent.seen("masters.txt"))::contains));
            cli("cluster", "add", "plant", fleet.url(0));
            cli("app", "list");

            fleet.master(0).kill();
            agent.kill();
            agent.start();
            fleet.awaitAgents();
            assertThat(cli("app", "list")).contains("/web");

            fleet.master(1).signal("STOP"); // so no connection breaks
            fleet.master(2).signal("STOP");
            Files.createFile(TaskProcesses.sandbox(web.get(0), "haproxy").resolve("broken"));
            web.forEach(task -> TaskProcesses.kill(task, "haproxy"));
            TaskProcesses.kill(edge, "java");
            Await.despiteErrors(
                    "the restart of edge", SOON, () -> agent.output().contains(edge + ": ended by SIGKILL"));
            awaitServing("localhost:" + edgePort);
            agent.kill();
            agent.start();
            assertThat(resolve(agent, "web.marathon.mesos")).isEqualTo("127.0.0.2");
            Await.despiteErrors(
                    "the virtual IP",
                    SOON,
                    () -> !resolve(agent, "web.marathon.l4lb.thisdcos.directory")
                            .isEmpty());
            awaitServing(resolve(agent, "web.marathon.l4lb.thisdcos.directory") + ":" + vipPort);

            fleet.master(1).signal("CONT");
            fleet.master(2).signal("CONT");
            Await.despiteErrors(
                    "the report",
                    SOON,
                    () -> fleet.frontDoor(1)
                            .get("/v2/apps/edge?embed=app.lastTaskFailure")
                            .body()
                            .contains("restarted by its agent"));
            Await.despiteErrors(
                    "a replacement", SOON, () -> !ids(fleet, "web", 2).contains(web.get(0)));
            assertThat(ids(fleet, "web", 2)).contains(web.get(1));
            assertThat(ids(fleet, "edge", 1)).containsExactly(edge);
            uninstallEdge(fleet);
        }
    }

    private void uninstallEdge(MasterFleet fleet) {
        cli("package", "uninstall", "edge");
        Await.despiteErrors(
                "the end of edge",
                SOON,
                () -> fleet.frontDoor(1).json("/v2/deployments").isEmpty());
    }

    private void deploy(MasterFleet fleet) {
        ObjectNode app = Slipway.JSON
                .createObjectNode()
                .put("id", "web")
                .put("cpus", 0.1)
                .put("instances", 2)
                .put("cmd", SERVE);
        app.putObject("labels").put("HAPROXY_GROUP", "external").put("HAPROXY_0_VHOST", "localhost");
        app.putArray("portDefinitions")
                .addObject()
                .put("port", Ports.free())
                .putObject("labels")
                .put("VIP_0", "/web:" + vipPort);
        assertThat(fleet.frontDoor(0).send("POST", "/v2/apps", app.toString()).statusCode())
                .isEqualTo(201);
        fleet.run(("package install edge --wait --set service.public=false --set listen.address=127.0.0.1"
                        + " --set listen.http-port=" + edgePort + " --set listen.https-port=" + Ports.free())
                .split(" "));
        awaitServing("localhost:" + edgePort);
    }

    private static List<String> ids(MasterFleet fleet, String app, int count) {
        return fleet.frontDoor(1).awaitRunning(app, count, SOON).stream()
                .map(task -> task.path("id").asText())
                .toList();
    }

    private String cli(String... arguments) {
        Slipway.Outcome outcome =
                Slipway.run(Map.of("SLIPWAY_CONFIG", folder.resolve("config").toString()), SOON, arguments);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }

    private static String resolve(RoleProcess agent, String name) throws IOException {
        return Slipway.at(Slipway.JSON
                        .readTree(agent.seen("up.json").toFile())
                        .path("url")
                        .asText())
                .with(List.of("Authorization", "Bearer " + MasterFleet.TOKEN))
                .json("/mesos_dns/v1/resolve?name=" + name)
                .at("/answers/0/value")
                .asText();
    }

    private static void awaitServing(String address) {
        Await.despiteErrors("20 connections in a row to " + address, SOON, () -> {
            for (int i = 0; i < 20; i++) {
                URLConnection connection =
                        URI.create("http://" + address).toURL().openConnection();
                connection.setRequestProperty("Connection", "close");
                connection.setReadTimeout((int) SOON.toMillis());
                connection.getInputStream().close();
            }
            return true;
        });
    }
}

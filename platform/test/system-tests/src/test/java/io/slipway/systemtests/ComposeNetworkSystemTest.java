package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.testing.Await;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A team's Compose project, while its cluster gets the container network and closes teams. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@LongTest(guards = {"deploy", "definitions", "compose", "frontdoor"})
@SystemTest
class ComposeNetworkSystemTest {
    private static final String FILE = """
            x-small: &small {image: test-web, mem_limit: 64m, stop_grace_period: 0s}
            volumes: {data: }
            services:
              db: {<<: *small, expose: [80], volumes: ['data:/www']}
              api: {<<: *small, depends_on: [db], command: [sh, -c, 'sleep ${DELAY:-0}; httpd -f -p 81 -h /www']}
              names:
                <<: *small
                ports: ['5353:5300/udp', {target: 80, published: 31999, mode: host}]
              web:
                <<: *small
                expose: [80]
                x-slipway:
                  labels: {DCOS_SERVICE_NAME: shop/web, DCOS_SERVICE_SCHEME: http, DCOS_SERVICE_PORT_INDEX: 0}
            """;

    @TempDir
    Path folder;

    private Slipway admin;
    private String token;
    private String node;

    @Test
    void itKeepsItsDataAndIsOnlyReachedWhereItSays() throws IOException {
        try (Closers closers = new Closers()) {
            start(closers);
            // Ports of a node need the container network.
            Files.writeString(folder.resolve("compose.yaml"), FILE.replaceFirst("ports: .*", "expose: [80]"));
            assertThat(deploy()).contains("80/tcp of /shop/db at " + node + ":3", "no port of 'api' is known");
            cli("app", "exec", "/shop/db", "--", "sh", "-c", "echo rows >/www/saved");

            cli("network", "on");
            Files.writeString(folder.resolve("compose.yaml"), FILE);
            cli("policy", "allow", "/shop/names", "parameter=publish:5353");
            assertThat(deploy())
                    .contains("5300/udp of /shop/names is at " + node + ":5353")
                    .doesNotContain("of /shop/db at", "is known");
            assertThat(task("db").path("ports")).isEmpty();
            String address = task("db").at("/ipAddresses/0/ipAddress").asText();
            assertThat(address).startsWith("10.200.");
            assertThat(admin.get("/mesos/tasks").body()).contains("\"ip_address\":\"" + address);

            deploy("--var", "DELAY=20");
            assertThat(cli("app", "exec", "/shop/web", "--", "wget", "-Y", "off", "-qO-", "api:81", "db/saved"))
                    .as("the release has waited for the port")
                    .contains("in the image", "rows");

            cli("network", "watch");
            cli("network", "close", "--force");
            outsidersReachThePortsOfTheNode();
            anotherTeamNeedsAShare();
        }
    }

    private void outsidersReachThePortsOfTheNode() throws IOException {
        assertThat(Slipway.at("http://" + node + ":31999").get("/").body()).contains("in the image");
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.send(new DatagramPacket(new byte[1], 1, new InetSocketAddress(node, 5353)));
        }
        assertThat(cli("app", "exec", "/shop/names", "--", "cat", "/proc/net/snmp"))
                .as("the image has no server for UDP, but its kernel counts the datagram")
                .contains("Udp: 0 1 ");
    }

    private void anotherTeamNeedsAShare() {
        Slipway lab = admin.developer("bob", "/lab");
        int port = task("web").at("/ports/0").asInt();
        String server = node + ":" + port;
        Map<String, String> apps = Map.of(
                "fetch",
                "'fetch':[{'uri':'http://" + server + "/index.html'}]",
                "check",
                "'healthChecks':[{'protocol':'MESOS_HTTP','port':" + port
                        + ",'delaySeconds':0,'intervalSeconds':1,'gracePeriodSeconds':0}]",
                "image",
                "'container':{'docker':{'image':'" + server + "/web'}}");
        apps.forEach((name, fields) ->
                lab.put("/v2/apps/lab/" + name, "{'cmd':'sleep 900','cpus':0.1,'mem':32," + fields + "}"));
        apps.keySet()
                .forEach(name -> Await.until(
                        "the refusal for " + name,
                        () -> lab.get("/v2/apps/lab/" + name)
                                .body()
                                .contains(server + " is closed to the task's team")));
        assertThat(lab.get("/service/shop/web/").statusCode()).isEqualTo(403);

        cli("network", "share", "/shop/web", "--with", "lab", "--port", "80");
        assertThat(lab.get("/service/shop/web/").body()).contains("in the image");
        Await.until(
                "the file",
                () -> lab.json("/v2/apps/lab/fetch").at("/app/tasksRunning").asInt() == 1);
        Await.until(
                "the check",
                () -> lab.json("/v2/apps/lab/check").at("/app/tasksHealthy").asInt() == 1);
    }

    private JsonNode task(String service) {
        return admin.json("/v2/apps/shop/" + service).at("/app/tasks/0");
    }

    private String deploy(String... options) {
        return cli(Stream.concat(
                        Stream.of("deploy", "-f", folder.toString(), "--group", "/shop", "--timeout", "2m"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private String cli(String... arguments) {
        Slipway.Outcome outcome = Slipway.run(
                Map.of("SLIPWAY_URL", admin.url(), "SLIPWAY_TOKEN", token), Duration.ofMinutes(4), arguments);
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
        return outcome.out() + outcome.err();
    }

    private void start(Closers closers) throws IOException {
        HostNetwork network = closers.add("hosts", new HostNetwork(Files.createDirectory(folder.resolve("hosts"))));
        admin = Slipway.at("http://" + network.address("master") + ":7070");
        Path first = Files.writeString(folder.resolve("admin"), "admin:" + TlsCluster.ADMIN_HASH);
        Files.setPosixFilePermissions(first, PosixFilePermissions.fromString("rw-------"));
        RoleProcess master = closers.add(
                        "master",
                        new RoleProcess(
                                "master",
                                folder,
                                "master",
                                Map.of(
                                        "host",
                                        network.address("master"),
                                        "join-token",
                                        MasterFleet.TOKEN,
                                        "auth",
                                        "true",
                                        "initial-admin-file",
                                        first.toString())))
                .on(Optional.of(network.host("master")))
                .launch();
        startAgent(closers, network);
        master.awaitServing();
        token = admin.logIn("admin", TlsCluster.ADMIN_PASSWORD);
        Await.until("the agent", () -> admin.get("/mesos/slaves").body().contains(node));
        List.of("shop", "lab").forEach(team -> admin.put("/slipway/v1/teams/" + team, "{}"));
    }

    private void startAgent(Closers closers, HostNetwork network) throws IOException {
        Host host = network.host("agent");
        node = network.address("agent");
        host.run("ip", "route", "add", "11.0.0.0/8", "dev", "eth0"); // for virtual IPs; it has no default route
        host.run(
                "mount",
                "--bind",
                Files.writeString(folder.resolve("resolv"), "nameserver " + node + "\n")
                        .toString(),
                "/etc/resolv.conf");
        DockerEngine engine = closers.add("engine", DockerEngine.inNetworkOf(host.pid()));
        engine.start();
        TestImages.build(engine);
        closers.add(
                        "agent",
                        new RoleProcess(
                                "agent",
                                folder,
                                "agent",
                                Map.of(
                                        "host",
                                        node,
                                        "container-dns",
                                        node,
                                        "masters",
                                        admin.url(),
                                        "join-token",
                                        MasterFleet.TOKEN,
                                        "docker",
                                        engine.socket().toString())))
                .on(Optional.of(host))
                .start();
    }
}

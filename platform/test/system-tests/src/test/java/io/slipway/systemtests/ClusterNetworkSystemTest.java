package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.lifecycle.Closers;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The container network between Debian's Docker and its newest one, from switching it on to switching it off. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.WIREGUARD})
@LongTest(guards = {"vips", "topology"})
@SystemTest
class ClusterNetworkSystemTest {
    private static final String NETWORK = "/slipway/v1/network";
    private static final List<String> AGENTS = List.of("old", "new");

    @TempDir
    Path folder;

    private final Map<String, DockerEngine> engines = new HashMap<>();
    private HostNetwork network;
    private Slipway slipway;

    @Test
    void containersReachAllPortsOfTheirGroupThroughItsWholeLife() throws IOException {
        try (Closers closers = new Closers()) {
            network = closers.add("hosts", new HostNetwork(Files.createDirectory(folder.resolve("hosts"))));
            slipway = Slipway.at("http://" + network.address("master") + ":7070");
            RoleProcess master = closers.add(
                            "master",
                            new RoleProcess(
                                    "master",
                                    folder,
                                    "master",
                                    Map.of("host", network.address("master"), "join-token", MasterFleet.TOKEN)))
                    .on(Optional.of(network.host("master")))
                    .launch();
            for (String name : AGENTS) {
                agent(closers, name);
            }
            master.awaitServing();
            AGENTS.forEach(name -> deploy("before-" + name, name, "one", "{'containerPort':80,'hostPort':0}"));
            itIsOnlySwitchedOnIfItWorks();
            AGENTS.forEach(
                    name -> deploy(name, name, name, "{'containerPort':81,'labels':{'VIP_0':'/" + name + ":90'}}"));
            for (String from : AGENTS) {
                for (String to : AGENTS) {
                    awaitAnswer(from, from, to, to);
                    theEnginesNameServerAnswers(from, to);
                    awaitAnswer(from, from, to + ".shop.test.", to); // the last dot leaves out the search domains
                    awaitAnswer(from, from, to + "-shop.marathon.autoip.dcos.thisdcos.directory", to);
                    awaitAnswer(from, from, to + ".marathon.l4lb.thisdcos.directory:90", to);
                    awaitAnswer(from, from, "before-" + to, "one");
                    awaitAnswer(from, "before-" + from, to, to);
                    awaitAnswer(from, "before-" + from, to + ".shop.test", to);
                }
            }
            assertThat(slipway.cli("network", "check", "/shop/old", "/shop/new:82")
                            .out())
                    .contains("does not reach", "does not listen");
            assertThat(slipway.cli("network", "check", "OUTSIDE", "/shop/new:80")
                            .out())
                    .contains("does not reach", "publish it");
            wireguardIsTriedBeforeTrafficDependsOnIt();
            aReleaseThatDropsItsMappingLosesNoRequest();
            engines.get("new").stopDaemon();
            awaitAnswer("old", "old", "new", "new");
            engines.get("new").startDaemon();
            awaitAnswer("new", "new", "old", "old");
            assertThat(slipway.cli("network", "off").out()).contains("Its tunnel stays");
            awaitAnswer("old", "old", "new", "new");
            slipway.send("DELETE", "/v2/groups/shop", "");
            Await.until(
                    "the tunnel to go",
                    () -> !Commands.run(network.host("old").inside(List.of("ip", "link")), "")
                            .contains("slipvx"));
        }
    }

    private void theEnginesNameServerAnswers(String from, String to) {
        assertThat(engines.get(from)
                        .docker(
                                "exec",
                                container(from, from),
                                "busybox",
                                "nslookup",
                                "-type=a",
                                to + ".",
                                "127.0.0.11"))
                .as("the answer for nginx with 'resolver 127.0.0.11'")
                .contains("Address: 11.");
    }

    private void itIsOnlySwitchedOnIfItWorks() {
        assertThat(slipway.send("PATCH", NETWORK, "{\"containers\":true,\"range\":\"172.28.0.0/15\"}")
                        .body())
                .contains("on docker0 overlaps");
        Map.of("udp dport 4799", "open UDP port 4799", "udp length > 1400", "but small ones do")
                .forEach((dropped, advice) -> {
                    network.host("new")
                            .run(
                                    "nft",
                                    "table ip wall { chain c { type filter hook input priority 0; " + dropped
                                            + " drop; }; }");
                    assertThat(slipway.send("PATCH", NETWORK, "{\"containers\":true}")
                                    .body())
                            .contains("taken back", advice);
                    assertThat(slipway.json(NETWORK).path("containers").asBoolean())
                            .isFalse();
                    network.host("new").run("nft", "delete table ip wall");
                });
        assertThat(slipway.cli("network", "on").out()).contains("is on: 10.200.0.0/14, MTU of the hosts 1500");
        assertThat(slipway.cli("network", "status").out())
                .contains("10.200.0.0/24", "10.200.1.0/24", "works")
                .doesNotContain("broken");
    }

    private void wireguardIsTriedBeforeTrafficDependsOnIt() {
        network.host("new")
                .run("nft", "table ip wall { chain c { type filter hook input priority 0; udp dport 4798 drop; }; }");
        assertThat(slipway.send("PATCH", NETWORK, "{\"wireguard\":true}").body())
                .contains("nothing was changed", network.address("new") + " does not answer; open UDP port 4798")
                .doesNotContain(network.address("old") + " does not answer");
    }

    private void aReleaseThatDropsItsMappingLosesNoRequest() {
        String client = container("old", "old");
        engines.get("old")
                .docker(
                        "exec",
                        "-d",
                        client,
                        "sh",
                        "-c",
                        "while sleep 0.05; do wget -Y off -qO- before-new || echo lost; done >/tmp/answers");
        for (String version : List.of("two", "three")) {
            deploy("before-new", "new", version, "");
            Await.until(
                    "the version " + version,
                    () -> engines.get("old")
                            .docker("exec", client, "tail", "-n", "5", "/tmp/answers")
                            .equals((version + "\n").repeat(5)));
        }
        assertThat(engines.get("old").docker("exec", client, "cat", "/tmp/answers"))
                .contains("one")
                .doesNotContain("lost");
    }

    private String container(String agent, String app) {
        return engines.get(agent)
                .docker(
                        "ps",
                        "-q",
                        "--filter",
                        "label=MESOS_TASK_ID="
                                + slipway.json("/v2/apps/shop/" + app)
                                        .at("/app/tasks/0/id")
                                        .asText())
                .strip();
    }

    private void awaitAnswer(String agent, String app, String target, String answer) {
        Await.until(
                app + " to reach " + target,
                () -> engines.get(agent)
                        .attempt("exec", container(agent, app), "timeout", "5", "wget", "-Y", "off", "-qO-", target)
                        .out()
                        .equals(answer + "\n"));
    }

    private void deploy(String app, String agent, String page, String mapping) {
        String definition = """
            {'cpus':0.1,'mem':32,'constraints':[['for','IS','%s']],'networks':[{'mode':'container','name':'dcos'}],
             'cmd':'echo %s >/www/index.html; httpd -p 81 -h /www; httpd -f -p 80 -h /www',
             'healthChecks':[{'protocol':'MESOS_TCP','port':80,'intervalSeconds':1,'delaySeconds':0}],
             'container':{'docker':{'image':'test-web'},'portMappings':[%s]},'labels':{'SLIPWAY_SHORT_NAMES':'%s,%<s.shop.test'}}
            """.formatted(agent, page, mapping, app);
        var response = slipway.send("PUT", "/v2/apps/shop/" + app, definition.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        Await.until("the deployment of " + app, () -> {
            assertThat(slipway.json("/v2/apps/shop/" + app)
                            .at("/app/lastTaskFailure/message")
                            .asText())
                    .isEmpty();
            return slipway.json("/v2/deployments").isEmpty();
        });
    }

    private void agent(Closers closers, String name) throws IOException {
        Host host = network.host(name);
        String address = network.address(name);
        host.run("ip", "route", "add", "11.0.0.0/8", "dev", "eth0"); // for virtual IPs; it has no default route
        host.run(
                "mount",
                "--bind",
                Files.writeString(folder.resolve(name + ".resolv"), "nameserver " + address + "\n")
                        .toString(),
                "/etc/resolv.conf");
        DockerEngine engine = closers.add("engine", DockerEngine.inNetworkOf(host.pid(), "--live-restore"));
        engines.put(name, name.equals("new") ? engine.current() : engine);
        engine.start();
        TestImages.build(engine);
        closers.add(
                        name,
                        new RoleProcess(
                                "agent",
                                folder,
                                name,
                                Map.of(
                                        "host",
                                        address,
                                        "container-dns",
                                        address,
                                        "masters",
                                        slipway.url(),
                                        "join-token",
                                        MasterFleet.TOKEN,
                                        "docker",
                                        engine.socket().toString(),
                                        "attributes",
                                        "for:" + name)))
                .on(Optional.of(host))
                .start();
    }
}

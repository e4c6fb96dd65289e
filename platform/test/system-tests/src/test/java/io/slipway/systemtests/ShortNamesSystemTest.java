package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.lifecycle.Closers;
import io.slipway.testing.Await;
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

/** Short names between two agents, each on its own host with an engine, nftables and the node's DNS. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL})
@LongTest(guards = {"dns", "vips", "topology"})
@SystemTest
class ShortNamesSystemTest {
    private static final String IMAGE = "'docker':{'image':'test-web'}";
    private static final String BRIDGE = "'networks':[{'mode':'container/bridge'}],";

    @TempDir
    Path folder;

    private Slipway slipway;

    @Test
    void containersAndProcessesReachTheirOwnGroupOnAnotherAgent() throws IOException {
        try (Closers closers = new Closers()) {
            HostNetwork network = closers.add("hosts", new HostNetwork(Files.createDirectory(folder.resolve("hosts"))));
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
            agent(closers, network, "servers");
            agent(closers, network, "clients");
            master.awaitServing();
            for (String team : List.of("shop", "bank")) {
                app(
                        "/" + team + "/db",
                        BRIDGE + "'cmd':'echo " + team + " >/www/index.html; httpd -f -p 5432 -h /www',"
                                + "'container':{" + IMAGE + ",'portMappings':[{'containerPort':5432}]}");
            }
            app("/shop/plain", "'container':{" + IMAGE + "}");

            Map<String, String> jobs = Map.of(
                    "shop.bridge",
                            BRIDGE + IMAGE + "," + until("timeout 5 wget -qO- db:5432 | grep shop && wget -qO- plain"),
                    "bank.host", IMAGE + "," + until("timeout 5 wget -qO- db:5432 | grep bank"),
                    "shop.process", until("curl -m 5 db:5432 | grep shop"));
            jobs.forEach((id, run) -> {
                post(
                        "/service/metronome/v1/jobs",
                        "{'id':'" + id + "','run':{'cpus':0.1,'mem':64,'disk':0," + run
                                + ",'placement':{'constraints':[{'attribute':'for','operator':'IS','value':'clients'}]}}}");
                post("/service/metronome/v1/jobs/" + id + "/runs", "{}");
            });
            jobs.keySet()
                    .forEach(id -> Await.until(
                            "the job " + id + " to reach its group",
                            () -> slipway.json("/service/metronome/v1/jobs/" + id + "?embed=history")
                                            .at("/history/successCount")
                                            .asInt()
                                    == 1));
        }
    }

    private static String until(String condition) {
        return "'cmd':'unset http_proxy; until " + condition + "; do sleep 1; done'";
    }

    private void agent(Closers closers, HostNetwork network, String name) throws IOException {
        Host host = network.host(name);
        String address = network.address(name);
        host.run("ip", "route", "add", "11.0.0.0/8", "dev", "eth0"); // for virtual IPs; it has no default route
        Path resolver = Files.writeString(folder.resolve(name + ".resolv"), "nameserver " + address + "\n");
        host.run("mount", "--bind", resolver.toString(), "/etc/resolv.conf");
        DockerEngine engine = closers.add("engine", DockerEngine.inNetworkOf(host.pid()));
        engine.start();
        TestImages.build(engine);
        Map<String, String> settings = new HashMap<>(Map.of("host", address, "container-dns", address));
        settings.putAll(Map.of("masters", slipway.url(), "join-token", MasterFleet.TOKEN));
        settings.putAll(Map.of("docker", engine.socket().toString(), "attributes", "for:" + name));
        closers.add(name, new RoleProcess("agent", folder, name, settings))
                .on(Optional.of(host))
                .start();
    }

    private void app(String id, String fields) {
        post(
                "/v2/apps",
                "{'id':'" + id + "','cpus':0.1,'mem':32,'constraints':[['for','IS','servers']]," + fields + "}");
    }

    private void post(String path, String body) {
        var response = slipway.send("POST", path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }
}

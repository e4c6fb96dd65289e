package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Containers and processes find each other on a plain {@code slipway up}. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL})
@LongTest(guards = {"dns", "vips", "node"})
@SystemTest
class UpNamesSystemTest {
    private static final String PAGE = "in the image";
    private static final String SMALL = "'cpus':0.05,'mem':32,'taskKillGracePeriodSeconds':0,";
    private static final String BRIDGE = "'networks':[{'mode':'container/bridge'}]";

    @TempDir
    Path folder;

    private Laptop laptop;

    private void container(String id, String mappings, String fields) {
        laptop.send(
                "POST",
                "/v2/apps",
                "{'id':'" + id + "'," + SMALL + "'container':{'docker':{'image':'test-web',"
                        + "'parameters':[{'key':'label','value':'" + id + "'}]},'portMappings':[" + mappings + "]},"
                        + fields + "}");
    }

    private void reaches(String client, String url, String expected) {
        laptop.await(expected, () -> laptop.in(client, "wget -qO- http://" + url));
    }

    @Test
    void withoutRootContainersReachEachOtherAndProcesses() throws IOException {
        try (Laptop started = new Laptop(folder, Laptop.NOBODY)) {
            laptop = started;
            laptop.up("--agents", "3");
            deploy();
            for (String url : List.of(
                    "web",
                    "my_web",
                    "inner.marathon.l4lb.thisdcos.directory:82",
                    "front.marathon.l4lb.thisdcos.directory:81",
                    "web.shop.marathon.mesos:30700",
                    "web-shop.marathon.autoip.dcos.thisdcos.directory:30700",
                    "pod")) {
                reaches("/shop/client", url, PAGE);
            }
            reaches("/shop/client", "db:5432", "a process");
            reaches("/bank/client", "n-0.shopdb.autoip.dcos.thisdcos.directory:9092", "a process");
            reaches("/shop/client", "leader.mesos:7070/ping", "pong");
            reaches("/shop/web", "client", PAGE); // which declares no port
            reaches("/shop/local", "web", PAGE);
            reaches("/shop/local", "web.shop.marathon.mesos:30700", PAGE);
            reaches("/bank/client", "front.marathon.l4lb.thisdcos.directory:81", PAGE);
            assertThat(laptop.in("/bank/client", "wget -qO- http://web")).doesNotContain(PAGE);
            reaches("/shop/client", "later", "Connection refused");
            reaches("/shop/client", "leader.mesos:61053", "Connection refused"); // no task's port
            addressesOutliveTheClusterAndTheGateway();
        }
    }

    @Test
    void asRootProcessesGetNetworksOfTheirOwnAndPublicAppsRun() throws IOException {
        try (Laptop started = new Laptop(folder, Laptop.ROOT)) {
            laptop = started;
            laptop.up();
            container("/shop/web", "{'containerPort':80}", BRIDGE + ",'acceptedResourceRoles':['slave_public']");
            laptop.send(
                    "POST",
                    "/v2/apps",
                    "{'id':'/shop/copy'," + SMALL + "'instances':2,'networks':[{'mode':'container'}],"
                            + "'container':{'type':'MESOS','portMappings':[{'containerPort':80,'hostPort':0}]},"
                            + "'cmd':'until curl -fso index.html web; do sleep 1; done; busybox httpd -f -p 80',"
                            + "'healthChecks':[{'protocol':'HTTP','port':80,'intervalSeconds':2},"
                            + "{'protocol':'COMMAND','delaySeconds':0,'intervalSeconds':2,"
                            + "'command':{'value':'curl -f 127.0.0.1'}}]}");
            laptop.send(
                    "POST",
                    "/v2/pods",
                    "{'id':'/shop/mixed'," + BRIDGE + ",'containers':[{'name':'web','resources':{'cpus':0.05,'mem':32},"
                            + "'image':{'kind':'DOCKER','id':'test-web'}},"
                            + "{'name':'copy','resources':{'cpus':0.05,'mem':32},"
                            + "'endpoints':[{'name':'http','containerPort':81,'hostPort':0,'protocol':['http']}],"
                            + "'exec':{'command':{'shell':'until curl -fso index.html 127.0.0.1; do sleep 1; done;"
                            + " busybox httpd -f -p 81'}}}]}");
            laptop.await("\"tasksHealthy\":2", () -> laptop.get("/v2/apps/shop/copy"));
            reaches("/shop/web", "copy", PAGE);
            reaches("/shop/web", "mixed:81", PAGE);
            reaches("/shop/web", "mixed:80", PAGE); // which is no endpoint

            List<String> holders = holders();
            laptop.stop();
            laptop.up();
            reaches("/shop/web", "copy", PAGE);
            assertThat(holders()).hasSize(3).isEqualTo(holders);

            laptop.send("DELETE", "/v2/groups/shop?force=true", "");
            laptop.await("[]", () -> holders().toString());
            theWebServerOfDcosRunsAsWritten();
        }
    }

    private void theWebServerOfDcosRunsAsWritten() {
        laptop.engine.docker("tag", TestImages.NAME, "nginx:1.9.14");
        laptop.send("POST", "/v2/apps", ContainerApps.WEBSERVER);
        laptop.await("\"tasksRunning\":5", () -> laptop.get("/v2/apps/webserver"));
        for (JsonNode task : Json.parse(laptop.get("/v2/apps/webserver/tasks")).path("tasks")) {
            String address = task.path("host").asText() + ":" + task.at("/ports/0");
            laptop.await(
                    PAGE,
                    () -> laptop.run("curl", "-s", "--noproxy", "*", address).out());
        }
    }

    private List<String> holders() {
        return laptop.engine
                .docker("ps", "-aqf", "name=slipway-group")
                .lines()
                .sorted()
                .toList();
    }

    private void deploy() {
        container(
                "/shop/web",
                "{'containerPort':80,'hostPort':30700,'labels':{'VIP_0':'/front:81'}}",
                BRIDGE
                        + ",'labels':{'SLIPWAY_SHORT_NAMES':'web,my_web'},'healthChecks':[{'protocol':'COMMAND','delaySeconds':0,"
                        + "'intervalSeconds':10,'timeoutSeconds':9,'command':{'value':'wget -qO- http://web'}}]");
        container("/shop/later", "{'containerPort':80}", BRIDGE + ",'instances':0");
        container("/shop/client", "", BRIDGE);
        container(
                "/bank/client",
                "{'containerPort':80,'labels':{'VIP_0':'/inner:82'}}",
                "'networks':[{'mode':'container'}]");
        container("/shop/local", "", "'cmd':'sleep 3600'");
        laptop.send(
                "POST",
                "/v2/apps",
                "{'id':'/shop/db'," + SMALL + "'portDefinitions':[{'labels':{'VIP_0':'group:db:5432',"
                        + "'SLIPWAY_NAMES':'n-{index}:9092'}}],"
                        + "'cmd':'echo a process >index.html; busybox httpd -f -p $HOST:$PORT0'}");
        laptop.send(
                "POST",
                "/v2/pods",
                "{'id':'/shop/pod'," + BRIDGE + ",'containers':[{'name':'web','resources':{'cpus':0.05,'mem':32},"
                        + "'image':{'kind':'DOCKER','id':'test-web'},"
                        + "'endpoints':[{'name':'http','containerPort':80,'hostPort':0}]}]}");
    }

    private void addressesOutliveTheClusterAndTheGateway() throws IOException {
        String address =
                laptop.in("/shop/client", "wget -O- http://db:5432").replaceFirst("(?s).*?\\((.*?)\\).*", "$1");
        laptop.stop();
        laptop.up("--agents", "3", "--stop-tasks");
        reaches("/shop/client", address, "a process");

        laptop.engine.docker(
                "kill",
                laptop.engine.docker("ps", "-qf", "name=slipway-gateway").strip());
        reaches("/shop/client", "web", PAGE);

        laptop.stop();
        assertThat(laptop.engine.docker("ps", "-a") + laptop.engine.docker("network", "ls"))
                .doesNotContain("slipway-gateway");
    }
}

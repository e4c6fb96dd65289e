package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The networks and ports of containers, and what those of a pod share. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@SystemTest(shares = "containers")
class ContainerNetworksSystemTest extends ContainerApps {
    @Test
    void checksReachAContainerWithoutHostPortsAndRunInsideIt() {
        engine.docker("network", "create", "--subnet", "172.29.7.0/24", "shop");
        add("inner", """
            'networks':[{'mode':'container','name':'shop'}],
            'container':{'docker':{%s,'parameters':[{'key':'hostname','value':'inner'}]},
              'portMappings':[{'containerPort':80}],
              'volumes':[{'containerPath':'/data','mode':'RW',
                'external':{'provider':'dvdi','name':'named','options':{'dvdi/driver':'local'}}}]},
            'healthChecks':[{'protocol':'HTTP','portIndex':0,'intervalSeconds':2},
              {'protocol':'COMMAND','delaySeconds':0,'intervalSeconds':2,
               'command':{'value':'test $(hostname) = inner && test -d /data'}}]""".formatted(NGINX));
        awaitHealthy("inner");
        assertThat(engine.docker("volume", "ls", "-q")).contains("named");
    }

    @Test
    void aPortThatOnlyTheEngineListensOnIsNotHealthy() {
        String check = "'gracePeriodSeconds':0,'delaySeconds':0,'intervalSeconds':2,'maxConsecutiveFailures':1";
        add("deaf", """
            'cmd':'sleep 1000','networks':[{'mode':'container/bridge'}],
            'container':{'docker':{%s},'portMappings':[{'containerPort':80}]},
            'healthChecks':[{'protocol':'MESOS_TCP','portIndex':0,%s}]""".formatted(NGINX, check));
        add("slow", """
            'cmd':'sleep 1000','container':{'docker':{%s}},
            'healthChecks':[{'protocol':'COMMAND','command':{'value':'sleep 100'},'timeoutSeconds':1,%s}]""".formatted(NGINX, check));
        assertThat(awaitFailure("deaf")).contains("the health check failed");
        assertThat(awaitFailure("slow")).contains("did not end within 1000 ms");
    }

    @Test
    void theContainersOfAPodShareNetworkAndVolumesAndEndTogether() throws IOException {
        cli("secret", "create", "pod/key", "--value-file", write("key", "sesame"));
        String image = "'image':{'kind':'DOCKER','id':'nginx:1.9.14'},'resources':{'cpus':0.1,'mem':32},"
                + "'lifecycle':{'killGracePeriodSeconds':1}";
        String pod = """
            {'id':'/shop/cart','role':'slave_public','networks':[{'mode':'container/bridge'}],
             'scheduling':{'placement':{'acceptedResourceRoles':['slave_public']}},'secrets':{'k':{'source':'pod/key'}},
             'volumes':[{'name':'pages'},{'name':'key','secret':'k'}],'containers':[
              {'name':'web',%1$s,'endpoints':[{'name':'http','containerPort':80,'hostPort':0}],
               'healthCheck':{'http':{'endpoint':'http'},'intervalSeconds':5,'timeoutSeconds':4,'delaySeconds':0},
               'volumeMounts':[{'name':'pages','mountPath':'/www','readOnly':true}]},
              {'name':'writer',%1$s,'user':'web','exec':{'command':{'argv':['sh','-c',
                'cp /etc/key /pages/index.html; until wget -qO- 127.0.0.1; do sleep 1; done; echo; sleep 1000']}},
               'volumeMounts':[{'name':'pages','mountPath':'/pages'},{'name':'key','mountPath':'/etc/key'}]}]}""";
        String file = write("pod.json", pod.formatted(image).replace('\'', '"'));
        long seconds = Await.scaled(Duration.ofMinutes(2)).toSeconds();
        cli("pod", "add", file, "--wait", "--timeout", seconds + "s");
        JsonNode first = awaitInstanceAfter("");
        String address =
                "http://" + network.address("node") + ":" + first.at("/containers/0/endpoints/0/allocatedHostPort");
        assertThat(slipway.get(address).body()).isEqualTo("sesame");
        Slipway.await(
                "the writer to reach the server",
                SOON,
                () -> cli("pod", "log", "shop/cart", "writer").equals("sesame\n") ? true : null);
        assertThat(cli("app", "top")).contains(".web.1", ".writer.1", "of 32 MiB");

        agent.kill();
        agent.start();
        String holder = engine.docker("ps", "-q", "--filter", "ancestor=localhost/slipway-pause:1")
                .strip();
        assertThat(slipway.get(address).body()).isEqualTo("sesame");
        engine.docker("kill", holder);
        awaitInstanceAfter(first.path("containers").get(0).path("containerId").asText());
        assertThat(slipway.json("/v2/pods/shop/cart::status")
                        .at("/terminationHistory/0/message")
                        .asText())
                .contains("the network of its pod has ended");
        assertThat(engine.docker("ps", "-q").lines()).hasSize(3).doesNotContain(holder);
        cli("pod", "scale", "shop/cart", "0", "--wait");
        cli("group", "remove", "shop", "--yes", "--wait");
        assertThat(slipway.json("/v2/pods")).isEmpty();
    }

    /** Waits for a healthy instance of the pod whose first container is not {@code container}. */
    private static JsonNode awaitInstanceAfter(String container) {
        return Slipway.await("a healthy instance", SOON, () -> {
            JsonNode instance = slipway.json("/v2/pods/shop/cart::status").at("/instances/0");
            boolean other = !instance.at("/containers/0/containerId").asText().equals(container);
            return other && instance.path("status").asText().equals("STABLE") ? instance : null;
        });
    }

    @Test
    void aContainerOnTheBridgeFindsAnotherAppByItsNameAndItsVirtualIp() {
        String bridge = "'networks':[{'mode':'container/bridge'}],'container':{'docker':{" + NGINX + "}";
        add(
                "site",
                bridge + ",'portMappings':[{'containerPort':80,'hostPort':31998,'labels':{'VIP_0':'/site:8080'}}]}");
        add(
                "visitor",
                "'cmd':'until wget -qO- site.marathon.mesos:31998; do sleep 1; done; sleep 1000'," + bridge + "}");

        add(
                "client",
                "'cmd':'until timeout 2 wget -qO- site.marathon.l4lb.thisdcos.directory:8080; do sleep 1; done; sleep 1000',"
                        + bridge + "}");

        awaitOutput("visitor", "in the image");
        awaitOutput("client", "in the image");
        assertThat(engine.docker("ps", "--format", "{{.Ports}}"))
                .contains(network.address("node") + ":31998")
                .doesNotContain("0.0.0.0");
    }

    @Test
    void theContainersOfAPodShareMemoryIfTheyAskFor() {
        String container =
                "{'name':'%s','resources':{'cpus':0.1,'mem':32},'image':{'kind':'DOCKER','id':'nginx:1.9.14'},"
                        + "'linuxInfo':{'ipcInfo':{'mode':'SHARE_PARENT'}},'exec':{'command':{'shell':'%s; sleep 1000'}}}";
        String pod = "{'id':'/ipc','linuxInfo':{'ipcInfo':{'mode':'PRIVATE','shmSize':9}},'role':'slave_public',"
                + "'scheduling':{'placement':{'acceptedResourceRoles':['slave_public']}},'containers':["
                + container.formatted("writer", "df -k /dev/shm >/dev/shm/new; mv /dev/shm/new /dev/shm/note") + ","
                + container.formatted("reader", "until cat /dev/shm/note; do sleep 1; done") + "]}";
        assertThat(slipway.send("POST", "/v2/pods", pod.replace('\'', '"')).statusCode())
                .isEqualTo(201);

        Slipway.await(
                "the note", SOON, () -> slipway.cli("pod", "log", "ipc").out().contains(" 9216 ") ? true : null);
        cli("pod", "remove", "ipc");
    }

    @Test
    void aSecondAppWaitsForAFixedPortUntilAContainerThatIgnoresSigtermIsKilled() {
        String port = "'networks':[{'mode':'container/bridge'}],'container':{'docker':{" + NGINX
                + "},'portMappings':[{'containerPort':80,'hostPort':31999}]}";
        add("stubborn", "'cmd':'trap \\u0022echo ignored\\u0022 TERM; echo up; while :; do sleep 0.2; done'," + port);
        awaitOutput("stubborn", "up");
        add("next", port);
        Slipway.await(
                "the reason",
                SOON,
                () -> slipway.cli("app", "status", "next").out().contains("does not have port 31999 free")
                        ? true
                        : null);
        cli("app", "remove", "stubborn", "--wait");
        assertThat(page(slipway.awaitRunning("next", 1, SOON).get(0))).isEqualTo("in the image\n");
    }
}

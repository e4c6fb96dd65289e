package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Containers when a registry, a disk or the master fails. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@LongTest(guards = "agent")
@SystemTest(shares = "containers")
class ContainerFaultsSystemTest extends ContainerApps {
    @Test
    void aPullThatMakesNoProgressShowsThatAndFails() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getByName(network.ownAddress()))) {
            add(
                    "stalled",
                    "'container':{'docker':{'image':'" + network.ownAddress() + ":" + silent.getLocalPort() + "/a'}}");
            assertThat(awaitFailure("stalled"))
                    .contains("no progress for " + ContainerCluster.PULL_STALL.toSeconds()
                            + " s, waiting for the registry");
        }
    }

    @Test
    void aPullThatFillsTheDiskFailsWithThatCauseAndWorksLater() throws IOException {
        TestImages.build(engine);
        TestImages.push(engine, "127.0.0.1:5000/large:1");
        engine.docker("rmi", TestImages.NAME);
        String inEngine = "nsenter -t " + engine.pid() + " --mount --pid ";
        Path downloads = engine.folder().resolve("data/tmp");
        Commands.run("sh", "-c", inEngine + "mount -t tmpfs -o size=64k small " + downloads);
        try {
            add("large", "'cmd':'echo pulled; sleep 1000','container':{'docker':{'image':'127.0.0.1:5000/large:1'}}");
            assertThat(awaitFailure("large")).contains("cannot pull 127.0.0.1:5000/large:1", "no space left on device");
        } finally {
            Commands.run("sh", "-c", inEngine + "umount --lazy " + downloads);
        }

        cli("app", "restart", "large", "--force");
        awaitOutput("large", "pulled");
    }

    @Test
    void anImageForAnotherArchitectureSaysSo() throws IOException {
        TestImages.buildForeign(engine);
        TestImages.push(engine, "127.0.0.1:5000/foreign:1");
        engine.docker("rmi", TestImages.NAME);

        add("foreign", "'container':{'docker':{'image':'127.0.0.1:5000/foreign:1'}}");

        assertThat(awaitFailure("foreign")).contains("its image is for s390x and this agent is", "--platform linux/");
    }

    @Test
    void anAppWithAVolumeKeepsRunningUntilItsNextImageIsThere() throws IOException {
        cli("secret", "create", "db/login", "--value-file", write("login", TestImages.LOGIN.formatted(PRIVATE)));
        String app = """
            {"cmd":"echo x >>$MESOS_SANDBOX/data/n; echo start $(wc -l <$MESOS_SANDBOX/data/n); sleep 1000",
             "cpus":0.1,"mem":%d,"secrets":{"login":{"source":"db/login"}},"container":{"type":"MESOS",
             "docker":{"image":"%s/team/web:%s","pullConfig":{"secret":"login"}},
             "volumes":[{"containerPath":"data","mode":"RW","persistent":{"size":%1$d}}]}}""";
        slipway.send("PUT", "/v2/apps/db/main", app.formatted(32, PRIVATE, "1"));
        awaitOutput("db/main", "start 1");
        JsonNode task = slipway.awaitRunning("db/main", 1, SOON).get(0).path("id");

        slipway.send("PUT", "/v2/apps/db/main?force=true", app.formatted(48, PRIVATE, "mistyped"));
        assertThat(awaitFailure("db/main")).contains("web:mistyped", "the previous version keeps running");
        assertThat(slipway.running("db/main").get(0).path("id")).isEqualTo(task);

        slipway.send("PUT", "/v2/apps/db/main?force=true", app.formatted(48, PRIVATE, "1"));
        awaitOutput("db/main", "start 2");
    }

    @Test
    void aRestartedAgentWithoutAMasterRestartsAContainerWithItsSecretsAndVolume() throws IOException {
        cli("secret", "create", "alone/password", "--value-file", write("password", "hunter2"));
        add("alone", """
                'cmd':'echo x >>/var/db/starts; echo $PASSWORD $(cat /etc/key) $(wc -l </var/db/starts); sleep 1000',
                'env':{'PASSWORD':{'secret':'p'}},'secrets':{'p':{'source':'alone/password'}},'user':'web',
                'container':{'type':'MESOS','docker':{%s},'volumes':[
                  {'containerPath':'data','mode':'RW','persistent':{'size':10}},
                  {'containerPath':'/var/db','hostPath':'data','mode':'RW'},
                  {'containerPath':'/etc/key','secret':'p'}]}""".formatted(NGINX));
        awaitOutput("alone", "hunter2 hunter2 1");
        String task = slipway.awaitRunning("alone", 1, SOON).get(0).path("id").asText();

        cluster.master.kill();
        try {
            agent.kill();
            engine.docker("kill", engine.docker("ps", "-q").strip());
            agent.start();
            Await.despiteErrors("the restart", SOON, () -> agent.output().contains(task + ": ended by SIGKILL"));
        } finally {
            cluster.master.start();
        }

        assertThat(awaitFailure("alone")).contains("restarted by its agent");
        assertThat(awaitOutput("alone", "hunter2 hunter2 2")).contains("hunter2 hunter2 1");
    }
}

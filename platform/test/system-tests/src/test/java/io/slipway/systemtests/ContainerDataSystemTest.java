package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.TaskCommand;
import io.slipway.http.NetworkTransport;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Volumes and forwarded ports with a real engine. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@LongTest(guards = "agent")
@SystemTest
class ContainerDataSystemTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    @TempDir
    static Path folder;

    private static ContainerCluster cluster;
    private static Slipway slipway;

    @BeforeAll
    static void up() throws IOException {
        cluster = new ContainerCluster(folder);
        slipway = cluster.slipway;
        Path archive = TestImages.pack(folder.resolve("store"));
        Commands.run("sh", "-ec", """
            cd "${0%/*}/root"; mkdir -m 700 db; chown 101:102 db www/index.html; ln -s www site
            ldd /bin/bash | grep -o '/[^ ]*' | xargs cp -L --parents -t . /bin/bash; tar -cf "$0" .""", archive.toString());
        cluster.engine.docker("import", "--change", "VOLUME /db", archive.toString(), "store:1");
    }

    @AfterAll
    static void down() {
        cluster.close();
    }

    private static void post(String kind, String json) {
        HttpResponse<String> response = slipway.send("POST", "/v2/" + kind, json.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    private static void add(String id, String fields) {
        post("apps", "{'id':'" + id + "','cpus':0.1,'mem':32,'taskKillGracePeriodSeconds':1," + fields + "}");
    }

    /** The task that runs, when it is not {@code former}. */
    private static Task task(String id, String former) {
        return Slipway.await("a task of " + id, SOON, () -> {
            assertThat(slipway.json("/v2/apps/" + id + "?embed=app.lastTaskFailure")
                            .at("/app/lastTaskFailure/message")
                            .asText())
                    .isEmpty();
            return client().apps().tasks(id).stream()
                    .filter(one -> one.running() && !one.id().equals(former))
                    .findFirst()
                    .orElse(null);
        });
    }

    private static SlipwayClient client() {
        return new SlipwayClient(new NetworkTransport(URI.create(slipway.url())));
    }

    private static String output(TaskCommand command) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try {
            command.await((error, bytes) -> all.writeBytes(bytes));
            return all.toString(StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        } finally {
            command.stop();
        }
    }

    private static String in(Task task, String script) {
        return output(client().exec(task, List.of("/bin/sh", "-c", script), Optional.empty()));
    }

    private static void cli(String... arguments) {
        Slipway.Outcome outcome = slipway.cli(arguments);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
    }

    @Test
    void anEmptyVolumeGetsTheFilesAndTheOwnerOfTheImageOnce() {
        add("db", """
            'cmd':'sleep 1000','container':{'docker':{'image':'store:1'},'volumes':[
              {'containerPath':'/db/','mode':'RW','persistent':{'size':5}},
              {'containerPath':'/site','mode':'RW','persistent':{'size':5}},
              {'containerPath':'/var/lib/new','mode':'RW','persistent':{'size':5}}]}""");
        String owners = "echo $(stat -c %u:%g:%a /db /site/index.html /var/lib/new) $(cat /site/* /db/rows)";
        Task first = task("db", "");
        assertThat(in(first, "echo one >/db/rows; " + owners))
                .isEqualTo("101:102:700 101:102:644 0:0:755 in the image one");
        String archive = folder.resolve("db.tar.gz").toString();
        cli("volume", "export", "db", "--path", "/db", archive, "--live");
        in(first, "echo two >/db/rows; echo edited >/site/index.html");
        cli("volume", "import", "db", "--path", "/db", archive, "--yes");
        assertThat(in(task("db", first.id()), owners)).isEqualTo("101:102:700 101:102:644 0:0:755 edited one");
    }

    @Test
    void aPodHasASeededVolumeAndItsProcessAHostVolume() throws IOException {
        Path host = Files.createDirectory(folder.resolve("of-pod"));
        post("pods", """
            {'id':'/pair','volumes':[{'name':'h','host':'%s'},{'name':'p','persistent':{'size':5}}],'containers':[
              {'name':'a','resources':{'cpus':0.1,'mem':32},'image':{'kind':'DOCKER','id':'store:1'},
               'exec':{'command':{'shell':'sleep 1000'}},'volumeMounts':[{'name':'p','mountPath':'/www'}]},
              {'name':'b','resources':{'cpus':0.1,'mem':32},
               'exec':{'command':{'shell':'until cp p/index.html %2$s; do sleep 1; done; sleep 1000'}},
               'volumeMounts':[{'name':'p','mountPath':'p'},{'name':'h','mountPath':'%2$s'}]}]}""".formatted(host, folder.resolve("seen")));
        Slipway.await(
                "the image's file on the host", SOON, () -> Files.exists(host.resolve("index.html")) ? true : null);
        assertThat(folder.resolve("seen")).isEmptyDirectory();
    }

    @Test
    void aProcessKeepsItsExternalVolumeWhileItRuns() throws IOException {
        Path storage = Files.createDirectory(folder.resolve("storage"));
        add("plain", """
            'cmd':'sleep 1000','container':{'type':'MESOS','volumes':[{'containerPath':'ro','mode':'RO','hostPath':'%s'},
              {'containerPath':'data','mode':'RW','external':{'provider':'dvdi','name':'disk','size':1,
               'options':{'dvdi/driver':'local'}}}]}""".formatted(storage));
        Task task = task("plain", "");
        assertThat(in(task, "echo kept >data/file; touch ro/other")).contains("Read-only");
        cluster.agent.kill();
        cluster.agent.start();
        Await.despiteErrors(
                "the recovered task", SOON, () -> in(task, "cat data/file").equals("kept"));
        assertThat(cluster.engine.docker("ps", "-q", "--filter", "volume=disk")).isNotBlank();
        slipway.send("DELETE", "/v2/apps/plain?force=true", "");
        Slipway.await(
                "the release",
                SOON,
                () -> cluster.engine
                                .docker("ps", "-aq", "--filter", "volume=disk")
                                .isBlank()
                        ? true
                        : null);
        assertThat(cluster.engine.docker("run", "--rm", "-v", "disk:/v", "store:1", "cat", "/v/file"))
                .contains("kept");
    }

    private static String page(Task task, String port) {
        TaskCommand connection = client().connect(task.agentId(), task.id(), port);
        connection.offer("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        return output(connection);
    }

    @Test
    void forwardsToUnpublishedAndLoopbackPortsButNotToTheNode() {
        add(
                "inner",
                "'cmd':'sleep 1000','networks':[{'mode':'container/bridge'}],'container':{'docker':{'image':'store:1'}}");
        add("outer", "'cmd':'sleep 1000','container':{'docker':{'image':'store:1'}}");
        Task inner = task("inner", "");
        Task outer = task("outer", "");
        in(inner, "httpd -p 80 -h /www; httpd -p 127.0.0.1:81 -h /www");
        in(outer, "httpd -p $PORT0 -h /www");
        assertThat(page(inner, "80")).endsWith("in the image");
        assertThat(page(inner, "81")).endsWith("in the image");
        assertThat(page(inner, "5000")).contains("does not accept");
        in(inner, "rm /bin/bash");
        assertThat(page(inner, "81")).endsWith("in the image");
        assertThat(page(outer, "PORT0")).endsWith("in the image");
        assertThat(page(outer, "5000")).as("the test's registry").contains("does not listen");
    }
}

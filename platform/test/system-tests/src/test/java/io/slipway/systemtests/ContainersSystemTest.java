package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The life of apps and jobs with images, with a real Docker engine and real registries. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@SystemTest(shares = "containers")
class ContainersSystemTest extends ContainerApps {
    @Test
    void theWebServerOfDcosRunsAsWritten() {
        post(WEBSERVER);
        List<JsonNode> tasks = slipway.awaitRunning("webserver", 5, SOON);
        assertThat(tasks).allSatisfy(task -> assertThat(page(task)).isEqualTo("in the image\n"));
        String containers = "/agent/" + tasks.get(0).path("slaveId").asText() + "/containers";
        JsonNode usage = Slipway.await("the engine to measure in time", SOON, () -> {
            JsonNode now = slipway.json(containers);
            return now.at("/0/statistics/mem_rss_bytes").asLong() > 0 ? now : null;
        });
        assertThat(usage).hasSize(5);
        assertThat(usage.at("/0/statistics/mem_rss_bytes").asLong()).isBetween(1L, 128L << 20);
    }

    @Test
    void aUserOfTheImageGetsItsVolumesSecretsAndVariables() throws IOException {
        cli("secret", "create", "db/password", "--value-file", write("password", "hunter2"));
        write("of-the-host", "host file");
        add("db", """
            'cmd':'echo x >>/var/db/starts; touch $MESOS_SANDBOX/own; touch /host/new; cat /host/of-the-host /etc/key; \
            echo; echo $(id -u) $A $B $PASSWORD $JAVA_HOME starts $(wc -l <data/starts); cd /; sleep 1000',
            'env':{'A':'a','PASSWORD':{'secret':'p'}},'secrets':{'p':{'source':'db/password'}},'user':'web',
            'container':{'type':'MESOS','docker':{%s},'volumes':[
              {'containerPath':'data','mode':'RW','persistent':{'size':10}},
              {'containerPath':'/var/db','hostPath':'data','mode':'RW'},
              {'containerPath':'/host','hostPath':'%s','mode':'RO'},
              {'containerPath':'/etc/key','secret':'p'}]}""".formatted(NGINX, folder.resolve("files")));
        assertThat(awaitOutput("db", "starts 1")).contains("host filehunter2\n101 a hunter2 starts 1");
        assertThat(cli("app", "log", "db", "--stderr"))
                .contains("/host/new: Read-only")
                .doesNotContain("own");
        cli("app", "restart", "db", "--wait");
        awaitOutput("db", "starts 2");
    }

    @Test
    void programsBelowAShellGetTheSignalAndTheirTime() throws IOException {
        Path files = Path.of(write("saves", TestImages.SAVES)).getParent();
        Map<String, String> commands = Map.of(
                "list", "'cmd':'sh /host/saves /host/list TERM; echo'",
                "pipe", "'cmd':'sh /host/saves /host/pipe INT | cat'",
                "args", "'args':['dash','-c','sh /host/saves /host/args TERM']");
        commands.forEach((id, command) ->
                post("{'id':'" + id + "','cpus':0.25,'mem':32,'taskKillGracePeriodSeconds':3600," + command
                        + ",'container':{'docker':{" + NGINX
                        + (id.equals("pipe") ? ",'parameters':[{'key':'stop-signal','value':'SIGINT'}]" : "")
                        + "},'volumes':[{'containerPath':'/host','hostPath':'" + files + "','mode':'RW'}]}}"));
        commands.keySet().forEach(id -> Await.until(id + " to run", () -> Files.exists(files.resolve(id))));
        theParentOfContainersWeighs(0.75);

        removeApps();

        assertThat(commands.keySet())
                .allSatisfy(id -> assertThat(files.resolve(id)).hasContent("saved"));
    }

    private static void theParentOfContainersWeighs(double cpus) {
        String parent = engine.docker(
                        "inspect",
                        "-f",
                        "{{.HostConfig.CgroupParent}}",
                        engine.docker("ps", "-lq").strip())
                .strip();
        Path shares = Path.of("/sys/fs/cgroup/cpu", parent, "cpu.shares");
        Path file = Files.exists(shares) ? shares : Path.of("/sys/fs/cgroup", parent, "cpu.weight");
        long weight = Math.round(cpus * (file.equals(shares) ? 1024 : 100));
        Await.until(weight + " in " + file, () -> Files.readString(file).equals(weight + "\n"));
    }

    @Test
    void aBorrowersContainerYieldsToAllOthers() {
        post("{'id':'lent','cpus':0.1,'mem':32,'revocable':true,'taskKillGracePeriodSeconds':1,"
                + "'args':['sleep','600'],'container':{'docker':{" + NGINX + "}}}");
        Await.until("its container", () -> !engine.docker("ps", "-q").isBlank());

        assertThat(engine.docker(
                        "inspect",
                        "-f",
                        "{{.HostConfig.OomScoreAdj}} {{.HostConfig.CgroupParent}}",
                        engine.docker("ps", "-lq").strip()))
                .startsWith("1000 /slipway_lent.slice/");
        Path shares = Path.of("/sys/fs/cgroup/cpu/slipway_lent.slice/cpu.shares");
        Path file = Files.exists(shares) ? shares : Path.of("/sys/fs/cgroup/slipway_lent.slice/cpu.weight");
        Await.until(
                "the lowest weight",
                () -> Integer.parseInt(Files.readString(file).strip()) < 4);
    }

    @Test
    void aJobRunsInItsImage() {
        cli("job", "add", "page", "--image", "nginx:1.9.14", "--cmd", "cat /www/index.html", "--cpus", "0.1");
        cli("job", "run", "page", "--wait");
        assertThat(cli("job", "log", "page")).contains("in the image");
        assertThat(cli("job", "log", "page", "--since", "1h", "--grep", "in the image"))
                .contains(" stdout | ")
                .doesNotContain("~");
    }

    @Test
    void failuresNameTheirCause() {
        add("code", "'args':['sh','-c','exit 3'],'container':{'docker':{" + NGINX + "}}");
        add("memory", "'args':['tail','/dev/zero'],'container':{'docker':{" + NGINX + "}}");
        add("program", "'args':['nothing'],'container':{'docker':{" + NGINX + "}}");
        add("missing", "'container':{'docker':{'image':'127.0.0.1:5000/library/nginx:0'}}");
        add("option", "'container':{'docker':{" + NGINX + ",'parameters':[{'key':'shm-size','value':'much'}]}}");
        assertThat(awaitFailure("code")).contains("exited with 3");
        assertThat(awaitFailure("memory")).contains("out of memory", "limit of 32 MiB");
        assertThat(awaitFailure("program")).contains("cannot start the container", "nothing", "not found");
        assertThat(awaitFailure("missing")).contains("cannot pull 127.0.0.1:5000/library/nginx:0", "manifest unknown");
        assertThat(awaitFailure("option")).contains("docker parameter 'shm-size' is 'much'");
    }

    @Test
    void aPrivateImageNeedsALoginAlsoWhenTheEngineHasIt() throws IOException {
        String image = "'image':'" + PRIVATE + "/team/web:1'";
        cli("secret", "create", "team/login", "--value-file", write("login", TestImages.LOGIN.formatted(PRIVATE)));
        add("team/with", """
            'cmd':'env; sleep 1000','secrets':{'login':{'source':'team/login'}},
            'container':{'type':'MESOS','docker':{%s,'pullConfig':{'secret':'login'}}}""".formatted(image));
        assertThat(awaitOutput("team/with", "MESOS_TASK_ID")).doesNotContain("open-sesame");
        add("without", "'container':{'docker':{" + image + "}}");
        assertThat(awaitFailure("without")).contains("no basic auth credentials");
    }

    @Test
    void containersAndTheirOutputSurviveAgentAndEngine() throws IOException {
        String until = "i=0; until [ -e /host/%s ]; do i=$((i+1)); echo line $i; sleep 0.2; done; echo done; exit 7";
        String container = "'container':{'docker':{" + NGINX + "},'volumes':[{'containerPath':'/host','hostPath':'"
                + Path.of(write("any", "")).getParent() + "','mode':'RO'}]}";
        add("stays", "'cmd':'" + until.formatted("never") + "'," + container);
        add("ends", "'cmd':'" + until.formatted("end") + "'," + container);
        awaitOutput("stays", "line 2");
        JsonNode task = slipway.awaitRunning("stays", 1, SOON).get(0);
        slipway.awaitRunning("ends", 1, SOON);
        String label = engine.docker("ps", "--format", "{{.Label \"slipway.agent\"}}")
                .lines()
                .findFirst()
                .orElseThrow();

        agent.kill();
        // The installer reads this path to remove the agent's containers. Earlier versions did not write it.
        Path noted = agent.home().resolve("agents/0/meta/engine-label");
        Files.delete(noted);
        write("end", "");
        for (String owner : List.of(label, "another")) {
            engine.docker(("create --name of-" + owner + " --label slipway.container=x --label slipway.agent=" + owner
                            + " nginx:1.9.14")
                    .split(" "));
        }
        agent.start();
        assertThat(awaitFailure("ends")).contains("exited with 7");
        Slipway.await(
                "the orphan to be removed",
                SOON,
                () -> engine.attempt("inspect", "of-" + label).exitCode() == 0 ? null : true);
        engine.docker("rm", "of-another");
        assertThat(noted).hasContent("slipway.agent=" + label);

        List<String> early = awaitOutput("stays", "line 2").lines().toList();
        assertThat(early)
                .isEqualTo(IntStream.rangeClosed(1, early.size())
                        .mapToObj(i -> "line " + i)
                        .toList());

        engine.stopDaemon();
        agent.kill();
        agent.start();
        engine.startDaemon();
        String running = engine.docker("ps", "-q").strip();
        long before = engine.docker("logs", running).lines().count();
        List<String> lines =
                awaitOutput("stays", "line " + (before + 5) + "\n").lines().toList();
        // Docker can lose the line that it is reading when it restarts, so its own log says what the agent must have.
        assertThat(lines)
                .startsWith(early.toArray(String[]::new))
                .isEqualTo(engine.docker("logs", running)
                        .lines()
                        .limit(lines.size())
                        .toList());
        assertThat(slipway.running("stays")).extracting(one -> one.path("id")).containsExactly(task.path("id"));
    }

    @Test
    void newVolumesBelongToTheUserOfTheContainer() {
        add("owner", """
                'cmd':'touch /host/a /named/b && echo written; sleep 1000','user':'web',
                'container':{'type':'MESOS','docker':{%s},'volumes':[{'containerPath':'/host','hostPath':'%s','mode':'RW'},
                  {'containerPath':'/named','mode':'RW',
                   'external':{'provider':'dvdi','name':'fresh','options':{'dvdi/driver':'local'}}}]}""".formatted(NGINX, folder.resolve("new/folder")));
        post("{'id':'gpu','gpus':1,'cpus':0.1,'mem':32,'backoffSeconds':600,'container':{'docker':{" + NGINX + "}}}");
        awaitOutput("owner", "written");
        assertThat(awaitFailure("gpu"))
                .as("the engine was asked for one, and has no driver")
                .contains("device driver", "gpu");
    }

    @Test
    void marathonsJavaClientRunsAContainerThroughItsLife() {
        MarathonClients.runJavaClient(slipway);
    }
}

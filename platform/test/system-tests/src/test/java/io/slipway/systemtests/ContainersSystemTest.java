package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * Apps, pods and jobs with images on a public agent with a real Docker engine and real registries, all on a host of
 * their own.
 */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@SystemTest(seconds = 240)
class ContainersSystemTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String NGINX = "'image':'nginx:1.9.14'";
    private static final String PRIVATE = ContainerCluster.PRIVATE;

    @TempDir
    static Path folder;

    private static ContainerCluster cluster;
    private static HostNetwork network;
    private static DockerEngine engine;
    private static RoleProcess agent;
    private static Slipway slipway;

    @BeforeAll
    static void up() throws IOException {
        cluster = new ContainerCluster(folder);
        network = cluster.network;
        engine = cluster.engine;
        agent = cluster.agent;
        slipway = cluster.slipway;
    }

    @AfterEach
    void removeApps() {
        slipway.send("PUT", "/v2/groups?force=true", "{\"id\":\"/\",\"apps\":[],\"groups\":[]}");
        Slipway.await(
                "all containers to be removed",
                SOON,
                () -> engine.docker("ps", "-aq").isBlank()
                                && slipway.json("/v2/tasks").path("tasks").isEmpty()
                        ? true
                        : null);
    }

    @AfterAll
    static void down() {
        cluster.close();
    }

    private static void post(String json) {
        HttpResponse<String> response = slipway.send("POST", "/v2/apps", json.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    /** @param fields in JSON with single quotes */
    private static void add(String id, String fields) {
        post("{'id':'" + id + "','cpus':0.1,'mem':32,'backoffSeconds':600,'taskKillGracePeriodSeconds':1,"
                + "'role':'slave_public','acceptedResourceRoles':['slave_public']," + fields + "}");
    }

    private static String cli(String... arguments) {
        Slipway.Outcome outcome = slipway.cli(arguments);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome.out();
    }

    private static String awaitOutput(String id, String text) {
        return Slipway.await("'" + text + "' in the output of " + id, SOON, () -> {
            String output = slipway.cli("app", "log", id, "--lines", "1000").out();
            return output.contains(text) ? output : null;
        });
    }

    private static String awaitFailure(String id) {
        return Slipway.await(
                "a failure of " + id,
                SOON,
                () -> slipway.json("/v2/apps/" + id + "?embed=app.lastTaskFailure")
                        .at("/app/lastTaskFailure/message")
                        .textValue());
    }

    private static void awaitHealthy(String id) {
        Slipway.await(
                id + " to be healthy",
                SOON,
                () -> slipway.json("/v2/apps/" + id).at("/app/tasksHealthy").asInt() == 1 ? true : null);
    }

    private static String page(JsonNode task) {
        return Slipway.await("the page of " + task, SOON, () -> {
            try {
                return slipway.get("http://" + task.path("host").asText() + ":" + task.at("/ports/0"))
                        .body();
            } catch (java.io.UncheckedIOException e) {
                return null;
            }
        });
    }

    @Test
    void theWebServerOfDcosRunsAsWritten() {
        post("{'id':'/webserver','instances':5,'cpus':0.1,'mem':128,'container':{'type':'DOCKER','docker':{'image':"
                + "'nginx:1.9.14','network':'BRIDGE','portMappings':[{'containerPort':80,'hostPort':0}]}},"
                + "'upgradeStrategy':{'minimumHealthCapacity':0.9},'acceptedResourceRoles':['slave_public']}");
        List<JsonNode> tasks = slipway.awaitRunning("webserver", 5, SOON);
        assertThat(tasks).allSatisfy(task -> assertThat(page(task)).isEqualTo("in the image\n"));
        JsonNode usage = slipway.json("/agent/" + tasks.get(0).path("slaveId").asText() + "/containers");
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

    private static String write(String name, String text) throws IOException {
        return Files.writeString(
                        Files.createDirectories(folder.resolve("files")).resolve(name), text)
                .toString();
    }

    @Test
    void checksReachAContainerWithoutHostPortsAndRunInsideIt() {
        engine.docker("network", "create", "--subnet", "172.29.7.0/24", "shop");
        add("inner", """
            'networks':[{'mode':'container','name':'shop'}],
            'container':{'docker':{%s,'parameters':[{'key':'hostname','value':'inner'}]},
              'portMappings':[{'containerPort':80}],
              'volumes':[{'containerPath':'/data','mode':'RW',
                'external':{'provider':'dvdi','name':'named','options':{'dvdi/driver':'local'}}}]},
            'healthChecks':[{'protocol':'HTTP','portIndex':0,'intervalSeconds':2,'timeoutSeconds':1},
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

        engine.stopDaemon();
        agent.kill();
        agent.start();
        engine.startDaemon();
        long before =
                engine.docker("logs", engine.docker("ps", "-q").strip()).lines().count();
        List<String> lines =
                awaitOutput("stays", "line " + (before + 5) + "\n").lines().toList();
        assertThat(lines)
                .isEqualTo(IntStream.rangeClosed(1, lines.size())
                        .mapToObj(i -> "line " + i)
                        .toList());
        assertThat(slipway.running("stays")).extracting(one -> one.path("id")).containsExactly(task.path("id"));
    }

    @Test
    void aContainerHasItsTerminalLimitsAndSharedMemoryAndRunsCommands() {
        add("tuned", """
            'cmd':'tty; sleep 1000','tty':true,'resourceLimits':{'cpus':1.5,'mem':'unlimited'},
            'container':{'type':'MESOS','docker':{%s},'linuxInfo':{'ipcInfo':{'mode':'PRIVATE','shmSize':7}}}""".formatted(NGINX));
        awaitOutput("tuned", "/dev/");
        slipway.awaitRunning("tuned", 1, SOON);

        String container = engine.docker("ps", "-q").strip();
        assertThat(engine.docker("inspect", "-f", "{{.HostConfig.CpuQuota}} {{.HostConfig.Memory}}", container)
                        .strip())
                .isEqualTo("150000 0");
        assertThat(cli("app", "exec", "tuned", "--", "df", "-k", "/dev/shm")).contains(" 7168 ");
        assertThat(cli("app", "exec", "tuned", "--user", "4711", "--", "id", "-u")
                        .strip())
                .isEqualTo("4711");
        assertThat(slipway.cli("app", "exec", "tuned", "--", "sh", "-c", "cat; echo out; echo err >&2; exit 5"))
                .isEqualTo(new Slipway.Outcome(5, "out\n", "err\n"));
        assertThat(Commands.run(
                        "sh",
                        "-c",
                        "printf 'stty size; exit\\n' | script -qec \"stty rows 33 cols 99; $0 app exec tuned --url $1\" /dev/null",
                        Slipway.LAUNCHER.toString(),
                        slipway.url()))
                .contains("33 99");
    }

    @Test
    void aClientAttachesToTheTerminalOfAContainer() {
        add(
                "shell",
                "'cmd':'read word; echo got $word $(stty size); sleep 1000','tty':true,'container':{'docker':{" + NGINX
                        + "}}");
        JsonNode task = slipway.awaitRunning("shell", 1, SOON).get(0);
        String exec = "/agent/" + task.path("slaveId").asText() + "/exec%s?task="
                + task.path("id").asText();
        String id = slipway.send("POST", exec.formatted(""), "{\"attach\":true}")
                .body()
                .replaceFirst(".*:\"(.*)\"}", "$1");
        String session = exec.formatted("/" + id);

        slipway.send("PUT", session, "{\"rows\":35,\"columns\":95}");
        slipway.send("POST", session, "hello\n");

        Slipway.await(
                "the answer",
                SOON,
                () -> slipway.json(session).findValuesAsText("data").stream()
                                .map(piece -> new String(Base64.getDecoder().decode(piece), StandardCharsets.UTF_8))
                                .collect(Collectors.joining())
                                .contains("got hello 35 95")
                        ? true
                        : null);
        slipway.send("DELETE", session, "");
        assertThat(cli("app", "exec", "shell", "--", "echo", "still there")).contains("still there");
    }

    @Test
    void theAgentsOwnPortRunsSessionsOnlyWithTheJoinToken() {
        add("direct", "'cmd':'sleep 1000','container':{'docker':{" + NGINX + "}}");
        slipway.awaitRunning("direct", 1, SOON);
        String parent = engine.docker("ps", "--latest", "--format", "{{.Label \"slipway.container\"}}")
                .strip();
        String call = """
            {"type":"LAUNCH_NESTED_CONTAINER_SESSION","launch_nested_container_session":{
             "container_id":{"value":"s","parent":{"value":"%s"}},"command":{"value":"echo hello"}}}""".formatted(parent);
        Slipway port = Slipway.at(slipway.url().replace(":7070", ":5051"));

        assertThat(port.send("POST", "/api/v1", call).statusCode()).isEqualTo(401);
        assertThat(port.send("POST", "/api/v1", call, "Authorization", "Bearer " + MasterFleet.TOKEN)
                        .body())
                .contains(Base64.getEncoder().encodeToString("hello\n".getBytes(StandardCharsets.UTF_8)));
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
    @LongTest(seconds = 40)
    @Needs({Need.PROMETHEUS, Need.ALERTMANAGER})
    void thePackageMonitoringRunsFromImages() {
        TestImages.buildProgram(engine, "prom/prometheus:v3.5.0", "prometheus");
        TestImages.buildProgram(engine, "own-alertmanager:1", "prometheus-alertmanager");
        cli(
                "package",
                "install",
                "monitoring",
                "--wait",
                "--set",
                "service.images=true",
                "--set",
                "alertmanager.image=own-alertmanager:1",
                "--set",
                "prometheus.disk=16",
                "--set",
                "alertmanager.disk=16",
                "--set",
                "prometheus.cpus=0.1",
                "--set",
                "prometheus.mem=256",
                "--set",
                "prometheus.interval=3");

        Slipway.await(
                "Prometheus to scrape the cluster, itself and Alertmanager",
                SOON,
                () -> slipway.json("/service/monitoring/prometheus/api/v1/query?query=sum(up)%3E2")
                        .at("/data/result")
                        .get(0));
        cli("package", "uninstall", "monitoring", "--wipe");
    }

    @Test
    void thePackageRegistryKeepsImagesWhichTheAgentsPull() throws IOException {
        TestImages.buildRegistry(engine, "registry:2.8.3");
        cli("secret", "create", "registry-users", "--value-file", write("users", TestImages.HTPASSWD + "\n"));
        String options = write(
                "registry.json",
                "{'service':{'port':30000},'node':{'disk':50},'security':{'users':'registry-users'}}"
                        .replace('\'', '"'));
        cli("package", "install", "registry", "--options", options);
        awaitHealthy("registry");
        String image = "127.0.0.1:30000/shop/web:7";
        TestImages.build(engine);
        String digest = TestImages.push(engine, image);
        engine.docker("rmi", TestImages.NAME);
        cli("app", "restart", "registry", "--force", "--wait");

        String login = write("login.json", TestImages.LOGIN.formatted("127.0.0.1:30000"));
        assertThat(cli("image", "check", image, "--login", login)).contains(" no ", "provides " + digest);
        Slipway.Outcome refused = slipway.cli("image", "check", image);
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.out() + refused.err()).contains("basic auth", "1 of 1 agent cannot pull");
        assertThat(slipway.cli("image", "check", "Not an image").err()).contains("Not an image");
        assertThat(cli("image", "list"))
                .containsPattern("registry:2.8.3 +[0-9a-f]{12} .* 1 +" + network.address("node"));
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

    @Test
    @Needs(Need.NODE)
    void marathonsNodeClientRunsAContainerThroughItsLife() throws IOException {
        MarathonClients.runNodeClient(slipway, folder);
    }

    @Test
    void anAppUsesContainersOfOthersWhichTheAgentLeavesAlone() throws IOException {
        OwnEngine.use(engine, network.address("node"));
        TestImages.build(engine);
        TestImages.buildRegistry(engine, "test-registry");
        TestImages.buildDatabase(engine, "test-database");
        try (GenericContainer<?> server = new GenericContainer<>(TestImages.NAME);
                GenericContainer<?> database = new GenericContainer<>("test-database");
                GenericContainer<?> registry = new GenericContainer<>("test-registry")) {
            database.withImagePullPolicy(image -> false)
                    .withNetworkMode("host")
                    .waitingFor(Wait.forLogMessage(".*Ready to accept.*", 1))
                    .start();
            server.withImagePullPolicy(image -> false)
                    .withNetworkMode("host")
                    .withCommand("httpd", "-f", "-p", "8099", "-h", "/www")
                    .start();
            registry.withImagePullPolicy(image -> false)
                    .withNetworkMode("host")
                    .withEnv("REGISTRY_HTTP_ADDR", "127.0.0.1:5002")
                    .waitingFor(Wait.forLogMessage(".*listening on.*", 1))
                    .start();
            TestImages.push(engine, "127.0.0.1:5002/caller:1");
            agent.kill();
            agent.start(); // it removes its orphans now

            add(
                    "caller",
                    "'cmd':'until wget -qO- 127.0.0.1:8099; do sleep 1; done; (echo INCRBY n 4200; echo INCR n; sleep 1000) | busybox nc 127.0.0.1 6379',"
                            + "'container':{'docker':{'image':'127.0.0.1:5002/caller:1'}}");
            awaitOutput("caller", "in the image");
            awaitOutput("caller", ":4201");
            assertThat(List.of(server, database, registry)).allMatch(GenericContainer::isRunning);
        }
        engine.docker("rmi", TestImages.NAME);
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

    @Test
    @LongTest(seconds = 40)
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

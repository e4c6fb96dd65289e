package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.cli.CommandTree;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Volumes;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.node.agent.AgentNode;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * {@code slipway volume} and {@code port-forward} as a developer, through a follower, with TLS and real tasks.
 */
@LongTest(guards = {"volumes", "output"})
@SystemTest
class DataCommandsSystemTest extends TlsCluster {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String CLIENT = """
            {"id": "/%s/client", "cpus": 0.1, "mem": 32, "cmd": "exec sleep 1000",
             "labels": {"SLIPWAY_BLOCKS_RESTORE": "shop/replicas"}}""";
    private static final String ECHO = """
            class Echo {
                public static void main(String[] port) throws Exception {
                    var server = new java.net.ServerSocket(Integer.parseInt(port[0]), 50, java.net.InetAddress.getLoopbackAddress());
                    while (true) {
                        var one = server.accept();
                        java.util.concurrent.Executors.newCachedThreadPool().submit(() -> {
                            try (one) { return one.getInputStream().transferTo(one.getOutputStream()); }
                        });
                    }
                }
            }""";

    private static AgentNode second;
    private static String developer;
    private static String stranger;
    private static String viewer;

    @BeforeAll
    static void addAgentAndUsers() throws IOException {
        second = agent("a3", tokenFile("a3", token("1h", Optional.empty())), ca.fingerprint(), "host", "localhost");
        await(() -> agents().size() == 2);

        developer = account("dev", "developer:/shop");
        stranger = account("other", "developer:/bank");
        viewer = account("reader", "viewer");
    }

    @AfterAll
    static void stopAgent() {
        second.close();
    }

    private static String account(String name, String role) {
        run(login, 0, "auth user add " + name + " --role " + role + " --password-stdin");
        return json(ask(
                        leader(),
                        user,
                        HttpRequest.json(
                                "POST",
                                "/acs/api/v1/auth/login",
                                "{\"uid\":\"" + name + "\",\"password\":\"" + PASSWORD + "\"}")))
                .path("token")
                .asText();
    }

    private static HttpTransport door(String token) {
        URI leading = leader();
        URI follower =
                doors.stream().filter(one -> !one.equals(leading)).findFirst().orElseThrow();
        return new AuthorizedTransport(new NetworkTransport(follower, SOON, SOON, Optional.of(user)), "token=" + token);
    }

    /** In the command, {@code ^} is the folder of the test. */
    private static int execute(String token, String command, StringWriter text) {
        PrintWriter out = new PrintWriter(text, true);
        HttpTransport door = door(token);
        Context context = new Context(
                new Terminal(out, out, false, 300),
                new ByteArrayInputStream(PASSWORD.getBytes(StandardCharsets.UTF_8)),
                Map.of(),
                Clock.system(),
                Pause::unlessInterrupted,
                (uri, tls) -> door);
        return CommandTree.commandLine(context, List.of())
                .execute(command.replace("^", folder.toString()).split(" "));
    }

    private static String run(String token, int exitCode, String command) {
        StringWriter text = new StringWriter();
        assertThat(execute(token, command, text)).as("%s: %s", command, text).isEqualTo(exitCode);

        return text.toString();
    }

    private static void post(String path, String json) {
        HttpResponse.Full answer = door(developer)
                .send(HttpRequest.json("POST", path, json.replace('\'', '"')))
                .join();
        assertThat(answer.status()).as(answer.text()).isBetween(200, 202);
    }

    private static void eventually(String what, BooleanSupplier condition) {
        Await.despiteErrors(what, SOON, condition::getAsBoolean);
    }

    private static Volumes.Volume addApp(String id) {
        post(
                "/v2/apps",
                "{'id':'" + id + "','cpus':0.1,'mem':32,'cmd':'echo $MESOS_TASK_ID >data/task; exec sleep 1000',"
                        + "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':20}}]}}");
        return used(id);
    }

    /** Its first volume, when its present task has written to it. */
    private static Volumes.Volume used(String id) {
        Volumes volumes = new SlipwayClient(door(developer)).volumes();
        Supplier<Volumes.Volume> first = () -> volumes.list(id, false).volumes().stream()
                .filter(one -> !one.task().isEmpty() && !one.folder().isEmpty())
                .findFirst()
                .orElseThrow();
        eventually("a task of " + id, () -> {
            Volumes.Volume now = first.get();
            return in(now, "cat task || :").equals(now.task());
        });
        return first.get();
    }

    private static String in(Volumes.Volume volume, String script) {
        return Commands.run("sh", "-ec", "cd \"$0\"; " + script, volume.folder())
                .strip();
    }

    private static void failOver() {
        URI before = leader();
        ask(before, user, HttpRequest.json("DELETE", "/v2/leader", ""));
        eventually(
                "another leader with both agents",
                () -> !leader().equals(before)
                        && agents().stream()
                                        .filter(one -> one.path("active").asBoolean())
                                        .count()
                                == 2);
    }

    @Test
    void dataSurvivesBackupRestoreAndMove() throws IOException {
        Volumes.Volume db = addApp("/shop/db");
        String sum = in(db, "head -c 5000000 /dev/urandom >rows; cksum rows");
        assertThat(run(developer, 0, "volume list /shop/db"))
                .contains("in-use", "20 MiB")
                .containsPattern("(4\\.\\d+|5) MiB");
        assertThat(run(developer, 2, "volume export /shop/db ^/db.tgz")).contains("stops the instance");
        run(developer, 0, "volume export /shop/db ^/db.tgz --yes");
        assertThat(run(developer, 2, "volume export /shop/db ^/db.tgz --live")).contains("--force");
        String task = used("/shop/db").task();
        assertThat(task).isNotEqualTo(db.task());
        in(db, "echo later >rows");

        byte[] archive = Files.readAllBytes(folder.resolve("db.tgz"));
        Files.write(folder.resolve("cut"), Arrays.copyOf(archive, archive.length - 4));
        Files.write(folder.resolve("noise"), Arrays.copyOfRange(archive, 1, archive.length));
        archive[archive.length / 2] ^= 1;
        Files.write(folder.resolve("flipped"), archive);
        for (String bad : List.of("cut", "noise", "flipped")) {
            assertThat(run(developer, 1, "volume import /shop/db --yes ^/" + bad))
                    .contains("is unchanged");
        }
        assertThat(used("/shop/db").task()).isEqualTo(task);
        assertThat(in(db, "cat rows")).isEqualTo("later");

        String kept = run(developer, 0, "volume import /shop/db ^/db.tgz --yes").split("'")[1];
        assertThat(in(used("/shop/db"), "cksum rows")).isEqualTo(sum);
        assertThat(run(developer, 1, "volume move /shop/db --yes --to " + db.agentId()))
                .contains("already");
        run(developer, 0, "volume move /shop/db --yes");
        Volumes.Volume moved = used("/shop/db");
        assertThat(moved.agentId()).isNotEqualTo(db.agentId());
        assertThat(in(moved, "cksum rows")).isEqualTo(sum);
        assertThat(Path.of(db.folder())).doesNotExist();
        eventually("the end of the old claim", () -> !agents().toString().contains(db.id()));

        run(developer, 0, "volume import /shop/db --yes --from " + kept);
        assertThat(in(used("/shop/db"), "cat rows")).isEqualTo("later");
        run(developer, 0, "volume remove --yes " + kept);
        assertThatThrownBy(() -> new SlipwayClient(door(developer)).volumes().remove(moved))
                .hasMessageContaining("in use");
        run(developer, 0, "app remove /shop/db --force --wait");
        assertThat(run(developer, 0, "volume show /shop/db")).contains("orphan: its app was removed");
        run(developer, 0, "volume remove /shop/db --yes");
        eventually(
                "no data",
                () -> Files.notExists(Path.of(moved.folder()))
                        && run(developer, 0, "volume list /shop/db").contains("There are no"));
    }

    @Test
    void aPodMovesWithAllItsVolumes() {
        post("/v2/pods", """
            {'id':'/shop/pair','volumes':[{'name':'a','persistent':{'size':5}},{'name':'b','persistent':{'size':5}}],
             'containers':[{'name':'one','resources':{'cpus':0.1,'mem':32},
               'exec':{'command':{'shell':'echo x >>b/starts; cp b/starts a; echo $MESOS_TASK_ID >a/task; exec sleep 1000'}},
               'volumeMounts':[{'name':'a','mountPath':'a'},{'name':'b','mountPath':'b'}]}]}""");
        String before = used("/shop/pair").agentId();
        assertThat(run(developer, 2, "volume show /shop/pair")).contains("2 volumes match");
        run(developer, 0, "volume move /shop/pair --yes");
        assertThat(used("/shop/pair").agentId()).isNotEqualTo(before);
        assertThat(in(used("/shop/pair"), "cat starts")).isEqualTo("x\nx");
        assertThat(run(developer, 1, "port-forward /shop/pair " + taskPort)).contains("does not listen");
    }

    @Test
    void onlyDevelopersOfTheAppReachItsData() {
        Volumes.Volume own = addApp("/shop/own");
        for (String token : List.of(stranger, viewer)) {
            SlipwayClient client = new SlipwayClient(door(token));
            assertThatThrownBy(() -> client.volumes().backup(own, true)).hasMessageContaining("may not");
            assertThatThrownBy(() -> client.volumes().remove(own)).hasMessageContaining("may not");
            assertThatThrownBy(() -> client.connect(own.agentId(), own.task(), "PORT0"))
                    .hasMessageContaining("may not");
            assertThat(door(token)
                            .send(HttpRequest.json("POST", "/agent/" + own.agentId() + "/volumes/read", "{}"))
                            .join()
                            .status())
                    .isEqualTo(403);
        }
        assertThatThrownBy(() -> new SlipwayClient(door(stranger))
                        .volumes()
                        .backup(own.json().with("app", "/bank").as(Volumes.Volume.class), true))
                .hasMessageContaining("has no volume");
        run(developer, 0, "volume export /shop/own ^/own.tgz --live");
        assertThat(used("/shop/own").task()).isEqualTo(own.task());
    }

    @Test
    void aStoppedInstanceStartsAgainAfterACancelAndAfterAFailover() {
        Volumes.Volume held = addApp("/shop/held");
        for (boolean cancel : List.of(true, false)) {
            Volumes.Transfer backup =
                    new SlipwayClient(door(developer)).volumes().backup(held, false);
            eventually("the stop", () -> backup.progress().state().equals("open"));
            eventually(
                    "the reason",
                    () -> ask(leader(), user, HttpRequest.get("/v2/queue"))
                            .text()
                            .contains("is stopped while its volume is being backed up"));
            assertThat(run(developer, 1, "volume move /shop/held --yes")).contains("is under way");
            if (cancel) {
                backup.cancel();
            } else {
                failOver();
            }
            assertThat(used("/shop/held").id()).isEqualTo(held.id());
        }
    }

    @Test
    void connectionsReachOnlyTheTaskAndOutlastTheLeader() throws Exception {
        int port = Ports.free();
        int local = Ports.free();
        post(
                "/v1/jobs",
                "{'id':'shop.echo','run':{'cpus':0.1,'mem':128,'disk':0,'env':{'SOURCE':'" + ECHO.replace('\n', ' ')
                        + "'},'cmd':'echo $SOURCE >Echo.java; exec "
                        + Path.of(System.getProperty("java.home"), "bin/java") + " Echo.java " + port + "'}}");
        post("/v1/jobs/shop.echo/runs", "");
        eventually(
                "the listener",
                () -> run(developer, 1, "port-forward shop.echo " + taskPort)
                        .contains("does not listen on port " + taskPort + ", but on " + port));
        StringWriter text = new StringWriter();
        Thread forward = Daemons.start(
                "forward", () -> execute(developer, "port-forward shop.echo " + local + ":" + port, text));
        eventually("the local port", () -> text.toString().contains("Forwarding"));
        try (Socket idle = new Socket(InetAddress.getLoopbackAddress(), local);
                Socket busy = new Socket(InetAddress.getLoopbackAddress(), local)) {
            idle.setSoTimeout((int) SOON.toMillis());
            idle.getOutputStream().write(7);
            assertThat(idle.getInputStream().read()).isEqualTo(7);
            echoes(busy, 8 << 20);
            failOver();
            echoes(idle, 1000);
        } finally {
            forward.interrupt();
        }
    }

    private static void echoes(Socket socket, int length) throws Exception {
        byte[] sent = new byte[length];
        new Random(1).nextBytes(sent);
        FutureTask<byte[]> received = new FutureTask<>(socket.getInputStream()::readAllBytes);
        Daemons.start("echo", received);
        socket.getOutputStream().write(sent);
        socket.shutdownOutput();
        assertThat(Arrays.mismatch(received.get(SOON.toSeconds(), TimeUnit.SECONDS), sent))
                .isEqualTo(-1);
    }

    @Test
    void aReplicaIsNotRestoredUnderAClientThatTheUserCanStop() throws IOException {
        Volumes.Volume replica = addApp("/shop/replicas");
        in(replica, "echo saved >file");
        run(developer, 0, "volume export /shop/replicas ^/replica.tar.gz --live");
        Files.writeString(folder.resolve("client.json"), CLIENT.formatted("shop"));
        Files.writeString(folder.resolve("foreign.json"), CLIENT.formatted("bank"));
        run(developer, 0, "app add ^/client.json --wait");
        run(stranger, 0, "app add ^/foreign.json --wait");
        String restore = "volume import /shop/replicas --instance 0 ^/replica.tar.gz --yes";
        run(developer, 0, restore); // it has no other replica yet

        run(developer, 0, "app scale /shop/replicas 2 --wait");
        in(replica, "echo newer >file");
        assertThat(run(developer, 1, restore))
                .contains("/shop/client would mix")
                .doesNotContain("/bank");
        assertThat(in(replica, "cat file")).isEqualTo("newer");

        run(developer, 0, "app scale /shop/client 0 --wait");
        assertThat(run(login, 1, restore)).contains("/bank/client would mix");
        run(developer, 0, restore);
        assertThat(in(replica, "cat file")).isEqualTo("saved");
        run(stranger, 0, "app scale /bank/client 0 --wait");
        run(developer, 0, "app remove /shop/replicas --wipe --yes --wait");
    }
}

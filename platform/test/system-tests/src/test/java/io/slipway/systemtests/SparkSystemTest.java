package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real Spark programs on a cluster whose Spark service has a token. */
@SystemTest(part = Part.SERVICES)
@LongTest(guards = "spark")
class SparkSystemTest {
    private static final Duration LONG = Duration.ofMinutes(4);
    private static final String TOKEN = "a-token-for-spark";

    @TempDir
    static Path folder;

    /** Calls the JVM of the driver by Py4J's protocol. */
    private static final String GATEWAY = """
        import os, socket
        connection = socket.create_connection(("127.0.0.1", int(os.environ["PYSPARK_GATEWAY_PORT"])))
        replies = connection.makefile("r", encoding="utf-8")
        def send(*lines):
            connection.sendall(("\\n".join(lines) + "\\n").encode())
            reply = replies.readline().strip()
            if not reply.startswith("!y"):
                raise RuntimeError(reply)
            return reply[3:]
        def call(target, method, *arguments):
            return send("c", target, method, *arguments, "e")
        send("A", os.environ["PYSPARK_GATEWAY_SECRET"])
        """;

    private static Slipway slipway;

    @BeforeAll
    static void up() throws IOException {
        slipway = Slipway.up(folder.resolve("home"), "--stop-tasks", "--resources", "cpus:4;mem:8192;disk:20000");
        Path token = Files.writeString(folder.resolve("token"), TOKEN);
        done(slipway.cli("secret", "create", "spark/token", "--value-file", token.toString()));
        done(slipway.cli("package", "install", "spark", "--wait", "--set", "service.token=spark/token"));
    }

    private static void done(Slipway.Outcome outcome) {
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
    }

    @AfterAll
    static void down() {
        slipway.close();
    }

    /** Submits {@link GroupsProgram}. Returns the id of its driver. */
    private static String submit(Path signal, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("spark", "submit", "--json"));
        command.addAll(List.of(options));
        command.addAll(List.of(
                "--class",
                GroupsProgram.class.getName(),
                GroupsProgram.jar(folder).toString(),
                signal.toString()));
        Slipway.Outcome submitted = Slipway.run(
                Map.of("SLIPWAY_URL", slipway.url(), "SLIPWAY_SPARK_TOKEN", TOKEN),
                LONG,
                command.toArray(String[]::new));
        done(submitted);
        return submitted.json().path("id").asText();
    }

    private static JsonNode status(String id) {
        return slipway.cli("spark", "status", id, "--json").json();
    }

    private static String output(String id) {
        return slipway.cli("spark", "log", id).out();
    }

    private static void awaitFirstResult(String id) {
        Slipway.await("the first result", LONG, () -> {
            assertThat(status(id).at("/driver/state").asText()).isNotEqualTo("failed");
            return output(id).contains("first 10") ? id : null;
        });
    }

    /** Waits until a driver has ended, also while the service restarts. */
    private static JsonNode awaitEnd(String id, String state) {
        JsonNode ended = Slipway.await("the end of the driver", LONG, () -> {
            Slipway.Outcome status = slipway.cli("spark", "status", id, "--json");
            return status.exitCode() == 0
                            && List.of("finished", "failed")
                                    .contains(status.json().at("/driver/state").asText())
                    ? status.json()
                    : null;
        });
        assertThat(ended.at("/driver/state").asText())
                .as(ended.at("/driver/message").asText())
                .isEqualTo(state);
        return ended;
    }

    @Test
    void aProgramOutlivesARestartOfTheService() throws IOException {
        Path signal = folder.resolve("signal");
        String id = submit(signal);
        awaitFirstResult(id);
        JsonNode before = status(id).at("/applications/0");

        done(slipway.cli("app", "restart", "/spark", "--wait"));
        Files.createFile(signal);
        JsonNode ended = awaitEnd(id, "finished");

        assertThat(output(id)).isEqualTo("first 10\nsecond 10\n");
        assertThat(ended.at("/driver/attempt").asInt()).isEqualTo(1);
        assertThat(ended.at("/applications")).hasSize(1);
        assertThat(before.at("/executors/0/id").asInt()).isEqualTo(1);
        assertThat(ended.at("/applications/0/executors/0/id").asInt())
                .as("the same executor did both")
                .isEqualTo(1);
    }

    @Test
    void aSupervisedDriverStartsAgainAfterItWasKilled() throws IOException {
        Path signal = folder.resolve("again");
        String id = submit(signal, "--supervise");
        awaitFirstResult(id);
        TaskProcesses.kill(id + ".1", "java");
        Slipway.await("the second attempt", LONG, () -> {
            JsonNode driver = status(id).path("driver");
            return driver.path("attempt").asInt() == 2
                            && driver.path("state").asText().equals("running")
                    ? driver
                    : null;
        });
        Files.createFile(signal);
        assertThat(awaitEnd(id, "finished").at("/driver/attempt").asInt()).isEqualTo(2);
        assertThat(output(id)).endsWith("first 10\nsecond 10\n");
    }

    /** The driver's UI while it runs, and the history server's afterwards. */
    @Test
    void theFrontDoorShowsSparksOwnPages() throws IOException {
        Path events = Files.createDirectories(folder.resolve("events"));
        done(slipway.cli("package", "update", "spark", "--set", "history.folder=" + events.toUri(), "--wait"));
        Path signal = folder.resolve("pages");
        String id = submit(signal);
        awaitFirstResult(id);
        String application = status(id).at("/applications/0/id").asText();
        String live = "/service/spark/ui/" + application + "/jobs/";
        assertThat(slipway.get(live).body())
                .contains("GroupsProgram", "Completed Jobs", live.replace("/jobs/", "/static/"));

        Files.createFile(signal);
        JsonNode unused = awaitEnd(id, "finished");
        assertThat(slipway.get(live).statusCode()).isEqualTo(404);
        String past = "/service/spark/ui/past/history/" + application + "/jobs/";
        HttpResponse<String> page = Slipway.await("the program's history", LONG, () -> {
            HttpResponse<String> response = slipway.get(past);
            return response.statusCode() == 200 ? response : null;
        });
        assertThat(page.body()).contains("GroupsProgram", "Completed Jobs");
        done(slipway.cli("package", "update", "spark", "--set", "history.folder=", "--wait"));
    }

    /** PySpark and Spark talk through a gateway. The archive has a client of it in place of PySpark. */
    @Test
    void aPythonProgramUsesSpark() throws IOException {
        Path script = Files.writeString(folder.resolve("count.py"), """
            import gateway
            builder = gateway.call("z:org.apache.spark.sql.SparkSession", "builder")
            session = gateway.call(gateway.call(builder, "getOrCreate"), "range", "L100000")
            print("rows", gateway.call(session, "count"), flush=True)
            """);
        Path archive = folder.resolve("pyspark.zip");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(archive))) {
            out.putNextEntry(new JarEntry("gateway.py"));
            out.write(GATEWAY.getBytes(StandardCharsets.UTF_8));
        }
        Slipway.Outcome submitted = Slipway.run(
                Map.of("SLIPWAY_URL", slipway.url(), "SLIPWAY_SPARK_TOKEN", TOKEN),
                LONG,
                "spark",
                "submit",
                "--json",
                "--py-files",
                archive.toString(),
                script.toString());
        done(submitted);
        String id = submitted.json().path("id").asText();
        JsonNode unused = awaitEnd(id, "finished");
        assertThat(output(id)).isEqualTo("rows 100000\n");
    }

    @Test
    void aDriverWhoseJarCannotBeFetchedNamesIt() throws IOException {
        String address = "http://127.0.0.1:" + Ports.free() + "/groups.jar";
        Slipway.Outcome submitted = Slipway.run(
                Map.of("SLIPWAY_URL", slipway.url(), "SLIPWAY_SPARK_TOKEN", TOKEN),
                LONG,
                "spark",
                "submit",
                "--json",
                "--class",
                "Groups",
                address);
        done(submitted);
        JsonNode ended = awaitEnd(submitted.json().path("id").asText(), "failed");
        assertThat(ended.at("/driver/message").asText()).contains(address);
    }

    @Test
    void anApplicationEndsWithTheReasonIfItsExecutorsDoNotStart() throws IOException {
        String id =
                submit(folder.resolve("never"), "--conf", "spark.executor.extraJavaOptions=-agentlib:no-such-agent");
        assertThat(awaitEnd(id, "failed").at("/driver/message").asText())
                .contains("4 executors in a row have failed to start", "no-such-agent");
    }

    @Test
    void changesNeedTheToken() {
        HttpResponse<String> refused = slipway.send("POST", "/service/spark/v1/submissions/killall", "");
        assertThat(refused.statusCode()).isEqualTo(401);
        assertThat(refused.body()).contains("SLIPWAY_SPARK_TOKEN");
    }
}

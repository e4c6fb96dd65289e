package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands, with a fake that responds as the API of the Spark service is specified. */
class SparkTest {
    private static final String BASE = " /service/spark/v1/";
    private static final String CREATE = "POST" + BASE + "submissions/create";
    private static final String DRIVERS = """
        [{"id":"driver-1a","name":"words","state":"running","since":"2025-12-31T23:59:00Z","attempt":2,
          "host":"node-1","message":""},
         {"id":"driver-2b","name":"old","state":"failed","since":"2025-12-31T23:00:00Z","attempt":1,
          "host":"node-1","message":"exited with code 1: no space left"}]
        """;
    private static final String APPLICATIONS = """
        [{"id":"app-1","name":"words","submission":"driver-1a","started":"2025-12-31T23:59:10Z","ended":null,
          "reason":"needs 1 CPU","ui":"ui/app-1/","allowedCores":4,"wanted":3,"executors":[
           {"id":1,"state":"running","host":"node-2","cores":1,"memoryMb":1408,"since":"2025-12-31T23:59:30Z",
            "message":""},
           {"id":2,"state":"ended","host":"node-2","cores":1,"memoryMb":1408,"since":"2025-12-31T23:59:30Z",
            "message":"exited with code 52"}]},
         {"id":"app-2","name":"notebook","submission":null,"started":"2025-12-31T23:50:00Z","ended":null,
          "reason":"","ui":null,"allowedCores":4,"wanted":0,"executors":[]}]
        """;

    @TempDir
    Path folder;

    private final FakeDoor door = new FakeDoor()
            .on("GET" + BASE + "submissions", 200, DRIVERS)
            .on("GET" + BASE + "applications", 200, APPLICATIONS)
            .on(CREATE, 200, "{\"success\":true,\"submissionId\":\"driver-3c\"}");

    private Path jar = Path.of("");

    @BeforeEach
    void writeJar() throws IOException {
        jar = folder.resolve("my words.jar");
        try (OutputStream out = Files.newOutputStream(jar);
                JarOutputStream entries = new JarOutputStream(out)) {
            entries.putNextEntry(new JarEntry("com/example/Words.class"));
        }
        String path = BASE + "files/" + sha256(jar);
        String address = "http://h:1/v1/files/" + sha256(jar) + "/";
        door.on("GET" + path, 200, "{\"complete\":false,\"received\":0,\"address\":\"" + address + "\"}")
                .on("PUT" + path, 200, "{\"complete\":true}");
    }

    private static String sha256(Path file) throws IOException {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void close() {
        door.close();
    }

    private JsonNode submitted() throws IOException {
        return new ObjectMapper().readTree(door.bodies(CREATE).get(0));
    }

    @Test
    void uploadsAndSubmitsAProgram() throws IOException {
        CommandRun run = CommandRun.of(
                door,
                "spark",
                "submit",
                "--class",
                "com.example.Words",
                "--driver-memory",
                "2g",
                "--supervise",
                "--conf",
                "spark.a=b=c",
                "--env",
                "K=v",
                jar.toString(),
                "--wait",
                "x y");

        assertThat(run.out()).as(run.err()).isEqualTo("Driver driver-3c is submitted.\n");
        JsonNode body = submitted();
        assertThat(body.path("appResource").asText())
                .isEqualTo("http://h:1/v1/files/" + sha256(jar) + "/my%20words.jar");
        assertThat(body.path("appArgs")).hasToString("[\"--wait\",\"x y\"]");
        assertThat(body.path("environmentVariables")).hasToString("{\"K\":\"v\"}");
        assertThat(body.path("sparkProperties")).isEqualTo(new ObjectMapper().readTree("""
            {"spark.a":"b=c","spark.driver.memory":"2g","spark.driver.supervise":"true",
             "spark.app.name":"com.example.Words"}
            """));
    }

    @Test
    void refusesAWrongMainClassBeforeAnythingIsSent() {
        CommandRun wrong = CommandRun.of(door, "spark", "submit", "--class", "Words", jar.toString());
        assertThat(wrong.exitCode()).isEqualTo(2);
        assertThat(wrong.err()).contains("there is no class 'Words'", "Did you mean 'com.example.Words'?");
        CommandRun missing = CommandRun.of(door, "spark", "submit", jar.toString());
        assertThat(missing.err()).contains("the main class is missing", "--class com.example.Words");
        assertThat(CommandRun.of(door, "spark", "submit", "none.jar").err()).contains("there is no file none.jar");
        assertThat(CommandRun.of(door, "spark", "submit", "--conf", "a=b", jar.toString())
                        .err())
                .contains("'a' is no setting of Spark");
        assertThat(CommandRun.of(door, "spark", "submit", "script.py").err()).contains("PySpark", "SPARK_HOME");
        assertThat(door.asked).isEmpty();
    }

    @Test
    void sendsPySparkWithPythonPrograms() throws IOException {
        Path lib = Files.createDirectories(folder.resolve("spark/python/lib"));
        Files.writeString(lib.resolve("pyspark.zip"), "zip");
        CommandRun run = CommandRun.of(
                Map.of(
                        "SLIPWAY_URL",
                        door.url(),
                        "SPARK_HOME",
                        folder.resolve("spark").toString()),
                "",
                "spark",
                "submit",
                "file:/shared/report.py",
                "2026");

        assertThat(run.err()).as("the fake has no upload for this file").contains(sha256(lib.resolve("pyspark.zip")));
    }

    @Test
    void showsTheOutputUntilTheEnd() {
        ArrayDeque<String> states = new ArrayDeque<>(List.of("submitted", "starting", "running", "running"));
        door.on("GET" + BASE + "submissions", http -> {
                    String state = states.isEmpty() ? "failed" : states.remove();
                    return HttpResponse.json(200, """
                        [{"id":"driver-3c","state":"%s","host":"node-1","attempt":1,"message":"why"}]
                        """.formatted(state));
                })
                .on("GET" + BASE + "log/driver-3c", http -> {
                    String log = "one\ntwo\n";
                    int offset = Integer.parseInt(http.query().first("offset").orElseThrow());
                    return HttpResponse.text(200, log.substring(offset, Math.min(log.length(), offset + 4)));
                });

        CommandRun run = CommandRun.of(door, "spark", "submit", "--wait", "--class", "a.B", "http://h/a.jar");

        assertThat(run.out()).isEqualTo("one\ntwo\n");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("Driver driver-3c waits: why", "Driver driver-3c runs on node-1")
                .contains("driver driver-3c has failed: why", "slipway spark log driver-3c --stderr");
    }

    @Test
    void listsDriversAndApplications() {
        assertThat(CommandRun.of(door, "spark", "list").out()).isEqualTo("""
            ID         NAME      STATE    FOR     EXECUTORS
            driver-1a  words     running  60 s    1 of 3     needs 1 CPU
            app-2      notebook  running  10 min  0 of 0
            """);
        assertThat(CommandRun.of(door, "spark", "list", "--all").out()).contains("driver-2b", "no space left");
    }

    @Test
    void showsADriverWithItsExecutors() {
        assertThat(CommandRun.of(door, "spark", "status", "driver-1").out())
                .contains("Driver driver-1a (words) is running for 60 s, attempt 2 on node-1.")
                .contains("1 of 3 executors, and may have 4 cores")
                .contains("/service/spark/ui/app-1/")
                .containsPattern("2 +ended +30 s +node-2 +1 +1.4 GiB +exited with code 52");
        assertThat(CommandRun.of(door, "spark", "status", "x").err()).contains("no driver and no application 'x'");
    }

    @Test
    void killsDriversAndApplications() {
        door.on("POST" + BASE + "submissions/kill/driver-1a", 200, "{\"success\":true}")
                .on("POST" + BASE + "submissions/kill/driver-2b", 200, "{\"success\":false,\"message\":\"it ended\"}")
                .on("DELETE" + BASE + "applications/app-2", http -> HttpResponse.empty(204));
        assertThat(CommandRun.of(door, "spark", "kill", "driver-1a").out())
                .isEqualTo("Driver driver-1a is being killed.\n");
        assertThat(CommandRun.of(door, "spark", "kill", "driver-2b").err()).contains("cannot be killed: it ended");
        assertThat(CommandRun.of(door, "spark", "kill", "app-2").exitCode()).isZero();
    }

    @Test
    void explainsHowToInstallTheService() {
        door.on(
                "GET /service/other/v1/submissions",
                http -> HttpResponse.text(404, "404 Not Found: service not found."));

        CommandRun run = CommandRun.of(door, "spark", "list", "--service", "other");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("no Spark service 'other'", "slipway package install spark");
    }

    @Test
    void takesTheOptionsOfSparkSubmit() throws IOException {
        CommandRun run = CommandRun.of(
                door,
                "spark",
                "submit",
                "--class=com.example.Words",
                "--deploy-mode=cluster",
                "--files=s3a://b/c," + jar,
                "--archives=" + jar + "#env",
                "--exclude-packages=a:b",
                "--driver-java-options",
                "-Da=b -Dc=d",
                "--conf=spark.app.name=other",
                "--name=mine",
                jar.toString());
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(submitted().path("sparkProperties")).isEqualTo(new ObjectMapper().readTree("""
    {"spark.files":"s3a://b/c,%1$s","spark.archives":"%1$s#env","spark.jars.excludes":"a:b",
     "spark.driver.extraJavaOptions":"-Da=b -Dc=d","spark.app.name":"mine"}
    """.formatted(
                                submitted().path("appResource").asText())));
    }
}

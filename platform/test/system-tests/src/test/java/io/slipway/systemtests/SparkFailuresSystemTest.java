package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real Spark on three masters and four agents, while parts of the cluster fail. */
@LongTest(guards = {"spark", "framework"})
@SystemTest(part = Part.SERVICES)
class SparkFailuresSystemTest {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String RESULT = "first 10\nsecond 10\n";

    @TempDir
    Path folder;

    private MasterFleet fleet;
    private Path jar;

    @BeforeEach
    void install() throws IOException {
        fleet = MasterFleet.forDataServices(folder);
        fleet.start();
        fleet.run("package", "install", "spark", "--wait");
        jar = GroupsProgram.jar(folder);
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    @Test
    void aProgramOutlivesTheLeaderAnExecutorAndANodeAndSparkSubmitWorksAfterwards() throws IOException {
        Path signal = folder.resolve("signal");
        String driver = submit(signal);
        awaitOutput(driver, "first 10\n");
        String application = status(driver).at("/applications/0/id").asText();

        fleet.failOver();
        TaskProcesses.kill(application + ".1", "java"); // fails if the executor has not survived
        awaitRegistration(driver, 2);

        String drained = executor(driver, 2).path("agent").asText();
        fleet.run("node", "drain", drained, "--wait", "3m");
        awaitRegistration(driver, 3);
        assertThat(executor(driver, 3).path("agent").asText()).isNotEqualTo(drained);
        assertThat(sparksLog(driver)).contains("Decommission executors: 2");

        Path spark = TaskProcesses.sandbox(driver + ".1", "java").resolve("spark");
        sparkSubmitInClientMode(spark);
        sparkSubmitInClusterMode(spark);
        Files.createFile(signal);
        awaitOutput(driver, RESULT);
    }

    /** With one executor, on an agent that has neither the driver nor the service. */
    private String submit(Path signal) {
        String host = fleet.frontDoor(0).running("spark").get(0).path("host").asText();
        boolean left = host.equals(MasterFleet.Site.LOOPBACK.address("a1"))
                || host.equals(MasterFleet.Site.LOOPBACK.address("a3"));
        List<String> command = new ArrayList<>(List.of("spark", "submit", "--json"));
        command.addAll(List.of("--conf", "spark.slipway.driver.attributes=side:" + (left ? "left" : "right")));
        command.addAll(List.of("--conf", "spark.slipway.executor.attributes=side:" + (left ? "right" : "left")));
        command.addAll(program(signal));
        return fleet.run(command.toArray(String[]::new)).json().path("id").asText();
    }

    private List<String> program(Path signal) {
        String main = GroupsProgram.class.getName();
        return List.of("--conf", "spark.executor.instances=1", "--class", main, jar.toString(), signal.toString());
    }

    private void sparkSubmitInClientMode(Path spark) {
        String masters = "spark+slipway://" + String.join(",", fleet.urls()).replace("http://", "");
        String manager = fleet.url(0) + "/service/spark/v1/slipway-spark.jar";
        assertThat(sparkSubmit(spark, "--master", masters, "--jars", manager)).contains(RESULT);
    }

    private void sparkSubmitInClusterMode(Path spark) {
        String master = fleet.url(0).replace("http:", "spark:") + "/service/spark";
        String output = sparkSubmit(
                spark, "--master", master, "--deploy-mode", "cluster", "--conf", "spark.master.rest.enabled=true");
        String driver = Pattern.compile("driver-[-0-9a-z]+")
                .matcher(output)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(output))
                .group();
        awaitOutput(driver, RESULT);
    }

    /** Runs the main class of {@code spark-submit} with nothing but Spark's own jars. Returns all that it prints. */
    private String sparkSubmit(Path spark, String... options) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (String opened : List.of("sun.nio.ch", "java.nio", "java.lang.invoke")) {
            command.add("--add-opens=java.base/" + opened + "=ALL-UNNAMED");
        }
        command.addAll(List.of("-cp", spark + "/*", "org.apache.spark.deploy.SparkSubmit"));
        command.addAll(List.of(options));
        command.addAll(program(jar)); // a file that exists, so the program does not wait
        Commands.Outcome outcome = Commands.attempt(command, "", Map.of("SPARK_LOCAL_IP", "127.0.0.1"));
        return outcome.orFail() + "\n" + outcome.err();
    }

    private JsonNode status(String driver) {
        return fleet.run("spark", "status", driver, "--json").json();
    }

    private JsonNode executor(String driver, int id) {
        JsonNode executors = status(driver).at("/applications/0/executors");
        for (JsonNode executor : executors) {
            if (executor.path("id").asInt() == id) {
                return executor;
            }
        }
        throw new AssertionError("no executor " + id + " in " + executors);
    }

    private String sparksLog(String driver) {
        return fleet.cli("spark", "log", driver, "--stderr", "-n", "500").out();
    }

    private void awaitRegistration(String driver, int executor) {
        Slipway.await(
                "executor " + executor, LIMIT, () -> sparksLog(driver).contains("with ID " + executor) ? true : null);
    }

    private void awaitOutput(String driver, String expected) {
        Slipway.await("the output " + expected, LIMIT, () -> {
            JsonNode state = status(driver).path("driver");
            assertThat(state.path("state").asText()).as(state.toString()).isNotEqualTo("failed");
            return fleet.cli("spark", "log", driver).out().equals(expected) ? true : null;
        });
    }
}

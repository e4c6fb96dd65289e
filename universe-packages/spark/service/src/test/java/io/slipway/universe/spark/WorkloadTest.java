package io.slipway.universe.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.json.Json;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.universe.framework.Capacity;
import io.slipway.universe.framework.Framework;
import io.slipway.universe.framework.Machine;
import io.slipway.universe.framework.Sharing;
import io.slipway.universe.framework.Size;
import io.slipway.universe.framework.TaskReport;
import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.Profile;
import io.slipway.universe.spark.application.Wanted;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.Submission;
import io.slipway.universe.spark.task.ServiceAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadTest {
    private static final Offer OFFER = new Offer(
            new OfferId("o"),
            new FrameworkId("f"),
            new AgentId("agent-1"),
            "node-1",
            "spark",
            Resources.of(4, 8192.0, 0.0),
            Attributes.NONE);

    private final Workload workload = new Workload(
            SavedState.EMPTY,
            new ServiceAddress(
                    "http://door:7070",
                    "http://h:31000",
                    "mvn:org.apache.spark:spark-sql_2.13:4.2.0",
                    "",
                    "",
                    Map.of()),
            0,
            "",
            Sharing.NONE);

    WorkloadTest() {
        workload.capacity(new Capacity(
                List.of(new Machine("agent-1", "node-1", new Size(8, 8192, 0), new Size(0, 0, 0), Map.of())),
                "spark",
                Json.object()));
    }

    private Driver submit(Map<String, String> properties) {
        return workload.submit(
                "d",
                new Submission(
                        "http://h:31000/v1/files/abc/it's.jar",
                        "a.Main",
                        List.of("$HOME", "it's"),
                        properties,
                        Map.of()),
                0);
    }

    private TaskInfo launch() {
        return workload.launch(
                        OFFER,
                        workload.pending(0).stream()
                                .map(task -> new Framework.Launch(task, OFFER.resources()))
                                .toList(),
                        0)
                .get(0);
    }

    private void report(String task, TaskReport.State state, @Nullable Integer code) {
        workload.task(new TaskReport(task, state, TaskReport.Cause.NONE, "agent-1", code, ""), "", 0);
    }

    @Test
    void describesADriver() {
        submit(Map.of(
                "spark.driver.memory", "2g",
                "spark.master", "spark://laptop",
                "spark.driver.extraJavaOptions", "-Da='b c'",
                "spark.jars.packages", "com.example:lib:1.0",
                "spark.sql.shuffle.partitions", "8"));

        CommandInfo command = launch().command();

        assertThat(command.value()).contains("-Xmx2048m", "'-Da=b c'", "DriverProgram a.Main '$HOME' 'it'\\''s'");
        assertThat(command.uris())
                .extracting(CommandInfo.Uri::outputFile)
                .containsExactly("spark", "manager/slipway-spark.jar", "jars/it's.jar", "packages");
        assertThat(command.uris().get(3).value()).startsWith("mvn:com.example:lib:1.0?exclude=org.apache.spark:");
        assertThat(Json.parse(command.environment().getOrDefault("SLIPWAY_SPARK_PROPERTIES", "")))
                .isEqualTo(Json.parse("""
                    {"spark.master":"slipway://h:31000","spark.slipway.service":"http://h:31000",
                     "spark.slipway.submission":"d","spark.submit.deployMode":"client",
                     "spark.driver.host":"node-1","spark.app.name":"a.Main","spark.ui.port":"0",
                     "spark.driver.memory":"2g","spark.jars":"jars/it's.jar","spark.sql.shuffle.partitions":"8"}
                    """));
    }

    @Test
    void fetchesAFileOnceThatIsNamedTwice() {
        workload.submit(
                "d",
                new Submission(
                        "file:/jobs/a.jar", "a.Main", List.of(), Map.of("spark.jars", "file:///jobs/a.jar"), Map.of()),
                0);
        assertThat(launch().command().uris())
                .extracting(CommandInfo.Uri::outputFile)
                .containsExactly("spark", "manager/slipway-spark.jar", "jars/a.jar");
    }

    @Test
    void describesAnExecutorAndEndsItWithItsDriver() {
        submit(Map.of());
        TaskInfo driver = launch();
        report(driver.taskId().value(), TaskReport.State.RUNNING, null);
        workload.applications()
                .update(
                        new ApplicationSpec(
                                "app",
                                "n",
                                "ann",
                                "spark://s@node-1:5",
                                "",
                                "d",
                                0,
                                0,
                                List.of("-Dx=y z", "-Did={{APP_ID}}-{{EXECUTOR_ID}}"),
                                Map.of("K", "v", "SLIPWAY_SPARK_CLASS_PATH", "/a"),
                                Map.of(),
                                null),
                        List.of(new Wanted(new Profile(2, 3, 1024, 1408), 1)),
                        List.of(),
                        0);

        TaskInfo executor = launch();

        assertThat(executor.command().value())
                .contains("'-Dx=y z'", "--driver-url spark://s@node-1:5 --executor-id 1 --hostname node-1 --cores 3")
                .contains("--resourceProfileId 2", "-Did=app-1", "-cp '/a:spark/*'");
        assertThat(executor.command().environment()).containsEntry("K", "v").containsEntry("SPARK_USER", "ann");
        assertThat(workload.tasks()).containsExactlyInAnyOrder("app.1", "d.1");
        assertThat(workload.taskOf("d", Optional.of(1))).contains("app.1");
        report("d.1", TaskReport.State.ENDED, 0);
        assertThat(workload.toKill()).containsExactly("app.1");
    }

    @Test
    void refusesWhatNoAgentCanRun() {
        assertThatThrownBy(() -> submit(Map.of("spark.driver.memory", "64g")))
                .hasMessageStartingWith("the driver needs 0.5 CPUs and 70.4 GiB")
                .hasMessageContaining("the largest agent, node-1, has 8 CPUs and 8 GiB");
        assertThatThrownBy(() -> submit(Map.of("spark.executor.cores", "9")))
                .hasMessageStartingWith("an executor needs 9 CPUs");
        assertThatThrownBy(() -> submit(Map.of("spark.executor.cores", "two")))
                .hasMessageContaining("spark.executor.cores is 'two'");
        assertThatThrownBy(() -> submit(Map.of("spark.cores.max", "-1")))
                .hasMessage("spark.cores.max is '-1', expected a whole number such as 8");
        assertThatThrownBy(() -> submit(Map.of("spark.driver.extraJavaOptions", "-Da='b")))
                .hasMessageContaining("spark.driver.extraJavaOptions has a quote ' that is not closed");
        assertThat(workload.drivers().all()).isEmpty();
    }

    @Test
    void aDriverHasSparksOrderAndSettings() {
        Map<String, String> settings = Map.of(
                "spark.jars",
                "local:/opt/b.jar,file:/a.jar",
                "spark.jars.packages",
                "a:b:1",
                "spark.jars.excludes",
                "c:d, e:*",
                "spark.driver.extraClassPath",
                "/conf",
                "spark.driver.extraLibraryPath",
                "/native",
                "spark.driver.defaultJavaOptions",
                "-Da=1",
                "spark.driver.extraJavaOptions",
                "-Da=2",
                "spark.driver.memoryOverheadFactor",
                "0.5");
        Driver driver = workload.submit("d", new Submission("file:/z.jar", "a.Main", List.of(), settings, Map.of()), 0);
        CommandInfo command = launch().command();
        assertThat(driver.size().memoryMb()).isEqualTo(1536);
        assertThat(command.value())
                .contains("-Da=1 -Da=2", "'/conf:spark/*:manager/*:jars/z.jar:/opt/b.jar:jars/a.jar:packages/*'");
        assertThat(command.uris().get(4).value()).endsWith(",c:d,e:*");
        assertThat(command.environment()).containsEntry("LD_LIBRARY_PATH", "/native");
    }

    @ParameterizedTest
    @CsvSource({
        "spark.executor.memoryOverheadFactor, 40%, expected a number above 0",
        "spark.jars, 'file:/a/x.jar,file:/b/x.jar', the same file name"
    })
    void refusesWhatItCannotHonour(String name, String value, String message) {
        assertThatThrownBy(() -> submit(Map.of(name, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void launchesADriverWithSettingsThatHaveNoEffect() {
        submit(Map.of("spark.mesos.role", "a", "spark.jars.packages", "c:d:1", "spark.jars.excludes", "a:b:1"));
        assertThat(launch().command().uris().toString()).contains("c:d:1").doesNotContain("a:b:1");
    }
}

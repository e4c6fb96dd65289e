package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import io.slipway.testing.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real PySpark, which contains Apache's distribution, with the package of its release. */
@SystemTest(part = Part.SERVICES)
@LongTest(guards = {"spark", "spark-connect"})
@Needs(Need.PYSPARK)
class PySparkSystemTest {
    private static final Duration LONG = Duration.ofMinutes(15);
    static final String PYTHON = UserCache.installed("pyspark-4.1.2/bin/python").toString();

    /** Other cluster managers, the shells and the Thrift server, with what only they use. */
    private static final String LEFT_OUT = "spark-(kubernetes|yarn|repl|hive-thriftserver)_.*|(kubernetes|vertx)-.*"
            + "|(hive-(beeline|cli|jdbc|service-rpc)|jpam|super-csv|snakeyaml-engine|zjsonpatch)-.*|connect-repl";

    @TempDir
    static Path folder;

    private static Slipway slipway;
    private static Path sparkHome;

    @BeforeAll
    static void up() {
        sparkHome = Path.of(Commands.run(PYTHON, "-c", "import pyspark; print(pyspark.__path__[0])")
                .strip());
        slipway = Slipway.up(folder.resolve("home"), "--stop-tasks", "--resources", "cpus:4;mem:8192;disk:20000");
        Slipway.Outcome installed =
                slipway.cli("package", "install", "spark", "--package-version=4.1.2-0.2.0", "--wait");
        assertThat(installed.exitCode()).as(installed.err()).isZero();
    }

    @AfterAll
    static void down() {
        slipway.close();
    }

    private static Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private static Path zip(String name, String entry) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            out.putNextEntry(new ZipEntry(entry));
            out.write('z');
        }
        return folder.resolve(name);
    }

    /** Returns the output of the program. */
    private static String submit(String... arguments) {
        List<String> command = new ArrayList<>(
                List.of("spark", "submit", "--wait", "--num-executors=1", "--conf=spark.pyspark.python=" + PYTHON));
        command.addAll(List.of(arguments));
        Slipway.Outcome outcome = Slipway.run(
                Map.of("SLIPWAY_URL", slipway.url(), "SPARK_HOME", sparkHome.toString()),
                LONG,
                command.toArray(String[]::new));
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome.out();
    }

    @Test
    void thePackageHasTheLibrariesOfTheDistribution() throws IOException {
        List<String> locked =
                Files.readAllLines(Checkout.path("universe-packages/packages/S/spark/1/spark.lock")).stream()
                        .skip(2)
                        .map(line -> line.substring(line.indexOf(':') + 1, line.indexOf(' '))
                                        .replace(':', '-') + ".jar")
                        .map(name -> name.replaceFirst("^(spark-.*-4\\.1)\\.\\d", "$1.2"))
                        .toList();
        assertThat(sparkHome.resolve("jars").toFile().list())
                .filteredOn(name -> !name.matches(LEFT_OUT))
                .hasSizeGreaterThan(200)
                .isSubsetOf(locked);
    }

    @Test
    void aProgramOnTheClusterGetsItsLibrariesAndSettings() throws IOException {
        String output = submit(
                "--jars=" + zip("broken.jar", "org/slf4j/LoggerFactory.class"), // fails if it comes before Spark's
                "--py-files=" + write("helper.py", "ANSWER = 42"),
                "--files=" + write("my words.txt", "w") + "," + write("empty", ""),
                "--archives=" + zip("data.zip", "inside") + "#unpacked",
                "--conf=spark.executorEnv.PYTHONPATH=/own/modules",
                "--conf=spark.executor.extraClassPath=/own/classes",
                "--conf=spark.executor.memoryOverheadFactor=0.5",
                "--conf=spark.executor.pyspark.memory=3g",
                "--conf=spark.executorEnv.OMP_NUM_THREADS=1",
                Checkout.path("platform/test/system-tests/src/test/resources/spark/tour.py")
                        .toString());
        assertThat(output.lines())
                .contains(
                        "module 42",
                        "files ['w', '', 'z'] ['w', '', 'z']",
                        "path True",
                        "pandas 6",
                        "class path /own/classes:spark/",
                        "centres [1.0, 101.0]",
                        "hive 5");
        assertThat(slipway.json("/service/spark/v1/applications").findValuesAsText("memoryMb"))
                .contains(String.valueOf(1024 + 512 + 3072));
    }

    @Test
    void aProgramCanPreferItsOwnJars() throws IOException {
        Path script = write("first.py", """
    from pyspark.java_gateway import launch_gateway
    loader = launch_gateway().jvm.Thread.currentThread().getContextClassLoader()
    print(loader.getResource("org/joda/time/LocalDate.class").toString())
    """);
        assertThat(submit(
                        "--conf=spark.driver.userClassPathFirst=true",
                        "--jars=" + zip("own.jar", "org/joda/time/LocalDate.class"),
                        script.toString()))
                .contains("/jars/own.jar!");
    }

    @Test
    void aClientOfConnectRunsFunctionsOnTheCluster() throws IOException {
        Slipway.Outcome installed = Slipway.run(
                Map.of("SLIPWAY_URL", slipway.url()),
                LONG,
                "package",
                "install",
                "spark-connect",
                "--package-version=4.1.2-0.3.0",
                "--set",
                "spark.python=" + PYTHON,
                "--wait");
        try {
            assertThat(installed.exitCode()).as(installed.err()).isZero();
            JsonNode task = slipway.running("spark-connect").get(0);
            String address =
                    "sc://" + task.path("host").asText() + ":" + task.at("/ports/0") + "/;authorization=Bearer%20"
                            + slipway.cli("secret", "get", "spark-connect/password")
                                    .out()
                                    .strip();
            Path script = write("remote.py", """
    from pyspark.sql import SparkSession, functions
    spark = SparkSession.builder.getOrCreate()
    print("square", spark.range(7, 8, 1, 1).select(functions.udf(lambda n: n * n, "long")("id")).first()[0])
    """);
            assertThat(Commands.attempt(List.of(PYTHON, script.toString()), "", Map.of("SPARK_REMOTE", address))
                            .orFail())
                    .contains("square 49");
        } finally {
            slipway.cli("package", "uninstall", "spark-connect");
        }
    }

    @Test
    void aDriverOutsideTheClusterRunsFunctionsOnIt() throws IOException {
        Path script = write("squares.py", """
    from pyspark import SparkContext
    print("sum", SparkContext().range(4).map(lambda n: n * n).sum())
    """);
        // The JDK of this test may be too new for Spark 4.1; the agent has chosen one that fits.
        String java = submit(write("java.py", "import os; print(os.environ['JAVA_HOME'])")
                        .toString())
                .strip();
        List<String> command = List.of(
                sparkHome.resolve("bin/spark-submit").toString(),
                "--master=" + slipway.url().replace("http:", "spark+slipway:"),
                "--jars=" + slipway.url() + "/service/spark/v1/slipway-spark.jar",
                "--conf=spark.executor.instances=1",
                "--conf=spark.ui.enabled=false",
                script.toString());
        Map<String, String> environment = Map.of(
                "SPARK_HOME",
                sparkHome.toString(),
                "PYSPARK_PYTHON",
                PYTHON,
                "JAVA_HOME",
                java,
                "SPARK_LOCAL_IP",
                "127.0.0.1");
        assertThat(Commands.attempt(command, "", environment).orFail()).contains("sum 14");
    }
}

package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A developer of a team follows the guide for notebooks, with a real PySpark and logins everywhere. */
@SystemTest(part = Part.SERVICES)
@LongTest(guards = {"spark", "spark-connect", "batch", "timeseries"})
@Needs(Need.PYSPARK)
class NotebooksSystemTest {
    private static final Path GUIDE = Checkout.path("docs/data/spark.md");

    private static final String MISTAKES = """
            import os
            def refusal(work):
                try:
                    work()
                except Exception as error:
                    return str(error)[:500]
            read = lambda **options: spark.read.format("timeseries").options(**options).load("power")
            print(refusal(lambda: read(pipeline="other").count()))
            print(refusal(lambda: read(**{"cassandra.password": "wrong"}).count()))
            address, password = os.environ.pop("SPARK_REMOTE").split(";token=")
            session = lambda login: SparkSession.builder.remote(address + login).create()
            print("as an app", session(";authorization=Bearer%20" + password).read.format("timeseries").load("power").count())
            for login in ["", ";token=wrong"]:
                print("refused", repr(login), "UNAUTHENTICATED" in refusal(lambda: session(login).sql("SELECT 1").collect()))
            """;

    @TempDir
    Path folder;

    @Test
    void theGuideReadsAMetric() throws IOException {
        assertThat(folder.toFile().setExecutable(true, false)).isTrue();
        try (TlsCluster cluster = new TlsCluster(folder)) {
            cluster.start("90d", "cpus:8;mem:12000;disk:20000;" + Ports.forTasks());
            TypedCommands ann = developer(cluster);
            ann.run("""
                    slipway package install kafka
                    slipway package install cassandra --set cassandra.ring-delay-ms=3000
                    printf %s "$SLIPWAY_TOKEN" | slipway secret create bank/spark/account
                    slipway package install spark --set service.account-token=bank/spark/account
                    slipway package install timeseries --wait
                    """);
            try {
                followTheGuide(ann);
            } catch (AssertionError e) {
                throw ann.withLog("bank/spark-connect --stderr", e);
            }
        }
    }

    private void followTheGuide(TypedCommands ann) throws IOException {
        List<String> blocks = TypedCommands.of(GUIDE);
        assertThat(ann.run(blocks.get(0).strip() + " --set spark.properties=spark.cores.max=1"))
                .contains("bankspark-connect.marathon.l4lb.thisdcos.directory:15002");
        ann.run(blocks.get(1).strip() + " --service bank/timeseries");
        String python = Files.readString(GUIDE).replaceFirst("(?s).*```python\n(.*?)```.*", "$1");
        Path script = Files.writeString(folder.resolve("notebook.py"), python + MISTAKES);
        String connect =
                blocks.get(2).replace("spark-connect", "bank/spark-connect").replace("15002", "" + Ports.free());

        assertThat(ann.run(connect + "trap 'kill $!' EXIT\n" + PySparkSystemTest.PYTHON + " " + script))
                .containsPattern("north +450.0")
                .containsPattern("south\\| +900.0")
                .contains("set the option pipeline to one of /bank/timeseries", "password is missing or wrong")
                .contains("as an app 3", "refused '' True", "refused ';token=wrong' True");
    }

    private TypedCommands developer(TlsCluster cluster) {
        TypedCommands admin = cluster.shell();
        admin.run("""
                echo the-password-of-ann | slipway auth user add ann --password-stdin
                slipway team create bank --developer ann
                slipway policy set --hide-definitions
                """);
        Map<String, String> environment = new HashMap<>(admin.environment());
        environment.put(
                "SLIPWAY_TOKEN",
                cluster.cli("auth", "token", "create", "test", "--for", "ann", "--json")
                        .json()
                        .path("token")
                        .asText());
        return new TypedCommands(folder, environment);
    }
}

package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.LongTest;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing deletes the data of a real pipeline, Kafka or Cassandra without saying so, and a wipe deletes all of it. */
@LongTest(guards = {"timeseries", "kairosdb", "kafka", "packages"})
@SystemTest
class StoredDataSystemTest {
    private static final String RULES = "slipway package update timeseries --set 'retention.rules=";
    private static final String CQL = "slipway service cassandra shell -- -e ";

    private Slipway slipway;
    private TypedCommands shell;

    @Test
    void dataIsOnlyDeletedAfterAQuestionThatSaysWhat(@TempDir Path folder) {
        String resources = "cpus:8;mem:10240;disk:30000";
        try (Slipway started = Slipway.up(folder.resolve("home"), "--resources", resources)) {
            slipway = started;
            shell = slipway.shell(folder);
            shell.run("slipway package install cassandra --set cassandra.ring-delay-ms=3000");
            shell.run("slipway package install kafka --wait && slipway package install timeseries --wait");
            shell.run("printf 'time,site,load\\n2020-01-01T00:00:00Z,a,1\\n2020-01-02T00:00:00Z,a,2\\n' > old.csv"
                    + " && slipway pipeline load old.csv --yes");
            singleNodesAreNotReplaced();
            topicsKeepTheirRecords();
            pointsStay();
            aLostFormatIsCritical();
            kairosDbFollowsTheNodes();
            try (UiBrowser ui = new UiBrowser(slipway.url())) {
                theUiAsksBeforeARetention(ui);
                theUiWipesThePipeline(ui);
            }
            shell.run("slipway package install timeseries --wait");
            assertThat(shell.run("slipway package uninstall timeseries --wipe --yes"))
                    .contains("all points of 0 metrics");
            assertPipelineIsWiped();
        }
    }

    private void singleNodesAreNotReplaced() {
        for (String service : List.of("kafka", "cassandra")) {
            assertThat(shell.run(1, "slipway service %1$s replace %1$s-0 --yes".formatted(service)))
                    .contains("it is the only node", "--only-copy");
            assertThat(shell.run(2, "slipway package uninstall " + service + " --wipe"))
                    .contains("fail without it:\n  /timeseries");
        }
    }

    private void topicsKeepTheirRecords() {
        String topic = "slipway service kafka topic ";
        shell.run(topic + "create orders --config retention.ms=-1 && seq 3 | " + topic + "produce orders");
        shell.run(topic + "configure orders retention.ms=3600000 && " + topic + "configure orders retention.ms=");
        assertThat(shell.run(2, topic + "configure orders retention.ms=1")).contains("3 records of the topic orders");
        assertThat(shell.run(2, topic + "configure orders cleanup.policy=compact"))
                .contains("up to 3 records");
        assertThat(shell.run(1, "slipway service kafka plan start configure -p config=log.retention.ms=1"))
                .contains("3 records of the topic orders", "delete_data=true");
        assertThat(shell.run(2, "slipway package update kafka --set kafka.server-properties=log.retention.ms=1"))
                .contains("3 records of the topic orders");
        assertThat(shell.run("slipway package update kafka --set kafka.retention-hours=1 --dry-run"))
                .doesNotContain("delete");

        shell.run(
                "mkdir topics && echo '{folder: {name: topics}, topics: {/kafka/orders: {config: {retention.ms: 1}}}}'"
                        + " > topics/folder.yaml");
        assertThat(shell.run(2, "slipway apply topics")).contains("3 records of the topic orders");
        assertThat(shell.run(topic + "consume orders")).contains("1\n", "3\n");
        shell.run("slipway apply topics --yes");
    }

    private void pointsStay() {
        assertThat(shell.run(2, RULES + "*=1y'")).contains("2 points of", "nothing was changed");
        shell.run("mkdir rules && echo '{folder: {name: rules}, packages: {/timeseries: {package: timeseries,"
                + " options: {retention: {rules: \"*=1y\"}}}}}' > rules/folder.yaml");
        assertThat(shell.run(2, "slipway apply rules")).contains("2 points of");
        shell.run(RULES + "*=99y' --wait");
    }

    private void aLostFormatIsCritical() {
        shell.run(CQL + "'TRUNCATE timeseries.storage'");
        JsonNode problem = slipway.awaitProblem("service-warning:/timeseries/query");
        assertThat(problem.toString()).contains("critical", "has lost the row with its format");

        shell.run("slipway app restart timeseries/query --wait");
        assertThat(shell.run(CQL + "'SELECT count(format) FROM timeseries.storage'"))
                .containsPattern("(?m)^ *0 *$");
        String remedy = problem.toString().replaceFirst(".*(UPDATE .*? part = 0).*", "$1");
        shell.run(CQL + "'" + remedy + "'");
        Slipway.await(
                "the pipeline to work again",
                Duration.ofMinutes(5),
                () -> slipway.get("/services/timeseries/query/v1/show/deletions?values=e30")
                                        .statusCode()
                                == 200
                        ? true
                        : null);
    }

    private void kairosDbFollowsTheNodes() {
        shell.run("slipway package install kairosdb --wait");
        assertThat(shell.run(CQL + "\"SELECT comment FROM system_schema.tables WHERE keyspace_name = 'kairosdb'\""))
                .contains("replicas follow the nodes");
        shell.run("slipway package uninstall kairosdb --wait");
    }

    private void theUiAsksBeforeARetention(UiBrowser ui) {
        ui.open("/ui/packages/timeseries");
        ui.click("Change options");
        ui.click("Retention");
        ui.fill("rules", "*=1y");
        ui.click("Review");
        ui.sees("2 points of");
        ui.inspect("package-deletes");
        ui.click("Update");
        ui.seesNo("is being deployed");
        ui.field("Delete this data").check();
        ui.click("Update");
        ui.sees("/timeseries is being deployed");
        Slipway.await(
                "the update",
                Duration.ofMinutes(5),
                () -> slipway.json("/v2/deployments").isEmpty() ? true : null);
    }

    private void theUiWipesThePipeline(UiBrowser ui) {
        ui.open("/ui/packages/cassandra");
        ui.ask("Uninstall");
        ui.sees("These use it");
        ui.sees("/timeseries");
        ui.open("/ui/service/cassandra");
        ui.ask("Delete");
        ui.sees("These use it");
        ui.open("/ui/packages/timeseries");
        ui.ask("Uninstall");
        ui.field("Delete its data").check();
        ui.sees("in the keyspace timeseries");
        ui.sees("the topic timeseries-points with");
        ui.inspect("package-wipe");
        ui.fill("Type", "/timeseries");
        ui.confirm("Uninstall");
        Slipway.await(
                "the removal",
                Duration.ofMinutes(5),
                () -> slipway.get("/v2/groups/timeseries").statusCode() == 404 ? true : null);
        assertPipelineIsWiped();
        assertThat(ui.takeFaults()).isEmpty();
    }

    private void assertPipelineIsWiped() {
        assertThat(shell.run("slipway service kafka topic list"))
                .contains("orders")
                .doesNotContain("timeseries");
        assertThat(shell.run(CQL + "'SELECT keyspace_name FROM system_schema.keyspaces'"))
                .contains("kairosdb")
                .doesNotContain("timeseries");
    }
}

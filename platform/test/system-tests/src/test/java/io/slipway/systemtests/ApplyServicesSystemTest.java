package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies a folder with real data services and their parts. */
@LongTest(guards = {"folders", "kafka"})
@SystemTest(part = Part.SERVICES)
@Needs(Need.POSTGRESQL)
class ApplyServicesSystemTest {
    private static final String APPLY = "slipway apply data ";
    private static final String FILES = """
            mkdir data
            printf 'id: /web\\ncmd: exit\\ninstances: 0\\ndependencies: [/db]\\n' >data/web.yaml
            cat >data/folder.yaml <<'END'
            folder: {name: data}
            connectors:
              /connect/hosts:
                config:
                  connector.class: FileStreamSource
                  file: /etc/hosts
                  topic: orders
                  batch.size: 60
            users:
              /db/reports: {read: [shop]}
            topics:
              /kafka/orders: {partitions: 2, config: {retention.ms: 86400000}}
              /kafka/old:
            packages:
              /connect:
                package: kafka-connect
                options: {plugins: [{name: file, maven: "org.apache.kafka:connect-file:4.3.1"}]}
              /kafka: {package: kafka}
              /db:
                package: postgresql
                options: {postgresql: {databases: shop}}
            END
            """;

    @TempDir
    Path folder;

    @Test
    void servicesAndTheirPartsFollowTheFiles() {
        try (Slipway cluster = Slipway.up(folder.resolve("home"), "--resources", "cpus:4;mem:6144;disk:40000")) {
            TypedCommands shell = new TypedCommands(folder, cluster.environment());
            assertThat(shell.run(FILES + APPLY))
                    .contains("8 created")
                    .doesNotContain("another value", "does not exist");
            shell.run("echo kept | slipway service kafka topic produce orders");
            shell.run("slipway service db shell -- -c 'CREATE TABLE kept (id int)'");
            List<String> tasks = cluster.json("/v2/tasks").findValuesAsText("id");
            assertThat(shell.run(APPLY)).contains("8 unchanged");

            shell.run("sed -i 's/partitions: 2/partitions: 1/' data/folder.yaml");
            assertThat(shell.run(2, APPLY)).contains("cannot remove any");
            shell.run("sed -i 's/partitions: 1/partitions: 3/; s/read:/write:/;"
                    + " s/: 60/: 30/; /kafka.old/d' data/folder.yaml");
            assertThat(shell.run(APPLY + "--prune"))
                    .contains("partitions: 2 -> 3", "3 changed", "--prune --wipe removes it");
            assertThat(cluster.json("/v2/tasks").findValuesAsText("id")).containsExactlyInAnyOrderElementsOf(tasks);
            assertThat(shell.run(APPLY + "--prune --wipe --yes")).contains("- topic /kafka/old", "The data is in");

            shell.run("slipway service kafka topic configure orders retention.ms=1000000");
            shell.run("slipway package update postgresql --set node.mem=600 --wait");
            assertThat(shell.run(6, APPLY + "--dry-run"))
                    .contains("\"1000000\" -> \"86400000\"", "options.node.mem: 600 -> none");
            shell.run(APPLY + "&& " + APPLY + "--dry-run");

            shell.run("slipway export all && slipway apply all --dry-run");
            assertThat(shell.run("cat all/*.yaml"))
                    .contains("/db/reports", "/connect/hosts", "FileStreamSource")
                    .doesNotContain("/kafka/old");
            assertThat(shell.run("slipway service kafka topic consume orders")).contains("kept");
            shell.run("slipway service db shell -- -c 'SELECT * FROM kept'");
        }
    }
}

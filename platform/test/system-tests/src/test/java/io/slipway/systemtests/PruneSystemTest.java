package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code apply --prune} deletes, and what it keeps. */
@SystemTest
class PruneSystemTest {
    private static final String APPLY = "slipway apply team ";
    private static final String FILES = """
            mkdir team
            cat >team/folder.yaml <<'END'
            folder: {name: team, path: /shop}
            secrets:
              shop/key: {generate: true}
            END
            echo '{id: /shop/web, cmd: exec sleep 3600, cpus: 0.1, mem: 32}' >team/web.yaml
            echo '{id: /shop/adopted, cmd: exit, instances: 0}' >team/adopted.yaml
            echo '{id: shop.report, run: {cmd: exit, cpus: 0.1, mem: 32}}' >team/job.yaml
            cat >team/db.yaml <<'END'
            id: /shop/db
            cmd: echo start >>data/starts; echo "start $(grep -c . data/starts)"; exec sleep 3600
            cpus: 0.1
            mem: 32
            container: {type: MESOS, volumes: [{containerPath: data, mode: RW, named: {name: rows, size: 8}}]}
            END
            """;

    @Test
    void removesWhatTheFolderHasCreatedAndDataOnlyWithWipe(@TempDir Path folder) {
        try (Slipway cluster = Slipway.withTeam(folder.resolve("home"), "--resources", "cpus:4;mem:4096;disk:1000")) {
            cluster.put("/v2/apps/shop/adopted", "{'cmd':'exit','instances':0}");
            cluster.put("/v2/apps/shop/by-hand", "{'cmd':'exit','instances':0}");
            TypedCommands shell = cluster.developer("bob", "/shop").shell(folder);
            shell.run(FILES + APPLY);
            shell.await("slipway app log /shop/db", "start 1");
            String web = webTask(cluster);

            shell.run("mv team/db.yaml .; rm team/job.yaml team/adopted.yaml; sed -i 2,3d team/folder.yaml");
            assertThat(shell.run(APPLY)).contains("app /shop/db has left the files");
            assertThat(apps(cluster)).contains("/shop/db");

            assertThat(shell.run(APPLY + "--prune")).contains("2 removed");
            assertThat(apps(cluster)).containsExactlyInAnyOrder("/shop/web", "/shop/adopted", "/shop/by-hand");
            assertThat(statuses(cluster)).isEqualTo(Map.of("job", 404, "secret", 200));

            shell.run("cp db.yaml team; " + APPLY);
            shell.await("slipway app log /shop/db", "start 2");

            assertThat(shell.run(2, "rm team/db.yaml; " + APPLY + "--prune --wipe"))
                    .contains("This deletes the data of", "last backup: none", "--yes");
            assertThat(apps(cluster)).contains("/shop/db");
            shell.run(APPLY + "--prune --wipe --yes");
            assertThat(statuses(cluster)).isEqualTo(Map.of("job", 404, "secret", 404));
            Await.until(
                    "the deletion of the data",
                    () -> shell.run("find ../home/agents -name starts 2>/dev/null || :")
                            .isEmpty());
            Await.until(
                    "no volume", () -> !shell.run("slipway volume list /shop").contains("/shop/rows"));

            assertThat(apps(cluster)).containsExactlyInAnyOrder("/shop/web", "/shop/adopted", "/shop/by-hand");
            assertThat(webTask(cluster)).isEqualTo(web);
            exportsWhatIsLeft(cluster, folder);
        }
    }

    /** Another installed cluster has its own account for the installer, and would refuse this one. */
    private static void exportsWhatIsLeft(Slipway cluster, Path folder) {
        cluster.put("/acs/api/v1/users/slipway-installer", "{'password':'a long password for a test'}");
        assertThat(cluster.shell(folder).run("slipway export all >/dev/null; find all -type f -exec cat {} +"))
                .contains("/shop/web", "/shop/by-hand", "bob")
                .doesNotContain("/shop/db", "slipway-installer");
    }

    private static String webTask(Slipway cluster) {
        return cluster.awaitRunning("shop/web", 1, Duration.ofMinutes(2))
                .get(0)
                .path("id")
                .asText();
    }

    private static List<String> apps(Slipway cluster) {
        return cluster.json("/v2/apps")
                .path("apps")
                .valueStream()
                .map(app -> app.path("id").asText())
                .toList();
    }

    private static Map<String, Integer> statuses(Slipway cluster) {
        return Map.of(
                "job", cluster.get("/v1/jobs/shop.report").statusCode(),
                "secret", cluster.get("/secrets/v1/secret/default/shop/key").statusCode());
    }
}

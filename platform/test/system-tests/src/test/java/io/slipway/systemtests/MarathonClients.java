package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import mesosphere.client.common.ModelUtils;
import mesosphere.marathon.client.Marathon;
import mesosphere.marathon.client.MarathonClient;
import mesosphere.marathon.client.model.v2.App;

/** Marathon's own clients create, update, scale, roll back and delete a container. For {@link ContainerApps}. */
final class MarathonClients {
    private static final Duration SOON = Duration.ofMinutes(2);

    private MarathonClients() {}

    private static String definition(String id) {
        return ("{'id':'" + id
                        + "','cpus':0.1,'mem':32,'instances':1,'env':{'STEP':'one'},'taskKillGracePeriodSeconds':0,"
                        + "'container':{'type':'DOCKER','docker':{'image':'nginx:1.9.14'}},'cmd':'sleep 1000'}")
                .replace('\'', '"');
    }

    private static void awaitState(Marathon marathon, String step, int running) {
        Slipway.await("the deployment", SOON, () -> marathon.getDeployments().isEmpty() ? true : null);
        App app = marathon.getApp("java").getApp();
        assertThat(app.getEnv()).containsEntry("STEP", step);
        assertThat(app.getTasksRunning()).isEqualTo(running);
    }

    static void runJavaClient(Slipway slipway) {
        Marathon marathon = MarathonClient.getInstance(slipway.url());
        App app = ModelUtils.GSON.fromJson(definition("/java"), App.class);
        String version = marathon.createApp(app).getVersion();
        awaitState(marathon, "one", 1);
        app.setEnv(Map.of("STEP", "two"));
        marathon.updateApp("java", app, false);
        awaitState(marathon, "two", 1);
        app.setInstances(2);
        marathon.updateApp("java", app, false);
        awaitState(marathon, "two", 2);
        marathon.updateApp("java", marathon.getAppVersion("java", version), false);
        awaitState(marathon, "one", 1);
        marathon.deleteApp("java");
        assertThat(marathon.getApps().getApps()).isEmpty();
    }

    static void runNodeClient(Slipway slipway, Path folder) throws IOException {
        Path project = Files.createDirectory(folder.resolve("marathon-node"));
        Files.copy(MarathonClients.class.getResourceAsStream("/marathon-node/life.js"), project.resolve("life.js"));
        Commands.run(
                "npm",
                "install",
                "--prefix",
                project.toString(),
                "--ignore-scripts",
                "--no-audit",
                "--no-fund",
                "marathon-node@1.1.0");
        assertThat(Commands.run(
                        "env",
                        "NO_PROXY=*",
                        "node",
                        project.resolve("life.js").toString(),
                        slipway.url(),
                        definition("/node")))
                .contains("apps left: 0");
    }
}

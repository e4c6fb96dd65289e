package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real agent reports a task in another form than it got it, and the seal must still fit. */
@LongTest(guards = {"master", "agent"})
@SystemTest
@Needs(Need.CURL)
class LaunchSealsSystemTest {
    private static final String APP = """
            id: /web
            cpus: 0.1
            mem: 32Mi
            secrets: {one: {source: web/one}, two: {source: web/two}}
            env: {ONE: {secret: one}}
            files:
              - {path: app.ini, template: "two={{secret.two}}"}
            cmd: exec sleep 3600
            """;
    private static final String READ =
            "curl -s -H \"Authorization: token=$SLIPWAY_TOKEN\" $SLIPWAY_URL/secrets/v1/secret/default/web/two";

    @Test
    void aTaskReadsItsSecretsUnderANewLeader(@TempDir Path folder) throws IOException {
        try (TlsCluster cluster = new TlsCluster(folder)) {
            cluster.start("1d", "cpus:2;mem:512;disk:500;" + Ports.forTasks());
            for (String name : new String[] {"one", "two"}) {
                cluster.ask(HttpRequest.json("PUT", "/secrets/v1/secret/default/web/" + name, "{\"value\":\"4711\"}"));
            }
            cluster.cli(
                    "deploy",
                    "-f",
                    Files.writeString(folder.resolve("web.yaml"), APP).toString());

            RoleProcess master = cluster.processes().get(0);
            master.kill();
            master.start();
            Slipway.await(
                    "the agent to report its task",
                    Duration.ofMinutes(2),
                    () -> cluster.ask(HttpRequest.get("/mesos/tasks")).text().contains("SLIPWAY_LAUNCH") ? true : null);

            assertThat(cluster.cli("app", "exec", "/web", "--", "sh", "-c", READ)
                            .out())
                    .contains("4711");
        }
    }
}

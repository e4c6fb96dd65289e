package io.slipway.installerchecks;

import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two teams on {@code slipway up --auth}, whose home is in a folder that only root can enter. */
@Needs({Need.ROOT, Need.NAMESPACES, Need.DOCKER, Need.BUSYBOX})
@SystemTest
class LocalTeamsTest {
    private static final String LAUNCHER =
            Checkout.path("distribution/target/slipway/bin/slipway").toString();

    @TempDir
    Path folder;

    private final DockerEngine engine = DockerEngine.onThisNetwork();
    private Process cluster;
    private TwoTeams teams;

    @BeforeEach
    void up() throws IOException {
        engine.start();
        String home = folder.resolve("home").toString();
        Path output = folder.resolve("output");
        int port = Ports.free();
        Map<String, String> variables =
                Map.of("DOCKER_HOST", "unix://" + engine.socket(), "JAVA_HOME", System.getProperty("java.home"));
        ProcessBuilder up = new ProcessBuilder(
                LAUNCHER,
                "up",
                "--auth",
                "--stop-tasks",
                "--home=" + home,
                "--port=" + port,
                "--resources=cpus:8;mem:12000;disk:30000;" + Ports.forTasks());
        up.environment().putAll(variables);
        cluster = up.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        String password = Await.value("the first password", TwoTeams.SOON, () -> {
            Matcher line = Pattern.compile("admin, password (\\S+)\\s").matcher(Files.readString(output));
            return line.find() ? line.group(1) : null;
        });
        teams = TwoTeams.on(
                new TwoTeams.Machine(
                        command -> Commands.attempt(List.of("sh", "-c", command), "", variables)
                                .orFail(),
                        List.of(LAUNCHER),
                        home,
                        folder + "/scratch",
                        List.of(home, home + "/log", home + "/logs", home + "/cache", home + "/agents/0/meta")),
                UserDoor.logIn(URI.create("http://127.0.0.1:" + port), HttpClient.newHttpClient(), password));
    }

    @AfterEach
    void down() {
        try (engine) {
            cluster.destroy();
            cluster.onExit().join();
        }
    }

    @Test
    void noWayToStartACommandReachesAnotherTeam() throws IOException {
        new PowerTable(teams, new Markers(teams)).check();
    }
}

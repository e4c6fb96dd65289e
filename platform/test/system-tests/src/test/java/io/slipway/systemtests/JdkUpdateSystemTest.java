package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.jdk.JdkCopies;
import io.slipway.runtime.jdk.JdkUser;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with edge and PostgreSQL, whose JDKs are updated, moved and removed. */
@SystemTest(part = Part.SERVICES)
@LongTest(guards = {"postgresql", "edge", "runtime", "agent"})
@Needs({Need.POSTGRESQL, Need.HAPROXY})
class JdkUpdateSystemTest {
    private final int http = Ports.free();

    @TempDir
    Path folder;

    private Slipway cluster;
    private Postgres db;

    @Test
    void allGoOnAndSayWhenTheyCannot() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path ofDaemon = jdk("daemon");
        Path ofTasks = jdk("tasks");
        Files.writeString(ofTasks.resolve("release"), "JAVA_VERSION=\"99.0.1\"\n"); // newer than the machine's
        Map<String, String> variables = Map.of(
                "JAVA_HOME",
                ofDaemon.toString(),
                "PATH",
                ofTasks + "/bin:" + System.getenv("PATH"),
                JdkCopies.VARIABLE,
                folder + "/copies");
        try (Slipway started = Slipway.up(variables, folder.resolve("home"), "--resources", "cpus:8;mem:8000")) {
            cluster = started;
            db = new Postgres(cluster, "postgresql");
            install();
            serve("first");
            List<String> tasks = List.of(task("edge"), task("postgresql"));

            for (Path jdk : List.of(ofDaemon, ofTasks)) {
                Files.writeString(jdk.resolve("lib/jspawnhelper"), "#!/bin/sh\nexit 1\n");
            }
            serve("updated");
            FileTree.delete(ofDaemon);
            Files.move(ofTasks, ofTasks.resolveSibling("moved"));
            serve("moved");

            db.cli("service", "postgresql", "plan", "start", "backup", "--wait");
            assertThat(Path.of(ProcessHandle.of(cluster.pid())
                            .orElseThrow()
                            .info()
                            .command()
                            .orElseThrow()))
                    .exists();
            assertThat(cluster.awaitProblem("jdk-replaced:/edge").toString()).contains(task("edge"), "with a copy");
            assertThat(cluster.awaitProblem("jdk-replaced:/first").toString()).contains(task("first"), "can fail");
            postgresqlIsUnhealthyWhileItHasNoPrimary();
            edgeIsCriticalWhileItCannotReload();
            assertThat(List.of(task("edge"), task("postgresql"))).isEqualTo(tasks);

            db.cli("app", "restart", "/edge", "--wait");
            db.await("the end of the problem", () -> !problems().contains("jdk-replaced:/edge"));
        }
    }

    private Path jdk(String name) throws IOException {
        Path copy = new JdkCopies(folder.resolve(name))
                .provide(Path.of(System.getProperty("java.home")), JdkUser.of(folder));
        return Files.move(copy, Files.createDirectories(folder.resolve("jvm")).resolve(name));
    }

    private void install() throws IOException {
        Files.createSymbolicLink(folder.resolve("haproxy"), Path.of("/usr/sbin/haproxy"));

        db.cli(
                "package",
                "install",
                "edge",
                "--set=service.public=false",
                "--set=service.haproxy=" + folder + "/haproxy",
                "--set=listen.address=127.0.0.1",
                "--set=listen.http-port=" + http,
                "--set=listen.https-port=" + Ports.free());
        db.cli("package", "install", "postgresql", "--set=backup.location=" + folder + "/backups", "--wait");
        Files.writeString(folder.resolve("Serve.java"), """
                class Serve {
                    public static void main(String[] port) throws Exception {
                        var at = new java.net.InetSocketAddress("127.0.0.1", Integer.parseInt(port[0]));
                        var server = com.sun.net.httpserver.HttpServer.create(at, 0);
                        server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
                        server.start();
                    }
                }
                """);
    }

    private void add(String name) {
        String app = """
                {"id": "%1$s", "cpus": 0.1, "mem": 256, "portDefinitions": [{"port": 0}],
                 "cmd": "exec $JAVA_HOME/bin/java -Xmx64m -XX:TieredStopAtLevel=1 %2$s/Serve.java $PORT0",
                 "labels": {"HAPROXY_GROUP": "external", "HAPROXY_0_VHOST": "localhost", "HAPROXY_0_PATH": "/%1$s", "HAPROXY_0_PORT": "0"}}
                """.formatted(name, folder);
        assertThat(cluster.send("POST", "/v2/apps", app).statusCode()).isEqualTo(201);
    }

    private void serve(String name) {
        add(name);
        awaitRoute(name);
    }

    private void awaitRoute(String name) {
        db.await(
                "the route of " + name,
                () -> cluster.get("http://localhost:" + http + "/" + name).statusCode() == 204);
    }

    /** PostgreSQL itself keeps running, but its lease ends. */
    private void postgresqlIsUnhealthyWhileItHasNoPrimary() {
        ProcessHandle patroni = ProcessHandle.of(cluster.pid())
                .orElseThrow()
                .descendants()
                .filter(process -> process.info().commandLine().orElse("").endsWith("/patroni.yml"))
                .findFirst()
                .orElseThrow();
        Commands.run("kill", "-STOP", String.valueOf(patroni.pid()));
        try {
            db.await("an unhealthy node", () -> app().path("tasksUnhealthy").asInt() == 1);
            assertThat(patroni.isAlive()).isTrue();
        } finally {
            patroni.destroyForcibly();
        }
        db.await(
                "a primary",
                () -> app().path("tasksHealthy").asInt() == 1
                        && db.sql("app", "SELECT pg_is_in_recovery()").equals("f"));
    }

    private void edgeIsCriticalWhileItCannotReload() throws IOException {
        Path away = Files.move(folder.resolve("haproxy"), folder.resolve("away"));
        add("late");
        assertThat(cluster.awaitProblem("edge-failing:/edge").path("severity").asText())
                .isEqualTo("critical");
        Files.move(away, folder.resolve("haproxy"));
        awaitRoute("late");
    }

    private JsonNode app() {
        return cluster.json("/v2/apps/postgresql").path("app");
    }

    private String problems() {
        return cluster.json("/slipway/v1/problems").path("problems").toString();
    }

    private String task(String app) {
        return cluster.running(app).get(0).path("id").asText();
    }
}

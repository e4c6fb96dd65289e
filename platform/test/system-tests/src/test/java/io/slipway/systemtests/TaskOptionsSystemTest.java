package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.slipway.testing.Commands;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readiness checks, checks and limits of processes, and commands in them. */
@SystemTest(defaultPorts = true)
class TaskOptionsSystemTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    @TempDir
    static Path folder;

    private static Slipway slipway;

    @BeforeAll
    static void up() {
        slipway = Slipway.up(folder.resolve("home"), "--agents", "1", "--resources", "cpus:4;mem:4096");
    }

    @AfterAll
    static void down() {
        slipway.close();
    }

    private static void add(String id, String fields) {
        HttpResponse<String> response = slipway.send(
                "POST",
                "/v2/apps",
                ("{'id':'" + id + "','cmd':'sleep 1000','cpus':0.1,'mem':32," + fields + "}").replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        assertThat(response.headers().allValues("X-Slipway-Warning")).isEmpty();
    }

    /** Runs a line of the shell in which {@code slipway} is the command for this cluster. */
    private static String shell(String line) {
        return Commands.run(
                "sh",
                "-c",
                "export SLIPWAY_URL=$1 PATH=$2:$PATH; cd \"$3\"; " + line,
                "sh",
                slipway.url(),
                Slipway.LAUNCHER.getParent().toString(),
                folder.toString());
    }

    @Test
    void aDeploymentWaitsUntilTheTaskIsReady() throws IOException {
        add(
                "web",
                "'portDefinitions':[{'name':'api'}],'check':{'http':{'portIndex':0},'delaySeconds':0,'intervalSeconds':1},"
                        + "'readinessChecks':[{'portName':'api','intervalSeconds':2,'timeoutSeconds':1,'preserveLastResponse':true}]");
        JsonNode task = slipway.awaitStarted("web", 1, SOON).get(0);
        AtomicInteger status = new AtomicInteger(503);
        HttpServer server = HttpServer.create(
                new InetSocketAddress("127.0.0.1", task.at("/ports/0").asInt()), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status.get(), 0);
            exchange.getResponseBody().write("warming up".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            String body = Slipway.await(
                    "the response",
                    SOON,
                    () -> slipway.json("/v2/apps/web?embed=app.readiness")
                            .at("/app/readinessCheckResults/0/lastResponse/body")
                            .textValue());
            assertThat(body).isEqualTo("warming up");
            String shown = Slipway.await("the status of a probe that was answered in time", SOON, () -> {
                String out = slipway.cli("app", "status", "web").out();
                return out.contains("answered 503") ? out : null;
            });
            assertThat(shown).contains("readiness check", "answered 503, expected 200");

            status.set(200);
            Slipway.await(
                    "the deployment to end",
                    SOON,
                    () -> slipway.json("/v2/apps/web").at("/app/deployments").isEmpty() ? true : null);
            Slipway.await(
                    "the result of the check",
                    SOON,
                    () -> slipway.running("web")
                                            .get(0)
                                            .at("/checkResult/http/statusCode")
                                            .asInt()
                                    == 200
                            ? true
                            : null);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aCommandRunsInATaskWithItsSecretsAndStreams() throws IOException {
        Files.writeString(folder.resolve("password"), "two\n#end\nlines");
        assertThat(slipway.cli(
                                "secret",
                                "create",
                                "box/password",
                                "--value-file",
                                folder.resolve("password").toString())
                        .exitCode())
                .isZero();
        add(
                "box",
                "'env':{'PASSWORD':{'secret':'p'}},'secrets':{'p':{'source':'box/password'}},'resourceLimits':{'mem':200}");
        slipway.awaitRunning("box", 1, SOON);

        Slipway.Outcome failed = slipway.cli(
                "app",
                "exec",
                "box",
                "--",
                "sh",
                "-c",
                "echo $MARATHON_APP_ID $PASSWORD $0; cat; echo bad >&2; exit 9",
                "@" + folder.resolve("password"));
        assertThat(failed)
                .isEqualTo(
                        new Slipway.Outcome(9, "/box two #end lines @" + folder.resolve("password") + "\n", "bad\n"));
        assertThat(
                        shell(
                                "head -c 5000000 /dev/urandom >in; slipway app exec box -i -- cat <in >out; cmp in out && echo same"))
                .contains("same");
        assertThat(shell("printf 'tty; exit 4\\n' | script -qec 'slipway app exec box' /dev/null; echo code $?"))
                .contains("/dev/pts/", "code 4");
        assertThat(slipway.cli("app", "exec", "box", "--", "no-such-program").exitCode())
                .isEqualTo(127);
        assertThat(slipway.cli("app", "exec", "box", "--task", "other", "--", "true")
                        .err())
                .contains("no task 'other' of /box is running");
        assertThat(slipway.cli("app", "exec", "box", "--", "dd", "if=/dev/zero", "of=/dev/null", "bs=100M", "count=1")
                        .exitCode())
                .as("more memory than its request, and less than its limit")
                .isZero();
    }
}

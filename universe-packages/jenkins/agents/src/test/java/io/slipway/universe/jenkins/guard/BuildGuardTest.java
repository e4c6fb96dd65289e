package io.slipway.universe.jenkins.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.testing.Await;
import io.slipway.universe.jenkins.http.GuardJar;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildGuardTest {
    @TempDir
    Path folder;

    /** Uses a real JVM and the jar that agents get. */
    @Test
    void delaysTheFirstProcessUntilThePoolHasClosedTheNode() throws Exception {
        Path jar = Files.write(folder.resolve("guard.jar"), GuardJar.bytes());
        Path started = folder.resolve("started");
        List<String> calls = new CopyOnWriteArrayList<>();
        try (HttpServer pool = HttpServer.start(HttpServerConfig.loopback(0), request -> {
            calls.add(request.method() + " " + request.path() + (Files.exists(started) ? " too late" : ""));
            return CompletableFuture.completedFuture(HttpResponse.text(calls.size() == 1 ? 503 : 200, "\n"));
        })) {
            Process program = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-javaagent:" + jar + "=http://127.0.0.1:" + pool.port() + "/v1/agents/a/begun",
                            "-cp",
                            Path.of(GuardedProgram.class
                                            .getProtectionDomain()
                                            .getCodeSource()
                                            .getLocation()
                                            .toURI())
                                    .toString(),
                            GuardedProgram.class.getName(),
                            "touch",
                            started.toString())
                    .redirectErrorStream(true)
                    .start();
            String printed = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(program.waitFor(Await.seconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(program.exitValue()).as(printed).isZero();
        }
        assertThat(started).exists();
        assertThat(calls).containsExactly("POST /v1/agents/a/begun", "POST /v1/agents/a/begun");
    }
}

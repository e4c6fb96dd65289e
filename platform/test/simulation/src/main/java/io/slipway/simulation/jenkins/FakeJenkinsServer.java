package io.slipway.simulation.jenkins;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Serves a {@link FakeJenkins} over HTTP in real time, for a real pool. Its agents are shell scripts that connect at
 * once, so that a hundred of them do not distort the measurement.
 */
public final class FakeJenkinsServer implements AutoCloseable {
    /** The user of the pool. */
    public static final String USER = "pool";
    /** The token of that user. */
    public static final String TOKEN = "11aa22bb";

    private static final String AGENT = """
        #!/bin/bash
        # Replaces the java of an agent: connects to the fake Jenkins, and keeps running.
        while [ $# -gt 0 ]; do
          case $1 in -url) url=${2#http://} ;; -name) name=$2 ;; esac
          shift
        done
        read -r secret </dev/fd/3
        address=${url%%/*}
        exec 4<>"/dev/tcp/${address%:*}/${address#*:}"
        printf 'POST /connect?node=%s&secret=%s HTTP/1.1\\r\\nHost: %s\\r\\nContent-Length: 0\\r\\n\\r\\n' \\
          "$name" "$secret" "$address" >&4
        read -r answer <&4
        echo "$answer" >&2
        exec 4>&-
        exec sleep 1000000
        """;

    private final EventLoop loop = new ThreadEventLoop("controller", Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);
    private final FakeJenkins jenkins =
            new FakeJenkins(loop, new SplittableRandom(1), (label, labels) -> labels.contains(label));
    private final HttpServer server = HttpServer.start(HttpServerConfig.loopback(0), this::answer);

    private CompletableFuture<HttpResponse> answer(HttpRequest request) {
        CompletableFuture<HttpResponse> answer = new CompletableFuture<>();
        loop.execute(() -> {
            if (request.path().equals("/jnlpJars/agent.jar")) {
                answer.complete(HttpResponse.text(200, "not used by the agents of this fake"));
            } else if (request.path().equals("/connect")) {
                boolean accepted = jenkins.connect(
                        request.query().first("node").orElse(""),
                        request.query().first("secret").orElse(""),
                        null);
                answer.complete(HttpResponse.text(accepted ? 200 : 403, "\n"));
            } else {
                jenkins.send(request).thenAccept(answer::complete);
            }
        });
        return answer;
    }

    /** Its address. */
    public String url() {
        return "http://127.0.0.1:" + server.port();
    }

    /** Creates a fake JDK for agents. */
    public static Path jdk(Path folder) throws IOException {
        Path java = Files.createDirectories(folder.resolve("bin")).resolve("java");
        Files.writeString(java, AGENT);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        return folder;
    }

    /** Runs an action on the event loop of the fake Jenkins. */
    public <T> T on(Function<FakeJenkins, T> action) {
        return CompletableFuture.supplyAsync(() -> action.apply(jenkins), loop).join();
    }

    @Override
    public void close() {
        server.close();
    }
}

package io.slipway.agent.executor;

import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.http.jetty.HttpServerException;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.id.Ids;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The port for executors, on loopback. It is opened when the first one starts. Its number and the secret behind the
 * tokens are saved, because executors have both in their environment and outlive the agent's process. Thread-safe.
 */
public final class ExecutorPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExecutorPort.class);

    private final Checkpoints checkpoints;
    private final Ids ids;
    private volatile HttpHandler handler =
            request -> CompletableFuture.completedStage(HttpResponse.text(503, "Agent has not finished recovery"));
    private volatile Checkpoints.@Nullable ExecutorDoor door;
    private @Nullable HttpServer server;
    private boolean closed;

    /** A port that is not open yet. */
    public ExecutorPort(Checkpoints checkpoints, Ids ids) {
        this.checkpoints = checkpoints;
        this.ids = ids;
    }

    /** Starts to answer; until then all requests get 503. */
    public void serve(HttpHandler api) {
        handler = api;
    }

    /** Opens the port unless it is open. Blocks. */
    public synchronized void open() throws IOException {
        if (server != null || closed) {
            return;
        }
        Checkpoints.ExecutorDoor before =
                checkpoints.executorDoor().orElse(new Checkpoints.ExecutorDoor(0, ids.uuid() + "" + ids.uuid()));
        HttpServer opened;
        try {
            opened = listen(before.port());
        } catch (HttpServerException e) {
            LOG.warn(
                    "the port {} for executors is taken; those that still run cannot reach the agent, and are killed",
                    before.port(),
                    e);
            opened = listen(0);
        }
        Checkpoints.ExecutorDoor now = new Checkpoints.ExecutorDoor(opened.port(), before.secret());
        try {
            if (!now.equals(before)) {
                checkpoints.saveExecutorDoor(now);
            }
        } catch (IOException e) {
            opened.close();
            throw e;
        }
        server = opened;
        door = now;
    }

    private HttpServer listen(int port) {
        return HttpServer.start(HttpServerConfig.loopback(port), request -> handler.handle(request));
    }

    /** The token of the executor in this container; empty while the port is not open. */
    public Optional<String> token(ContainerId container) {
        return Optional.ofNullable(door).map(open -> Sha256.of(container.value() + "/" + open.secret()));
    }

    /** The variables that Mesos gives to an executor; none for another task, or while the port is not open. */
    public Map<String, String> variables(TaskRecord record) {
        ExecutorInfo executor = record.task().executor();
        Checkpoints.ExecutorDoor open = door;
        if (executor == null || open == null) {
            return Map.of();
        }
        String endpoint = "127.0.0.1:" + open.port();
        return Map.of(
                "MESOS_EXECUTOR_ID",
                executor.id().value(),
                "MESOS_AGENT_ENDPOINT",
                endpoint,
                "MESOS_SLAVE_PID",
                "slave(1)@" + endpoint,
                "MESOS_CHECKPOINT",
                record.framework().checkpoint() ? "1" : "0",
                "MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD",
                executor.shutdownGrace().toSeconds() + "secs",
                "MESOS_RECOVERY_TIMEOUT",
                "15mins",
                "MESOS_SUBSCRIPTION_BACKOFF_MAX",
                "2secs",
                "MESOS_EXECUTOR_AUTHENTICATION_TOKEN",
                token(record.containerId()).orElseThrow());
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (server != null) {
            server.close();
        }
    }
}

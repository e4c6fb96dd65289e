package io.slipway.volumes;

import io.slipway.client.Volumes;
import io.slipway.client.Volumes.Order;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one backup, restore or move, which its shell shares with the client's requests. Thread-safe.
 */
final class Transfer {
    private final String id;
    private final PathId app;
    private final Order order;
    private final Clock clock;
    private final AtomicLong bytes = new AtomicLong();

    /** Completes with the exit code when the client has read everything, or with 0 when it has sent everything. */
    private final CompletableFuture<Integer> clientDone = new CompletableFuture<>();

    private volatile Set<PathId> others = Set.of();
    private volatile Stage stage = new Stage("running", "starting");
    private volatile AgentVolumes.@Nullable Session session;
    private volatile long usedNanos;
    private volatile boolean cancelled;

    private record Stage(String state, String message) {}

    Transfer(String id, PathId app, Order order, Clock clock) {
        this.id = id;
        this.app = app;
        this.order = order;
        this.clock = clock;
    }

    PathId app() {
        return app;
    }

    /** From now on it also copies volumes of these apps and groups. */
    void include(Set<PathId> owners) {
        others = owners;
    }

    boolean concerns(PathId owner) {
        return app.equals(owner) || others.contains(owner);
    }

    Order order() {
        return order;
    }

    Volumes.Progress status() {
        Stage now = stage;
        return new Volumes.Progress(id, order.kind(), order.volume(), now.state(), now.message(), bytes.get());
    }

    boolean hasEnded() {
        return Set.of("done", "failed").contains(stage.state());
    }

    void step(String message) {
        stage = new Stage("running", message);
    }

    void end(boolean done, String message) {
        stage = new Stage(done ? "done" : "failed", message);
    }

    void copied(long more) {
        bytes.addAndGet(more);
    }

    void cancel() {
        cancelled = true;
    }

    /** Lets the client use a session. */
    void open(AgentVolumes.Session opened) {
        usedNanos = clock.nanoTime();
        session = opened;
        stage = new Stage("open", "copying");
    }

    Effect.Client client() {
        boolean stopped = cancelled;
        Duration silence = session == null ? Duration.ZERO : Duration.ofNanos(clock.nanoTime() - usedNanos);
        if (!clientDone.isDone()) {
            return new Effect.Client(stopped, silence, null, null);
        }
        return clientDone
                .handle((exitCode, failure) -> new Effect.Client(
                        stopped,
                        Duration.ZERO,
                        exitCode,
                        failure == null
                                ? null
                                : String.valueOf(Failures.cause(failure).getMessage())))
                .join();
    }

    private AgentVolumes.Session session(String kind) {
        AgentVolumes.Session open = session;
        if (open == null || hasEnded() || !order.kind().equals(kind)) {
            throw new ApiError(409, "this " + order.kind() + " does not wait for that: " + stage.message());
        }
        usedNanos = clock.nanoTime();
        return open;
    }

    CompletableFuture<HttpResponse.Full> download(long from) {
        AgentVolumes.Session open = session("backup");
        return open.send("GET", "&from=" + from, new byte[0])
                .thenApply(response -> {
                    AgentVolumes.Output output = open.output(response);
                    copied(output.bytes().length);
                    if (output.exitCode() != null) {
                        clientDone.complete(output.exitCode());
                    }
                    return response;
                })
                .whenComplete((response, failure) -> {
                    if (failure != null) {
                        clientDone.completeExceptionally(failure);
                    }
                });
    }

    CompletableFuture<HttpResponse.Full> upload(long offset, byte[] piece) {
        return session(order.kind().equals("create") ? "create" : "restore")
                .send("POST", "&at=" + offset, piece)
                .thenApply(response -> {
                    if (response.status() == 204) {
                        bytes.set(offset + piece.length);
                        if (piece.length == 0) {
                            clientDone.complete(0);
                        }
                    }
                    return response;
                });
    }
}

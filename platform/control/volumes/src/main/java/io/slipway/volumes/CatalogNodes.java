package io.slipway.volumes;

import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.time.Retry;
import io.slipway.volumes.backups.DataNodes;
import io.slipway.volumes.backups.DataVolume;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Gives scheduled backups the scheduler's volumes, and carries their orders to the agents. Thread-safe. */
record CatalogNodes(VolumeCatalog catalog) implements DataNodes {
    private static final int READERS_TRIED = 5;
    private static final long CHECK_SECONDS = 15;

    /** One lost request must not end a backup of hours. */
    private static final Retry RETRY = Retry.every(Duration.ofSeconds(2)).attempts(5);

    @Override
    public CompletableFuture<List<DataVolume>> volumes() {
        return DataVolumes.of(catalog.scheduler());
    }

    @Override
    public CompletableFuture<List<Node>> nodes() {
        return catalog.master()
                .fleet()
                .thenApply(fleet -> fleet.agents().stream()
                        .map(one -> new Node(one.id().value(), one.hostname()))
                        .toList());
    }

    @Override
    public CompletableFuture<?> check(Node node, BackupCalls.Location location) {
        BackupCalls.Location withoutKey =
                new BackupCalls.Location(location.address(), location.endpoint(), "", "", "", location.series());
        return agent(node)
                .call("check", withoutKey, BackupCalls.Ability.class)
                .completeOnTimeout(new BackupCalls.Ability("it does not answer"), CHECK_SECONDS, TimeUnit.SECONDS)
                .thenAccept(ability -> {
                    if (!ability.obstacle().isEmpty()) {
                        throw new ApiError(409, "node " + node.host() + ": " + ability.obstacle());
                    }
                });
    }

    @Override
    public CompletableFuture<BackupCalls.Taken> take(Node node, BackupCalls.Take order) {
        // A listing tells the agent which volumes of its engine the masters have adopted.
        return session(
                () -> {
                    var _ = catalog.find(PathId.ROOT, false, node.id()::equals).join();
                    return agent(node).open("backup", order);
                },
                BackupCalls.Taken.class);
    }

    @Override
    public CompletableFuture<BackupCalls.Snapshots> snapshots(BackupCalls.Repository repository) {
        return nodes().thenCompose(all -> {
            CompletableFuture<Node> able = CompletableFuture.failedFuture(
                    new ApiError(409, "no node is connected that could read the backups"));
            for (Node node : all.subList(0, Math.min(all.size(), READERS_TRIED))) {
                able = able.exceptionallyCompose(
                        failure -> check(node, repository.location()).thenApply(done -> node));
            }
            return able.thenCompose(
                    node -> session(() -> agent(node).open("snapshots", repository), BackupCalls.Snapshots.class));
        });
    }

    @Override
    public CompletableFuture<BackupCalls.Finding> readBack(Node node, BackupCalls.ReadBack order) {
        return session(() -> agent(node).open("read-back", order), BackupCalls.Finding.class);
    }

    private AgentVolumes agent(Node node) {
        return catalog.agent(node.id(), node.host());
    }

    private static <T> CompletableFuture<T> session(
            Supplier<CompletableFuture<AgentVolumes.Session>> opener, Class<T> answer) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Daemons.start("volume-backup", () -> {
            try (AgentVolumes.Session session = opener.get().join()) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                long next = 0;
                while (!result.isDone()) {
                    long from = next;
                    AgentVolumes.Output output = RETRY.call(
                            () -> session.read(from).join(),
                            failure -> !(Failures.cause(failure) instanceof ApiError ended && ended.status() == 422));
                    bytes.writeBytes(output.bytes());
                    next = output.next();
                    if (output.exitCode() != null) {
                        result.complete(JsonCodec.PLAIN.read(bytes.toByteArray(), answer));
                    }
                }
            } catch (RuntimeException e) {
                result.completeExceptionally(Failures.cause(e));
            }
        });
        return result;
    }
}

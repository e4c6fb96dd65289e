package io.slipway.volumes.backups;

import io.slipway.mesosapi.agent.BackupCalls;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The volumes of a cluster, and the agents that work on their backups. No method blocks. */
public interface DataNodes {
    /** An agent. */
    record Node(String id, String host) {}

    CompletableFuture<List<DataVolume>> volumes();

    /** Returns the connected agents. */
    CompletableFuture<List<Node>> nodes();

    /** Fails with the reason if the agent cannot take backups. */
    CompletableFuture<?> check(Node node, BackupCalls.Location location);

    /** Cancelling the result ends the backup. */
    CompletableFuture<BackupCalls.Taken> take(Node node, BackupCalls.Take order);

    /** Cancelling the result ends it. */
    CompletableFuture<BackupCalls.Finding> readBack(Node node, BackupCalls.ReadBack order);

    /** Asks any agent that can read the repository. */
    CompletableFuture<BackupCalls.Snapshots> snapshots(BackupCalls.Repository repository);
}

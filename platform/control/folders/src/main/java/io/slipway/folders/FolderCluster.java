package io.slipway.folders;

import io.slipway.folders.ledger.Contents;
import io.slipway.marathonapi.PathId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The other components of the leader. All calls fail on a follower. */
public interface FolderCluster {
    /** Completes on no event loop, because its readers may hash many objects. */
    CompletableFuture<Contents> contents();

    /** Goes on with deleting all at and below a path, with its data. Returns what is left for now, in words. */
    CompletableFuture<List<String>> clear(PathId path);
}

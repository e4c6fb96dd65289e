package io.slipway.access.teamsetup;

import io.slipway.marathonapi.PathId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What a team leaves in other components and on the agents. Every change can be repeated. */
public interface TeamRemains {
    /**
     * The team's data that the removal of its group does not delete, in words.
     *
     * @param unrecorded folders of volumes that the masters have no record of
     * @param foreign host paths and volumes of engines, which are never deleted
     */
    record Data(List<String> unrecorded, List<String> foreign) {}

    /** Asks the connected agents. */
    CompletableFuture<Data> data(PathId team);

    /** Deletes the {@link Data#unrecorded} folders. */
    CompletableFuture<Void> deleteUnrecorded(PathId team);

    /** Drops its versions, ended tasks, sandboxes, receivers and silences. Returns what stays, in sentences. */
    CompletableFuture<List<String>> forget(PathId team);
}

package io.slipway.scheduler.inplace;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The volumes whose users must not start, because they are being copied or exchanged. Holds are not in the log: a new
 * leader starts these users on the data that they had, and the work that needed the hold fails. Thread-safe.
 */
public final class VolumeHolds {
    /** Each completes when the jobs know of the hold. By identity, so that a refused one cannot end its equal. */
    private final Map<Hold, CompletableFuture<?>> holds = Collections.synchronizedMap(new IdentityHashMap<>());

    /**
     * A hold.
     *
     * @param app that of the volume that it was asked for, like the index
     * @param volumes their ids
     * @param reason such as "its volume is being moved"
     */
    public record Hold(PathId app, int index, Set<String> volumes, String reason) {}

    /**
     * Puts a hold in force.
     *
     * @param settled completes when no launch is under way that was decided before
     * @throws ApiError if another one has one of its volumes
     */
    public void add(Hold hold, Supplier<CompletableFuture<?>> settled) {
        Map<String, String> others = reasons();
        hold.volumes().stream().filter(others::containsKey).findFirst().ifPresent(id -> {
            throw new ApiError(409, id + " is being copied already; try again when that has ended");
        });
        holds.put(hold, new CompletableFuture<>());
        holds.replace(hold, settled.get());
    }

    /** Whether it is in force. */
    public boolean has(Hold hold) {
        return holds.containsKey(hold);
    }

    /** Whether all launches from before the hold are known. */
    public boolean isSettled(Hold hold) {
        CompletableFuture<?> settled = holds.get(hold);
        return settled != null && settled.isDone();
    }

    /** Ends it. */
    public void remove(Hold hold) {
        holds.remove(hold);
    }

    /** The reason for each volume that is held now, by its id. */
    public Map<String, String> reasons() {
        Map<String, String> all = new HashMap<>();
        holds.forEach((hold, settled) -> hold.volumes().forEach(id -> all.put(id, hold.reason())));
        return all;
    }
}

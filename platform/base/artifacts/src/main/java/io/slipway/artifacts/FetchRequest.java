package io.slipway.artifacts;

import io.slipway.runtime.web.ServerCheck;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything to fetch for one task.
 *
 * @param items fetched in this order
 * @param sandbox an existing folder
 * @param locks the base address of lock files, which are found there by their SHA-256; ends in a slash (a front door's
 *     {@code /package/locks/}); null if there is none: then a lock must be in the cache
 * @param token sent to that address only, as {@code Authorization: token=}; null if none is needed
 * @param asUser a command prefix that runs a program as the task's user, who must have read access to local files;
 *     empty if that is the fetcher's own user
 * @param servers decides about the addresses that the task has chosen, and where they redirect to
 */
public record FetchRequest(
        List<FetchItem> items,
        Path sandbox,
        @Nullable URI locks,
        @Nullable String token,
        List<String> asUser,
        ServerCheck servers) {
    /** Copies. */
    public FetchRequest {
        items = List.copyOf(items);
        asUser = List.copyOf(asUser);
    }

    /** For a task that may reach every server. */
    public FetchRequest(
            List<FetchItem> items, Path sandbox, @Nullable URI locks, @Nullable String token, List<String> asUser) {
        this(items, sandbox, locks, token, asUser, ServerCheck.NONE);
    }

    /** For a task of the fetcher's own user. */
    public FetchRequest(List<FetchItem> items, Path sandbox, @Nullable URI locks, @Nullable String token) {
        this(items, sandbox, locks, token, List.of());
    }

    /** Without a token. */
    public FetchRequest(List<FetchItem> items, Path sandbox, @Nullable URI locks) {
        this(items, sandbox, locks, null);
    }

    @Override
    public String toString() {
        return items + " into " + sandbox;
    }
}

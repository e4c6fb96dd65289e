package io.slipway.access.teams;

import io.slipway.marathonapi.PathId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The previews that are kept apart from their teams. Thread-safe. */
public interface PreviewPaths {

    /** Their paths, as this master knows them. The set is replaced when it changes. */
    Set<PathId> paths();

    /** Whether that is the state of the whole log. */
    boolean isCurrent();

    /** In words, what is at a path and belongs to no such preview. Fails unless this master leads. */
    CompletableFuture<List<String>> othersAt(PathId path);
}

package io.slipway.agent.container;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What a container engine knows about images. Thread-safe; futures fail with a {@link LaunchException}. */
public interface ImageCatalog {
    /**
     * An image in the engine.
     *
     * @param names with tags, or else digests
     * @param containers how many containers have it
     */
    record Image(String id, List<String> names, long bytes, Instant created, long containers) {}

    /**
     * What a registry says about an image.
     *
     * @param problem empty if the engine can pull it
     * @param digest empty if the registry does not provide it
     * @param present whether the engine has an image of this name
     */
    record Check(String problem, String digest, List<String> platforms, boolean present) {}

    /**
     * A tag of a release.
     *
     * @param force whether only the registry counts
     * @param alone whether the cluster has no other engine, so that a copy that a user has put here counts
     * @param logins a Docker configuration to try before that of the agent
     */
    record Tag(String image, boolean force, boolean alone, Optional<String> logins) {
        @Override
        public String toString() {
            return image;
        }
    }

    /**
     * The image that a tag means.
     *
     * @param digest empty if it is not known; the id of a local image
     * @param local whether it is the engine's own
     * @param aliases the id and all digests of the engine's copy
     * @param unused whether no running container has it
     */
    record Resolved(String problem, String digest, boolean local, List<String> aliases, boolean unused) {}

    /** Finds the image in the engine if it was built or loaded there, and otherwise asks its registry. */
    CompletableFuture<Resolved> resolve(Tag tag);

    CompletableFuture<List<Image>> list();

    /** Deletes the images that this agent has put into the engine and that no container has. Returns their names. */
    CompletableFuture<List<String>> prune();

    /**
     * Asks the image's registry as a pull would, without pulling.
     *
     * @param logins a Docker configuration to try before that of the agent; null for none
     */
    CompletableFuture<Check> check(String image, @Nullable String logins);

    /** The paths that an image declares as volumes. It is pulled with the logins of the agent if it is missing. */
    CompletableFuture<List<String>> volumes(String image);

    /** Gets an image as the start of a task with this sandbox would. */
    CompletableFuture<Void> pull(String image, boolean force, Path sandbox, ImageSource source);
}

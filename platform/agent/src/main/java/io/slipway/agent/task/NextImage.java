package io.slipway.agent.task;

import io.slipway.agent.container.ImageCatalog;
import io.slipway.agent.container.MovedVolume;
import io.slipway.mesosapi.ImageVolume;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The image for the successor of a running task.
 *
 * @param logins a Docker configuration to try first; null for none
 * @param labels of the successor
 * @param volumes null if the successor inherits no volumes of images
 */
public record NextImage(
        String task,
        String image,
        boolean force,
        @Nullable String logins,
        Map<String, String> labels,
        @Nullable Paths volumes) {

    /**
     * @param inherited where the successor gets the volumes of earlier images
     * @param mounted where its definition mounts something
     */
    public record Paths(List<String> inherited, List<String> mounted) {}

    /** Fails as the start of the successor would, so that the running task is not stopped for it. */
    CompletableFuture<Void> checkVolumes(ImageCatalog images) {
        Paths paths = volumes;
        if (paths == null) {
            return CompletableFuture.completedFuture(null);
        }
        return images.volumes(image).thenAccept(found -> {
            List<String> declared = found.stream().map(MovedVolume::normal).toList();
            List<String> fresh = declared.stream()
                    .filter(path -> ImageVolume.isKept(path, label -> labels.getOrDefault(label, "")))
                    .filter(path -> !paths.inherited().contains(path))
                    .filter(path ->
                            paths.mounted().stream().map(MovedVolume::normal).noneMatch(path::equals))
                    .toList();
            MovedVolume.refuse(declared, fresh, paths.inherited());
        });
    }
}

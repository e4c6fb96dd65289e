package io.slipway.agent.container;

import java.nio.file.Path;
import java.util.List;

/** Finds an image that expects its data at another path than the earlier images of its app. Pure. */
public final class MovedVolume {
    private MovedVolume() {}

    /**
     * @param declared the paths of the image's {@code VOLUME}s
     * @param fresh those that would get an empty volume
     * @param inherited the paths of the volumes of earlier images
     * @throws IllegalArgumentException with a message for users
     */
    public static void refuse(List<String> declared, List<String> fresh, List<String> inherited) {
        for (String earlier : inherited) {
            if (!fresh.isEmpty() && !declared.contains(earlier)) {
                throw new IllegalArgumentException("its image has a new, empty VOLUME at " + fresh.getFirst()
                        + ", and none at " + earlier + ", where its data is. Roll back; or give that data a name with"
                        + " 'slipway volume name', and mount it where the image expects it; or add 'scratch: ["
                        + earlier + "]' to do without it");
            }
        }
    }

    /** A path as mounts are compared by. */
    public static String normal(String path) {
        return Path.of("/").resolve(path).normalize().toString();
    }
}

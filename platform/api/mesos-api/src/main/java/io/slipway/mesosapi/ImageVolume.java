package io.slipway.mesosapi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The volume that an agent has created for a {@code VOLUME} of a task's image. Only the agent sees the image, so each
 * status update of that task names the volume in a label, and the scheduler gives it to the instance's later tasks.
 *
 * @param path where the container has it
 * @param id its id among the volumes of the cluster
 * @param engine the volume of the container engine that has the data
 */
public record ImageVolume(String path, String id, String engine) {
    /** The label of an app or pod with the paths whose content it does not need again, separated by commas. */
    public static final String SCRATCH_LABEL = "SLIPWAY_SCRATCH";

    /** In an id, what precedes the {@link #shortName} of the first image, a colon and the path. */
    public static final String MARK = "image:";

    private static final String STATUS_LABEL = "SLIPWAY_IMAGE_VOLUME:";
    private static final Pattern TEMPORARY = Pattern.compile("(/var)?/(tmp|run|log|cache)(/.*)?");

    /** Returns the volumes that the labels of a status update name. */
    public static List<ImageVolume> in(Map<String, String> labels) {
        return labels.isEmpty()
                ? List.of()
                : labels.entrySet().stream()
                        .filter(label ->
                                isLabel(label.getKey()) && label.getValue().contains(" "))
                        .map(label -> {
                            String[] names = label.getValue().split(" ", 2);
                            return new ImageVolume(label.getKey().substring(STATUS_LABEL.length()), names[1], names[0]);
                        })
                        .toList();
    }

    /** Returns whether a label of a status update names such a volume. */
    public static boolean isLabel(String name) {
        return name.startsWith(STATUS_LABEL);
    }

    /** Returns the label of a status update that names this volume. */
    public Map.Entry<String, String> label() {
        return Map.entry(STATUS_LABEL + path, engine + " " + id);
    }

    /**
     * Returns whether a {@code VOLUME} at this path gets a volume.
     *
     * @param labels returns the value of a label of the app or pod, or an empty text
     */
    public static boolean isKept(String path, UnaryOperator<String> labels) {
        return !isTemporary(path) && !isScratch(path, labels) && !"true".equals(labels.apply("SLIPWAY_MOVABLE"));
    }

    /** Returns whether the labels of an app or pod declare this path, or a folder above it, as scratch space. */
    public static boolean isScratch(String path, UnaryOperator<String> labels) {
        return Stream.of(labels.apply(SCRATCH_LABEL).split(","))
                .map(String::strip)
                .filter(folder -> !folder.isEmpty())
                .anyMatch(folder -> (path + "/").startsWith(folder.endsWith("/") ? folder : folder + "/"));
    }

    /** Returns whether a path is by convention for temporary files, caches or logs. */
    public static boolean isTemporary(String path) {
        return TEMPORARY.matcher(path).matches();
    }

    /** Returns the path in the container at which a parameter of Docker mounts something. */
    public static Optional<String> pathOfParameter(String key, String value) {
        String[] parts = value.split(":", -1);
        return Optional.of(parts[key.equals("tmpfs") || parts.length == 1 ? 0 : 1].replaceFirst("/+$", ""))
                .filter(any -> key.matches("v|volume|tmpfs"));
    }

    /** Returns the name of an image without registry, owner, tag and digest. */
    public static String shortName(String image) {
        return image.replaceFirst("@.*", "").replaceFirst(".*/", "").replaceFirst(":.*", "");
    }

    /** Returns a path as ids of volumes have it. */
    public static String flat(String path) {
        return path.contains("/") ? path.replace("%", "%25").replace("~", "%7E").replace('/', '~') : path;
    }
}

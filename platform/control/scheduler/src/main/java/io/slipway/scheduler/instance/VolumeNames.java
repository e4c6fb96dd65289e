package io.slipway.scheduler.instance;

import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.mesosapi.PersistentVolume;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ids of persistent volumes, and their names in sandboxes. Pure. */
public final class VolumeNames {
    private static final String LINK = ".volume";
    private static final Pattern ID = Pattern.compile("[a-z0-9._-]*#(.+)#(named|\\d{1,9})-[0-9a-f]{8}");
    private static final Pattern OF_IMAGE = Pattern.compile("[^#]*#" + ImageVolume.MARK + "([^:#]*):[^~#]*~.*");
    private static final String HIDDEN = ".volume-";

    private VolumeNames() {}

    /** @param unique differs from that of all earlier volumes of this instance and path */
    public static String id(PathId app, String containerPath, int index, String unique) {
        return app.safe() + "#" + ImageVolume.flat(containerPath) + "#" + (index < 0 ? "named" : index) + "-" + unique;
    }

    /** What an id says about its volume; the reverse of {@link #id}. */
    public record Parts(PathId app, String containerPath, int index) {}

    /** Empty for other names of folders, such as that of the content before a restore. */
    public static Optional<Parts> parse(String id) {
        Matcher parts = ID.matcher(id);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String flat = parts.group(1);
        String path = isOfImage(id)
                ? absolute(flat.substring(ImageVolume.MARK.length() + image(id).length() + 1))
                : flat.startsWith("~") ? absolute(flat) : flat;
        return Optional.of(new Parts(
                appOf(id),
                path,
                parts.group(2).equals("named") ? VolumeLocation.NO_INSTANCE : Integer.parseInt(parts.group(2))));
    }

    /** Whether this is the id of a volume that was created for the {@code VOLUME} of an image. */
    public static boolean isOfImage(String id) {
        return id.contains(ImageVolume.MARK) && OF_IMAGE.matcher(id).matches();
    }

    /** The short name of the image that such a volume was created for. */
    public static String image(String id) {
        return OF_IMAGE.matcher(id).replaceFirst("$1");
    }

    private static String absolute(String flat) {
        return flat.replace('~', '/').replace("%7E", "~").replace("%25", "%");
    }

    /** The app in the id of a volume; the root if it names none. */
    public static PathId appOf(String id) {
        return id.matches("(?s)[a-z0-9][a-z0-9._-]*#.*") ? PathId.fromSafe(id.split("#", 2)[0]) : PathId.ROOT;
    }

    /** The link to a volume in the sandbox. That of an absolute path is hidden, and mounted at this path. */
    public static String link(String containerPath) {
        return containerPath.startsWith("/") ? LINK + ImageVolume.flat(containerPath) : containerPath;
    }

    /** A volume of an app as its task has it. */
    public static PersistentVolume linked(PersistentVolume volume) {
        return new PersistentVolume(volume.persistenceId(), link(volume.containerPath()), volume.sizeMb());
    }

    /** The reverse of {@link #linked}. */
    public static PersistentVolume defined(PersistentVolume volume) {
        String link = volume.containerPath();
        return link.startsWith(LINK + "~")
                ? new PersistentVolume(volume.persistenceId(), absolute(link.substring(LINK.length())), volume.sizeMb())
                : volume;
    }

    /** A volume of a pod as its first task has it. The link must not take a name at which the volume is mounted. */
    public static PersistentVolume hidden(PersistentVolume volume) {
        return new PersistentVolume(volume.persistenceId(), HIDDEN + volume.containerPath(), volume.sizeMb());
    }

    /** The reverse of {@link #hidden}. */
    public static PersistentVolume shown(PersistentVolume volume) {
        return new PersistentVolume(
                volume.persistenceId(), volume.containerPath().substring(HIDDEN.length()), volume.sizeMb());
    }
}

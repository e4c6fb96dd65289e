package io.slipway.scheduler.instance;

import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.PersistentVolume;

/** The ids of persistent volumes, and their names in sandboxes. Pure. */
public final class VolumeNames {
    private static final String LINK = ".volume";
    private static final String HIDDEN = ".volume-";

    private VolumeNames() {}

    /** @param unique differs from that of all earlier volumes of this instance and path */
    public static String id(PathId app, String containerPath, int index, String unique) {
        return app.safe() + "#" + flat(containerPath) + "#" + index + "-" + unique;
    }

    /** The app in the id of a volume; the root if it names none. */
    public static PathId appOf(String id) {
        return id.matches("(?s)[a-z0-9][a-z0-9._-]*#.*") ? PathId.fromSafe(id.split("#", 2)[0]) : PathId.ROOT;
    }

    /** The link to a volume in the sandbox. That of an absolute path is hidden, and mounted at this path. */
    public static String link(String containerPath) {
        return containerPath.startsWith("/") ? LINK + flat(containerPath) : containerPath;
    }

    /** A volume of an app as its task has it. */
    public static PersistentVolume linked(PersistentVolume volume) {
        return new PersistentVolume(volume.persistenceId(), link(volume.containerPath()), volume.sizeMb());
    }

    /** The reverse of {@link #linked}. */
    public static PersistentVolume defined(PersistentVolume volume) {
        String link = volume.containerPath();
        return link.startsWith(LINK + "~")
                ? new PersistentVolume(
                        volume.persistenceId(),
                        link.substring(LINK.length())
                                .replace('~', '/')
                                .replace("%7E", "~")
                                .replace("%25", "%"),
                        volume.sizeMb())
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

    private static String flat(String path) {
        return path.startsWith("/")
                ? path.replace("%", "%25").replace("~", "%7E").replace('/', '~')
                : path;
    }
}

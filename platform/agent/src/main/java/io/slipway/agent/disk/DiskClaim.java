package io.slipway.agent.disk;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.volume.GroupFolders;
import io.slipway.agent.volume.NamedMounts;
import io.slipway.agent.volume.Volumes;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.resources.Resources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A folder that a task writes to, and the size that it has booked for it.
 *
 * @param strict whether the size is a limit. Otherwise it only ranks the task when the disk runs low
 * @param task one that writes there
 */
public record DiskClaim(Path folder, Kind kind, long sizeBytes, boolean strict, TaskInfo task) {
    /** What each pod books without asking for it. */
    private static final long POD_DEFAULT_MB = 10;

    /** What a named volume, or one of a Compose file, books if nobody has chosen a size. */
    private static final long VOLUME_DEFAULT_MB = 256;

    /** What the folder is. A sandbox includes the writable layer of its container. */
    public enum Kind {
        SANDBOX,
        SHARED_FOLDER,
        VOLUME
    }

    /** All claims of a task. No IO. */
    public static List<DiskClaim> of(TaskRecord record, GroupFolders folders) {
        TaskInfo task = record.task();
        List<DiskClaim> all = new ArrayList<>();
        long mb = task.resources().milli(Resources.DISK) / 1000;
        for (PersistentVolume volume : task.volumes()) {
            mb -= volume.sizeMb();
            boolean chosen =
                    volume.sizeMb() != VOLUME_DEFAULT_MB || !task.labels().containsKey("SLIPWAY_COMPOSE_SERVICE");
            Volumes.Place place = Volumes.Place.of(record.frameworkId(), volume, task.resources());
            all.add(volume(folders.volumes().folder(place), volume.sizeMb(), chosen, task));
        }
        new NamedMounts(folders.volumes(), task).folders().forEach((volume, folder) -> {
            if (writes(task, volume)) {
                boolean chosen = NamedMounts.knowsSize(volume) && volume.sizeMb() != VOLUME_DEFAULT_MB;
                all.add(volume(folder, volume.sizeMb(), chosen, task));
            }
        });
        boolean declared = mb > (task.group() == null ? 0 : POD_DEFAULT_MB);
        all.add(new DiskClaim(record.sandbox(), Kind.SANDBOX, Math.max(0, mb) << 20, declared, task));
        folders.of(record).ifPresent(shared -> all.add(new DiskClaim(shared, Kind.SHARED_FOLDER, 0, false, task)));
        return all;
    }

    /** The caches of builds are meant to outgrow their size until they are trimmed. */
    private static DiskClaim volume(Path folder, long sizeMb, boolean chosen, TaskInfo task) {
        boolean cache = task.buildsImages() || task.labels().containsKey(TaskInfo.BUILD_AGENT_LABEL);
        return new DiskClaim(folder, Kind.VOLUME, sizeMb << 20, chosen && sizeMb > 0 && !cache, task);
    }

    private static boolean writes(TaskInfo task, ContainerInfo.Source volume) {
        return task.container() != null
                && task.container().mounts().stream()
                        .anyMatch(mount -> mount.source().equals(volume) && !mount.readOnly());
    }

    /** The claim of two tasks on one folder. The tasks of an executor share its sandbox, and their sizes add up. */
    DiskClaim and(DiskClaim other) {
        long size = kind == Kind.SANDBOX ? sizeBytes + other.sizeBytes : Math.max(sizeBytes, other.sizeBytes);
        return new DiskClaim(folder, kind, size, strict || other.strict, task);
    }

    boolean isExceededBy(long usedBytes) {
        return strict && usedBytes > sizeBytes;
    }

    /** The use, the size and the remedy, for the owner of the task. */
    String describe(long usedBytes) {
        String what = switch (kind) {
            case SANDBOX ->
                task.container() == null || task.container().image() == null
                        ? "its sandbox holds "
                        : "its sandbox and container hold ";
            case SHARED_FOLDER -> "the shared folders of its pod hold ";
            case VOLUME -> "its volume holds ";
        };
        return what + mebibytes(usedBytes) + " MiB"
                + (sizeBytes == 0 ? " without a size" : " of " + mebibytes(sizeBytes) + " MiB") + "; "
                + remedy(usedBytes);
    }

    /** How to give it twice as much. */
    public String remedy(long usedBytes) {
        long mb = 2 * mebibytes(Math.max(usedBytes, sizeBytes));
        Optional<TaskOwner> owner = TaskOwner.ofTask(task.taskId().value());
        String id = owner.map(TaskOwner::id).orElse("");
        String name = task.labels().get("DCOS_PACKAGE_NAME");
        if (owner.isEmpty() || task.taskId().value().contains("@")) {
            return "give it " + mb + " MiB of disk in the settings of its framework";
        }
        if (kind == Kind.VOLUME && name != null) {
            return "raise the package's option for it, as with 'slipway package update " + name + " --app-id " + id
                    + " --set node.disk=" + mb + "'";
        }
        if (kind == Kind.SANDBOX && name != null && task.group() == null) { // a package has no file
            return "give it more with 'slipway app update " + id + " disk=" + mb + "'";
        }
        String field = kind == Kind.SANDBOX ? "disk: " : kind == Kind.VOLUME ? "its size: " : "a volume of size: ";
        return "set " + field + mb + " in the file of " + id + ", and run 'slipway deploy -f FILE'";
    }

    private static long mebibytes(long bytes) {
        return (bytes + (1 << 20) - 1) >> 20;
    }
}

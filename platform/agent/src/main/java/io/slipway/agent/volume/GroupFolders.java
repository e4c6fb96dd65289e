package io.slipway.agent.volume;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.ContainerKind;
import io.slipway.agent.sandbox.PathNames;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ContainerInfo.Mount;
import io.slipway.mesosapi.ContainerInfo.Source;
import io.slipway.mesosapi.TaskGroup;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The folders that the tasks of a {@link TaskGroup} share. They are deleted like sandboxes, some time after the last of
 * these tasks has ended, unless they are persistent volumes. A folder belongs to the user of the task that was started
 * last.
 */
public record GroupFolders(Sandboxes sandboxes, Volumes volumes) {
    /** The folder with all that the task's group shares; empty when it is not one of a group. */
    public Optional<Path> of(TaskRecord record) {
        @Nullable TaskGroup group = record.task().group();
        return group == null
                ? Optional.empty()
                : Optional.of(sandboxes.ofGroup(record.task().agentId(), record.frameworkId(), group.id()));
    }

    /** The shared folders that the task uses. */
    public List<Path> sharedBy(TaskRecord record) {
        return List.copyOf(byMount(record).values());
    }

    /** The task's container, in which shared folders at absolute paths are mounts of this machine's folders. */
    public ContainerInfo mounted(TaskRecord record, ContainerInfo container) {
        Map<Mount, Path> folders = byMount(record);
        return container.withMounts(container.mounts().stream()
                .map(mount ->
                        folders.containsKey(mount) && mount.containerPath().startsWith("/")
                                ? new Mount(
                                        mount.containerPath(),
                                        mount.readOnly(),
                                        new Source.HostPath(String.valueOf(folders.get(mount))))
                                : mount)
                .toList());
    }

    /**
     * Creates the shared folders that do not exist, and links those with relative paths into the sandbox. Blocks.
     *
     * @throws IllegalArgumentException for an invalid container path; the message is for the task's owner
     */
    public void link(TaskRecord record) throws IOException {
        for (Map.Entry<Mount, Path> shared : byMount(record).entrySet()) {
            String path = shared.getKey().containerPath();
            if (shared.getKey().source() instanceof Source.GroupFolder kept && kept.volume() != null) {
                volumes.provide(
                        record.task().agentId(), new Volumes.Place(record.frameworkId(), kept.volume(), kept.disk()));
            }
            if (path.startsWith("/") && ContainerKind.of(record.task()) != ContainerKind.PROCESS) {
                create(shared.getValue());
                continue;
            }
            if (!CommandSecrets.isFile(path)) {
                throw new IllegalArgumentException(
                        "container volume '" + path + "' must have a path relative to the sandbox, such as data");
            }
            create(shared.getValue());
            Sandboxes.link(record.sandbox(), path, shared.getValue(), "container volume '" + path + "'");
        }
    }

    private static void create(Path folder) throws IOException {
        Files.createDirectories(folder.resolveSibling(""));
        try {
            Files.createDirectory(folder);
            Sandboxes.closeToOthers(folder);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder)) { // else another task of the group has created it
                throw e;
            }
        }
    }

    /** Without a group, as in a checkpoint of a task that was refused, nothing is shared. */
    private Map<Mount, Path> byMount(TaskRecord record) {
        @Nullable ContainerInfo container = record.task().container();
        Map<Mount, Path> folders = new LinkedHashMap<>();
        if (container != null) {
            of(record).ifPresent(root -> {
                for (Mount mount : container.mounts()) {
                    if (mount.source() instanceof Source.GroupFolder shared) {
                        folders.put(
                                mount,
                                shared.volume() == null
                                        ? root.resolve(PathNames.fit(shared.path()))
                                        : volumes.folder(new Volumes.Place(
                                                record.frameworkId(), shared.volume(), shared.disk())));
                    }
                }
            });
        }
        return folders;
    }
}

package io.slipway.agent.container.docker;

import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Owner;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.staging.FileTools;
import io.slipway.agent.staging.ForeignFiles;
import io.slipway.agent.staging.SharedFolder;
import io.slipway.agent.staging.StagedVolume;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the user of a container write to its folders, also if the agent is not root. Blocks. */
record FolderOwner(ForeignFiles files, Owner owner) {
    private static final Logger LOG = LoggerFactory.getLogger(FolderOwner.class);

    void giveAll(ContainerSpec spec) throws IOException {
        giveOrOpen(spec.sandbox(), () -> owner.give(spec.sandbox()));
        for (Path folder : spec.folders()) {
            if (SharedFolder.isTaken(folder) || (SharedFolder.isShared(folder) && spec.onlyReads(folder))) {
                continue;
            }
            if (StagedVolume.isPersistent(folder)) {
                giveVolume(folder, () -> owner.giveUnlessOwned(folder));
            } else {
                giveOrOpen(folder, () -> owner.giveUnlessOwned(folder));
            }
        }
    }

    /** Creates the folder if it is missing. */
    void giveNew(Path folder) {
        giveVolume(folder, () -> owner.give(Files.createDirectories(folder)));
    }

    private void giveVolume(Path folder, ForeignFiles.Change giving) {
        try {
            files.change(giving, folder, "chown", "-hR", owner.uid() + ":" + owner.gid(), folder.toString());
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("cannot give the volume {} to user {}: {}", folder, owner.uid(), e.toString());
        }
    }

    /**
     * An agent that is not root keeps the folders that it writes to itself. It opens them to all users of the
     * container, and closes the folder above to those of the machine.
     */
    private void giveOrOpen(Path folder, ForeignFiles.Change giving) throws IOException {
        try {
            giving.make();
        } catch (FileSystemException e) {
            if (Sandboxes.canSwitchUsers()) {
                LOG.warn("cannot give {} to user {}: {}", folder, owner.uid(), e.toString());
                return;
            }
            Sandboxes.keepToAgent(folder.resolveSibling(""));
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
            // It fails for what another container of the pod has written.
            FileTools.own()
                    .read(folder, List.of("chmod", "-R", "go+rX", folder.toString()), OutputStream.nullOutputStream())
                    .atMost(1);
        }
    }
}

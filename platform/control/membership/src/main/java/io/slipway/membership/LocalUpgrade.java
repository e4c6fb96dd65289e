package io.slipway.membership;

import io.slipway.replication.FormatLevel;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finalizes the upgrade of a cluster that runs in one process, where no node can have another version. */
public final class LocalUpgrade {
    private static final Logger LOG = LoggerFactory.getLogger(LocalUpgrade.class);

    private LocalUpgrade() {}

    /**
     * Raises the format level of an older log, after writing a backup for the previous release into {@code home}. If
     * that file cannot be written, the log keeps its level until the next start. Blocks; this process must lead.
     */
    public static void complete(RaftLog log, Path home) {
        int level = log.formatLevel();
        if (level == FormatLevel.LATEST) {
            return;
        }
        Path folder = home.resolve("backups");
        Path file = folder.resolve("format-level-" + level + ".backup");
        byte[] backup = log.backup().join();
        try {
            Files.setPosixFilePermissions(
                    Files.createDirectories(folder), PosixFilePermissions.fromString("rwx------")); // it has secrets
            WholeFile.write(file, out -> out.write(backup));
        } catch (IOException e) {
            LOG.warn(
                    "the log stays at format level {}, because the backup {} cannot be written: {}",
                    level,
                    file,
                    e.toString());
            return;
        }
        log.raiseFormatLevel().join();
        LOG.info("raised the log to format level {}; the previous release can restore {}", log.formatLevel(), file);
    }
}

package io.slipway.replication.raft;

import io.slipway.replication.LogException;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises a log whose format level is too low for the components, on a new leader that has not told them yet. Blocks.
 *
 * <p>It asks the members for their versions, writes a backup, and appends the level. Only that one entry changes the
 * log, so after an interruption the next leader either finds it or begins again. A member that does not answer is not
 * waited for: the cluster would stand still meanwhile, and a version that cannot read the entry stops at it.
 *
 * @param level the lowest at which components may decide
 * @param backups the folder for the backup
 */
record LevelMigration(RaftLogConfig config, int level, Path backups) {
    private static final Logger LOG = LoggerFactory.getLogger(LevelMigration.class);

    /**
     * Returns when the level is appended, which has no effect if this member no longer leads in {@code term}. It must
     * not wait for the answer: that comes on an event loop, which may itself wait for the start of the log.
     *
     * @throws LogException if a member is too old or the backup cannot be written; the log keeps its level then
     */
    void run(long term, CommitPipeline pipeline, Membership members) {
        LOG.info("raising the log from format level {} to {}: asking the masters", pipeline.formatLevel(), level);
        members.refuseOld();
        Backup backup = Backup.of(config.cluster(), pipeline.replay(), pipeline.key());
        int found = StoredLevel.of(backup.snapshot());
        if (found >= level) {
            return; // another leader was faster
        }
        Path file = backups.resolve("format-level-" + found + ".backup");
        LOG.info("raising the log from format level {} to {}: writing the backup {}", found, level, file);
        save(backup.encode(Optional.of(config.cipher())), file, found);
        var _ = pipeline.raiseLevel(term, level)
                .thenRun(
                        () -> LOG.info("raised the log to format level {}; {} has the state from before", level, file));
    }

    private void save(byte[] backup, Path file, int found) {
        try {
            Files.setPosixFilePermissions(
                    Files.createDirectories(backups), PosixFilePermissions.fromString("rwx------")); // it has secrets
            WholeFile.replace(file, WholeFile.PRIVATE, out -> out.write(backup));
        } catch (IOException e) {
            throw new LogException(
                    "the log has format level " + found + " and must be raised to " + level + ", but the backup " + file
                            + " that comes first cannot be written: " + e + ". Nothing was changed; free some space,"
                            + " or let this user write to that folder",
                    e);
        }
    }
}

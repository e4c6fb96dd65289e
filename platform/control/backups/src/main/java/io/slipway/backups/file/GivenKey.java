package io.slipway.backups.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What {@code --key-file} names: the key of a scheduled backup, or the keys of the log for a plain one.
 *
 * @param log none unless the backup needs them
 */
public record GivenKey(Optional<BackupKey> backup, LogKeyring log) {
    /** @throws BackupException if the key file is not of the kind that the backup needs */
    public static GivenKey of(Optional<Path> keyFile, Path backup) {
        if (keyFile.isEmpty() || !LogKeyUse.isNeededBy(backup)) {
            return new GivenKey(keyFile.map(BackupKey::read), LogKeyring.NONE);
        }
        if (!Files.exists(keyFile.get())) {
            throw new BackupException("the key file " + keyFile.get() + " does not exist");
        }
        return new GivenKey(Optional.empty(), LogKeyring.read(keyFile.get()));
    }
}

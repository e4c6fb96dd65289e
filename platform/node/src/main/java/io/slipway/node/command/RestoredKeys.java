package io.slipway.node.command;

import io.slipway.backups.file.LogKeyUse;
import io.slipway.backups.file.LogKeyring;
import io.slipway.backups.file.OpenedBackup;
import io.slipway.backups.file.TinkLogCipher;
import io.slipway.node.process.NodeException;
import io.slipway.node.settings.LogKeyFile;
import io.slipway.replication.raft.LogCipher;
import io.slipway.runtime.id.Ids;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The keys of a log that is restored. A master keeps those that it has. If it has none and needs some, it gets those
 * that opened the backup, or a new one: a log that was encrypted stays so.
 *
 * @param keys open the backup, and the newest encrypts the log
 * @param creates whether the file has to be written
 */
record RestoredKeys(Path file, LogKeyring keys, boolean creates) {
    /** Changes nothing. @throws BackupException if the backup needs a key that is neither given nor in the file */
    static RestoredKeys of(LogKeyFile target, LogKeyring given, OpenedBackup backup, Path name) {
        LogKeyUse use = LogKeyUse.of(backup.state());
        LogKeyring own = LogKeyring.read(target.path());
        LogKeyring keys = given.plus(own);
        use.check(keys, name.toString());
        boolean creates = own.isEmpty() && (target.configured() || use.key().isPresent());
        return new RestoredKeys(target.path(), creates && keys.isEmpty() ? keys.withNew(Ids.secure()) : keys, creates);
    }

    LogCipher cipher() {
        return new TinkLogCipher(() -> keys, "the file " + file);
    }

    /** @param user of the master, if it is not this one */
    void save(Optional<String> user) throws IOException {
        if (creates) {
            keys.write(file);
            if (user.isPresent()) {
                Files.setOwner(
                        file,
                        file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user.get()));
            }
        }
    }

    /** Undoes {@link #save}. */
    void discard() {
        try {
            if (creates && LogKeyring.read(file).ids().equals(keys.ids())) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new NodeException("cannot delete the unused key file " + file + ": " + e, e);
        }
    }

    Optional<String> note() {
        return Optional.of("Wrote the key of the log to " + file + ". Every master that you add needs a copy.")
                .filter(any -> creates);
    }
}

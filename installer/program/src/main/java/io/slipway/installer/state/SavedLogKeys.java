package io.slipway.installer.state;

import io.slipway.backups.file.LogKeyUse;
import io.slipway.backups.file.LogKeyring;
import io.slipway.runtime.id.Ids;
import java.util.Optional;

/** The keys of the log in the installer's state, from where its backups and a take-over get them. None is dropped. */
public record SavedLogKeys(StateFolder state) {
    private static final String FILE = "log-key";

    /** None if the cluster was never meant to be encrypted. */
    public LogKeyring read() {
        return LogKeyring.parse(
                state.read(FILE).orElse(""), state.path().resolve(FILE).toString());
    }

    /** Adds a new key, unless the newest is not {@code inUse} yet, as after an interrupted run. */
    public void addUnused(Optional<String> inUse) {
        if (read().newest().equals(inUse) || read().isEmpty()) {
            state.write(FILE, read().withNew(Ids.secure()).text());
        }
    }

    /** Adds keys that were found elsewhere. */
    public void adopt(LogKeyring found) {
        if (!read().ids().containsAll(found.ids())) {
            state.write(FILE, read().plus(found).text());
        }
    }

    /**
     * Makes sure that the masters can restore a backup, and encrypt its log again if it was encrypted.
     *
     * @throws io.slipway.backups.file.BackupException if it needs a key that is neither here nor {@code given}
     */
    public void prepareRestore(byte[] backup, String name, LogKeyring given) {
        LogKeyUse use = LogKeyUse.of(backup);
        use.check(read().plus(given), name);
        adopt(given);
        if (use.key().isPresent() && read().isEmpty()) {
            addUnused(Optional.empty());
        }
    }
}

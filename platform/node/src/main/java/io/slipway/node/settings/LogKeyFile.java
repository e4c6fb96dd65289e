package io.slipway.node.settings;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.file.LogKeyring;
import io.slipway.backups.file.TinkLogCipher;
import io.slipway.node.process.NodeException;
import io.slipway.replication.raft.LogCipher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;

/**
 * The file with a master's keys of the log.
 *
 * @param configured whether the setting names it; then a master does not start without it
 */
public record LogKeyFile(Path path, boolean configured) {
    /** The file of the setting, else {@code log.key} in the home, which need not exist. */
    public static LogKeyFile of(Optional<Path> setting, Path home) {
        return new LogKeyFile(setting.orElse(home.resolve("log.key")), setting.isPresent());
    }

    /** @throws NodeException if it cannot be used; a new cluster must not begin unencrypted by mistake */
    public LogCipher open() {
        try {
            if (configured && LogKeyring.read(path).isEmpty()) {
                throw new NodeException("the log-key-file " + path + " is missing or empty. Nothing was changed. Run"
                        + " 'slipway install deploy', or copy it from another master; for a new cluster, create it with"
                        + " 'slipway master encrypt --add-key " + path + "'.");
            }
            if (Files.exists(path) && Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ)) {
                throw new NodeException("all users can read the key file " + path + "; run: chmod 600 " + path);
            }
            return new TinkLogCipher(() -> LogKeyring.read(path), "the file " + path);
        } catch (BackupException | IOException e) {
            throw new NodeException(
                    "cannot use the keys of the log: " + e.getMessage()
                            + (path.startsWith("/run/credentials")
                                    ? ". If systemd cannot pass credentials on this host, as in some containers, set"
                                            + " 'seal-log-key: false' in cluster.yaml"
                                    : ""),
                    e);
        }
    }
}

package io.slipway.backups.file;

import io.slipway.runtime.files.Sha256;
import java.util.HexFormat;

/**
 * The public half of a {@link BackupKey}: it writes backups and cannot open them. Only admins get it, because whoever
 * has it can forge a backup.
 *
 * @param hex an X25519 public key
 */
public record SealingKey(String hex) {
    /** @throws BackupException if it is no key */
    public SealingKey {
        if (!hex.matches("[0-9a-f]{64}")) {
            throw new BackupException("expected the public half of a backup key, as 64 hexadecimal digits");
        }
    }

    /** Names the key in files and messages. */
    public String id() {
        return Sha256.of(hex).substring(0, 12);
    }

    byte[] bytes() {
        return HexFormat.of().parseHex(hex);
    }

    @Override
    public String toString() {
        return id();
    }
}

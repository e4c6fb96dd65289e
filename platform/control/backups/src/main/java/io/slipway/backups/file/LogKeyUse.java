package io.slipway.backups.file;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a plain backup has to do with the key of the log.
 *
 * @param key the id of the key that its log had; empty if that was not encrypted
 * @param needed whether it is encrypted with that key. The state in a scheduled backup is not: it has the backup's key
 */
public record LogKeyUse(Optional<String> key, boolean needed) {
    private static final int ENCRYPTED_SNAPSHOT = 3;
    private static final int DIGEST_BYTES = 32;

    /** Bytes that are no backup have no key; {@link BackupFile#check} refuses them. */
    public static LogKeyUse of(byte[] plain) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(plain))) {
            in.skipNBytes(Long.BYTES + Integer.BYTES);
            in.readUTF();
            in.skipNBytes(Long.BYTES);
            int snapshotBytes = in.readInt();
            in.skipNBytes(Integer.BYTES);
            boolean needed = in.readInt() == ENCRYPTED_SNAPSHOT;
            in.skipNBytes(snapshotBytes - 2L * Integer.BYTES);
            return new LogKeyUse(in.available() > DIGEST_BYTES ? Optional.of(in.readUTF()) : Optional.empty(), needed);
        } catch (IOException e) {
            return new LogKeyUse(Optional.empty(), false);
        }
    }

    /** Whether a file is a plain backup that needs the key of the log. */
    public static boolean isNeededBy(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] magic = in.readNBytes(Long.BYTES);
            return BackupFile.magic(magic) == BackupFile.PLAIN_MAGIC
                    && of(Files.readAllBytes(file)).needed();
        } catch (IOException e) {
            throw new BackupException("cannot read the backup " + file, e);
        }
    }

    /** Says what the backup needs, as the end of a sentence. */
    public String advice() {
        return "the key " + key.orElse("") + " of the log, which is in the masters' log-key-file, and in log-key of the"
                + " installer's state";
    }

    /** @throws BackupException if the backup needs a key that is not among these */
    public void check(LogKeyring keys, String name) {
        if (needed && !keys.ids().contains(key.orElse(""))) {
            throw new BackupException("the backup " + name + " is intact, and encrypted with " + advice()
                    + "; name that file in --key-file"
                    + (keys.isEmpty() ? "" : " (found only " + String.join(", ", keys.ids()) + ")"));
        }
    }
}

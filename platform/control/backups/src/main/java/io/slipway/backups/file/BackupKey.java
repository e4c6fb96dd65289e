package io.slipway.backups.file;

import com.google.crypto.tink.subtle.X25519;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The secret that opens backups: an X25519 private key. It stays with the user. Immutable. */
public final class BackupKey {
    private static final String PREFIX = "slipway-backup-key-";
    private static final Pattern TEXT = Pattern.compile(PREFIX + "([0-9a-f]{12})-([0-9a-f]{64})");
    private static final int FILE_BYTES_MAX = 4096;

    private final byte[] secret;

    private BackupKey(byte[] secret) {
        this.secret = secret;
    }

    /** A new, random key. */
    public static BackupKey generate() {
        return new BackupKey(X25519.generatePrivateKey());
    }

    /** @throws BackupException if the file has no key, or one that was copied wrongly */
    public static BackupKey read(Path file) {
        Matcher text;
        try (InputStream in = Files.newInputStream(file)) {
            text = TEXT.matcher(new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new BackupException("cannot read the key file " + file, e);
        }
        if (!text.find()) {
            throw new BackupException("the file " + file + " has no backup key; expected a complete line " + PREFIX
                    + "..., as 'slipway backup schedule' writes it to a --key-file that does not exist yet");
        }
        BackupKey key = new BackupKey(HexFormat.of().parseHex(text.group(2)));
        if (!key.sealing().id().equals(text.group(1))) {
            throw new BackupException("the key in " + file + " has a wrong character; copy it again");
        }
        return key;
    }

    /** Writes a file that only its owner can read. */
    public void write(Path file) {
        try {
            WholeFile.replacePrivate(
                    file.toAbsolutePath(),
                    PREFIX + sealing().id() + "-" + HexFormat.of().formatHex(secret) + "\n");
        } catch (IOException e) {
            throw new BackupException("cannot write the key file " + file, e);
        }
    }

    /** The half that the cluster gets. */
    public SealingKey sealing() {
        try {
            return new SealingKey(HexFormat.of().formatHex(X25519.publicFromPrivate(secret)));
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("any 32 bytes are a private key", e);
        }
    }

    byte[] sharedSecret(SealingKey other) throws InvalidKeyException {
        return X25519.computeSharedSecret(secret, other.bytes());
    }
}

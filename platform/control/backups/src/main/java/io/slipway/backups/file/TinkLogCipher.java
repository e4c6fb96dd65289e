package io.slipway.backups.file;

import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import io.slipway.replication.raft.LogCipher;
import io.slipway.replication.raft.MissingKeyException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts the log with Tink's streaming AES-256-GCM, which derives a key of its own for each entry and snapshot. New
 * keys in the source need no restart, and a key that was read once stays in memory. Thread-safe.
 */
public final class TinkLogCipher implements LogCipher {
    private static final Logger LOG = LoggerFactory.getLogger(TinkLogCipher.class);
    private static final int KEY_BYTES = 32;

    /** Small, because each entry needs buffers of this size. Part of the format. */
    private static final int SEGMENT_BYTES = 4096;

    private final Supplier<LogKeyring> keys;
    private final String source;
    private LogKeyring seen;

    /** @throws BackupException if the keys cannot be read now */
    public TinkLogCipher(Supplier<LogKeyring> keys, String source) {
        this.keys = keys;
        this.source = source;
        this.seen = keys.get();
    }

    @Override
    public List<String> keys() {
        try {
            LogKeyring now = keys.get();
            synchronized (this) {
                seen = seen.plus(now);
            }
            return now.ids();
        } catch (BackupException e) {
            LOG.warn("this master would not start again: {}", e.getMessage());
            return List.of();
        }
    }

    @Override
    public String source() {
        return source;
    }

    @Override
    public OutputStream encrypting(String key, byte[] header, OutputStream to) throws IOException {
        try {
            return cipher(key).newEncryptingStream(to, header);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    @Override
    public InputStream decrypting(String key, byte[] header, InputStream from) throws IOException {
        try {
            return cipher(key).newDecryptingStream(from, header);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private synchronized AesGcmHkdfStreaming cipher(String key) throws GeneralSecurityException {
        if (seen.secret(key).isEmpty()) {
            keys();
        }
        byte[] secret = seen.secret(key).orElseThrow(() -> new MissingKeyException(key, this));
        return new AesGcmHkdfStreaming(secret, "HmacSha256", KEY_BYTES, SEGMENT_BYTES, 0);
    }
}

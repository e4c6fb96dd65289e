package io.slipway.replication.raft;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/** Encrypts what a log stores, with keys that lie outside its folder. Thread-safe. */
public interface LogCipher {
    /** The ids of the keys that this member would have after a restart, the newest last. */
    List<String> keys();

    /** Where the keys are, for messages. */
    String source();

    /**
     * Encrypts and authenticates; closing the stream completes the ciphertext.
     *
     * @param header is authenticated too, but not written
     * @throws MissingKeyException if it lacks the key
     */
    OutputStream encrypting(String key, byte[] header, OutputStream to) throws IOException;

    /** The reverse. Reading fails with an {@link IOException} if anything was changed or is missing. */
    InputStream decrypting(String key, byte[] header, InputStream from) throws IOException;

    /** Has no key. */
    LogCipher NONE = new LogCipher() {
        @Override
        public List<String> keys() {
            return List.of();
        }

        @Override
        public String source() {
            return "this process";
        }

        @Override
        public OutputStream encrypting(String key, byte[] header, OutputStream to) {
            throw new MissingKeyException(key, this);
        }

        @Override
        public InputStream decrypting(String key, byte[] header, InputStream from) {
            throw new MissingKeyException(key, this);
        }
    };
}

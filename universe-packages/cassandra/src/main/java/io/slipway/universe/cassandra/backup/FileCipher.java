package io.slipway.universe.cassandra.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts a file of a backup. The result is the version 1 in a byte, a random salt, and chunks in AES-256-GCM. Their
 * key is the HMAC-SHA256 of all before them and of the file's name. The nonce of a chunk is its number, and only the
 * last chunk is short, so that none can be moved or left out.
 */
final class FileCipher {
    static final int CHUNK_BYTES = 64 << 10;

    private static final int HEADER_BYTES = 33;
    private static final int TAG_BYTES = 16;
    private static final int NONCE_BYTES = 12;

    private FileCipher() {}

    static void encrypt(String secret, String name, InputStream in, OutputStream out)
            throws IOException, GeneralSecurityException {
        byte[] header = new byte[HEADER_BYTES];
        new SecureRandom().nextBytes(header);
        header[0] = 1;
        out.write(header);
        chunks(Cipher.ENCRYPT_MODE, key(secret, header, name), CHUNK_BYTES, in, out);
    }

    /** @throws GeneralSecurityException if the secret is wrong or the file is damaged */
    static void decrypt(String secret, String name, InputStream in, OutputStream out)
            throws IOException, GeneralSecurityException {
        chunks(Cipher.DECRYPT_MODE, key(secret, in.readNBytes(HEADER_BYTES), name), CHUNK_BYTES + TAG_BYTES, in, out);
    }

    private static SecretKeySpec key(String secret, byte[] header, String name) throws GeneralSecurityException {
        if (secret.isEmpty()) {
            throw new GeneralSecurityException("there is no key");
        }
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        mac.update(header);
        return new SecretKeySpec(mac.doFinal(name.getBytes(StandardCharsets.UTF_8)), "AES");
    }

    private static void chunks(int mode, SecretKeySpec key, int size, InputStream in, OutputStream out)
            throws IOException, GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        byte[] chunk = new byte[size];
        int length = size;
        for (long number = 0; length == size; number++) {
            length = in.readNBytes(chunk, 0, size);
            if (mode == Cipher.DECRYPT_MODE && length < TAG_BYTES) {
                throw new GeneralSecurityException("its end is missing");
            }
            byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putLong(number).array();
            cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
            out.write(cipher.doFinal(chunk, 0, length));
        }
    }
}

package io.slipway.backups.file;

import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import io.slipway.runtime.files.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Named parts, compressed and encrypted for a {@link SealingKey}.
 *
 * <p>Format, big-endian, texts as 2 bytes of length and UTF-8: {@code SLWPSEAL}, format (4 bytes, 1), the id of the
 * key, a public key that is used only for this file, the ciphertext, and the SHA-256 of everything before. The checksum
 * needs no key, and so tells damage from a wrong key.
 *
 * <p>The cipher is Tink's streaming AES-256-GCM with HKDF. Its key material is the X25519 secret of the two keys,
 * followed by the sealing key; the header is its associated data. The plaintext is gzip of: the number of parts (4),
 * and for each its name, length (4) and bytes.
 */
final class Envelope {
    static final long MAGIC = 0x534C_5750_5345_414CL; // SLWPSEAL

    private static final int FORMAT = 1;
    private static final int DIGEST_BYTES = 32;
    private static final int KEY_BYTES = 32;
    private static final int SEGMENT_BYTES = 1 << 16;

    private Envelope() {}

    /** Finds the cipher for a header. */
    private interface Keys {
        AesGcmHkdfStreaming cipher(String keyId, SealingKey ofFile) throws GeneralSecurityException;
    }

    /** @param oneTime a new key; whoever keeps it can {@link #reopen} this file and no other */
    static byte[] seal(Map<String, byte[]> parts, SealingKey key, BackupKey oneTime) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (DataOutputStream header = new DataOutputStream(file)) {
            header.writeLong(MAGIC);
            header.writeInt(FORMAT);
            header.writeUTF(key.id());
            header.writeUTF(oneTime.sealing().hex());
            OutputStream encrypting =
                    cipher(oneTime.sharedSecret(key), key).newEncryptingStream(file, file.toByteArray());
            try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(encrypting, SEGMENT_BYTES))) {
                out.writeInt(parts.size());
                for (Map.Entry<String, byte[]> part : parts.entrySet()) {
                    out.writeUTF(part.getKey());
                    out.writeInt(part.getValue().length);
                    out.write(part.getValue());
                }
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new BackupException("cannot encrypt for the key " + key.id() + ": " + e.getMessage());
        }
        file.writeBytes(Sha256.digest().digest(file.toByteArray()));
        return file.toByteArray();
    }

    static Map<String, byte[]> open(byte[] file, String name, Optional<BackupKey> given) {
        return read(file, name, (keyId, ofFile) -> {
            BackupKey key = given.orElseThrow(() -> new BackupException(
                    "the backup " + name + " is encrypted; name the file with its key " + keyId + " in --key-file"));
            if (!key.sealing().id().equals(keyId)) {
                throw new BackupException("wrong key: the backup " + name + " is intact and needs the key " + keyId
                        + ", but the key file has " + key.sealing().id()
                        + "; use the key that the cluster had at that time");
            }
            return cipher(key.sharedSecret(ofFile), key.sealing());
        });
    }

    static Map<String, byte[]> reopen(byte[] file, String name, SealingKey key, BackupKey oneTime) {
        return read(file, name, (keyId, ofFile) -> cipher(oneTime.sharedSecret(key), key));
    }

    private static Map<String, byte[]> read(byte[] file, String name, Keys keys) {
        int length = checkedLength(file, name);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(file, 0, length))) {
            in.skipNBytes(Long.BYTES);
            int format = in.readInt();
            if (format != FORMAT) {
                throw new BackupException("the backup " + name + " has format " + format + ", this version reads "
                        + FORMAT + "; use the version that wrote it or a later one");
            }
            AesGcmHkdfStreaming cipher = keys.cipher(in.readUTF(), new SealingKey(in.readUTF()));
            byte[] header = Arrays.copyOf(file, length - in.available());
            // Read to its end first, so that nothing is parsed before all of it is authenticated.
            return parts(cipher.newDecryptingStream(in, header).readAllBytes());
        } catch (IOException | GeneralSecurityException e) {
            throw damaged(name, "it was changed after it was encrypted");
        }
    }

    private static Map<String, byte[]> parts(byte[] compressed) throws IOException {
        Map<String, byte[]> parts = new TreeMap<>();
        try (DataInputStream in =
                new DataInputStream(new GZIPInputStream(new ByteArrayInputStream(compressed), SEGMENT_BYTES))) {
            for (int left = in.readInt(); left > 0; left--) {
                String name = in.readUTF();
                byte[] content = new byte[in.readInt()];
                in.readFully(content);
                parts.put(name, content);
            }
        }
        return parts;
    }

    private static AesGcmHkdfStreaming cipher(byte[] shared, SealingKey key) throws GeneralSecurityException {
        byte[] material =
                ByteBuffer.allocate(2 * KEY_BYTES).put(shared).put(key.bytes()).array();
        return new AesGcmHkdfStreaming(material, "HmacSha256", KEY_BYTES, SEGMENT_BYTES, 0);
    }

    /** Checks the SHA-256 at the end, which plain backups have too, and returns the length before it. */
    static int checkedLength(byte[] file, String name) {
        int length = Math.max(0, file.length - DIGEST_BYTES);
        MessageDigest sha = Sha256.digest();
        sha.update(file, 0, length);
        if (!MessageDigest.isEqual(sha.digest(), Arrays.copyOfRange(file, length, file.length))) {
            throw damaged(name, "its checksum is wrong");
        }
        return length;
    }

    static BackupException damaged(String name, String why) {
        return new BackupException(
                "the backup " + name + " is damaged: " + why + "; copy the file again, or use another backup");
    }
}

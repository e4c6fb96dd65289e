package io.slipway.backups.file;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A backup as one encrypted file: an {@link Envelope} with its time, a plain backup, and the installer's envelope. */
public final class BackupFile {
    static final long PLAIN_MAGIC = 0x534C_5750_424B_5550L; // SLWPBKUP
    private static final String TIME = "time";
    private static final String STATE = "state";
    private static final String INSTALLER = "installer";

    private final BackupKey oneTime = BackupKey.generate();
    private final SealingKey key;
    private final byte[] bytes;

    /**
     * Encrypts a backup.
     *
     * @param state a plain backup
     * @param installer from {@link InstallerFiles#seal}, with the same key
     */
    public BackupFile(SealingKey key, Instant time, byte[] state, Optional<byte[]> installer) {
        Map<String, byte[]> parts =
                new TreeMap<>(Map.of(TIME, time.toString().getBytes(StandardCharsets.UTF_8), STATE, state));
        installer.ifPresent(files -> parts.put(INSTALLER, files));
        this.key = key;
        this.bytes = Envelope.seal(parts, key, oneTime);
    }

    /** The content of the file; the caller must not change it. */
    public byte[] bytes() {
        return bytes;
    }

    /**
     * Decrypts a copy of this file and checks the state in it.
     *
     * @throws BackupException if it is damaged, or another file
     */
    public void verify(byte[] copy, String name) {
        check(part(Envelope.reopen(copy, name, key, oneTime), STATE, name), name);
    }

    /**
     * Checks what can be checked without a key: that this is a backup, and its checksum.
     *
     * @throws BackupException if not
     */
    public static void check(byte[] file, String name) {
        checkMagic(file, name);
        Envelope.checkedLength(file, name);
    }

    /**
     * Reads and checks a backup, encrypted or plain. Changes nothing.
     *
     * @throws BackupException if it is no backup or damaged, or if the key is missing or wrong
     */
    public static OpenedBackup open(Path file, Optional<BackupKey> key) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] magic = in.readNBytes(Long.BYTES);
            checkMagic(magic, file.toString()); // before a large file of another kind fills the memory
            ByteArrayOutputStream whole = new ByteArrayOutputStream();
            whole.writeBytes(magic);
            in.transferTo(whole);
            return open(whole.toByteArray(), file.toString(), key);
        } catch (IOException e) {
            throw new BackupException("cannot read the backup " + file, e);
        }
    }

    /** The same for a file in memory. */
    public static OpenedBackup open(byte[] file, String name, Optional<BackupKey> key) {
        if (magic(file) != Envelope.MAGIC) {
            return new OpenedBackup(cluster(file, name), Optional.empty(), file, Optional.empty());
        }
        Map<String, byte[]> parts = Envelope.open(file, name, key);
        byte[] state = part(parts, STATE, name);
        return new OpenedBackup(
                cluster(state, name),
                Optional.of(Instant.parse(new String(part(parts, TIME, name), StandardCharsets.UTF_8))),
                state,
                Optional.ofNullable(parts.get(INSTALLER))
                        .map(files -> new InstallerFiles(Envelope.open(files, name, key))));
    }

    private static byte[] part(Map<String, byte[]> parts, String part, String name) {
        return Optional.ofNullable(parts.get(part)).orElseThrow(() -> Envelope.damaged(name, "it has no " + part));
    }

    private static String cluster(byte[] plain, String name) {
        check(plain, name);
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(plain))) {
            in.skipNBytes(Long.BYTES + Integer.BYTES);
            return in.readUTF();
        } catch (IOException e) {
            throw Envelope.damaged(name, "it is truncated");
        }
    }

    /** The index of the last entry of the log in a plain backup. */
    public static long index(byte[] plain) {
        ByteBuffer bytes = ByteBuffer.wrap(plain);
        int name = Long.BYTES + Integer.BYTES;
        return bytes.getLong(name + Short.BYTES + Short.toUnsignedInt(bytes.getShort(name)));
    }

    static long magic(byte[] file) {
        return file.length < Long.BYTES ? 0 : ByteBuffer.wrap(file).getLong();
    }

    private static void checkMagic(byte[] file, String name) {
        if (magic(file) != PLAIN_MAGIC && magic(file) != Envelope.MAGIC) {
            throw new BackupException("the file " + name
                    + " is no backup, or its beginning is damaged; name a file written by 'slipway backup'");
        }
    }
}

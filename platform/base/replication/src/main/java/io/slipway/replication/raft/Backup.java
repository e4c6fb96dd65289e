package io.slipway.replication.raft;

import io.slipway.replication.LogException;
import io.slipway.runtime.files.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The states of all components at one log entry, as one file. Format, big-endian: {@code SLWPBKUP}, format (4 bytes,
 * 1), cluster (2 bytes + UTF-8), index (8), the length of the snapshot (4), the snapshot, the id of the log's key
 * (2 bytes + UTF-8) if it has one, and the SHA-256 of everything before. The snapshot is encrypted with that key,
 * unless the caller encrypts the whole file.
 *
 * @param cluster the cluster of the backup
 * @param index the last entry in the backup
 * @param snapshot the states
 */
record Backup(String cluster, long index, Snapshot snapshot) {
    private static final long MAGIC = 0x534C_5750_424B_5550L; // SLWPBKUP
    private static final int FORMAT = 1;
    private static final int DIGEST_BYTES = 32;

    /** Combines the latest snapshot with the entries after it. */
    static Backup of(String cluster, Replay replay, String key) {
        Map<String, Snapshot.State> states = new TreeMap<>(replay.snapshot().states());
        for (Replay.Counted counted : replay.entries()) {
            for (Entry.Append append : counted.entry().appends()) {
                Snapshot.State before =
                        states.getOrDefault(append.channel(), replay.snapshot().of(append.channel()));
                if (counted.index() > before.index()) {
                    List<byte[]> records = new ArrayList<>(before.records());
                    records.addAll(append.records());
                    states.put(append.channel(), new Snapshot.State(before.index(), before.bytes(), records));
                }
            }
        }
        // in a log that is restored from this backup, these states are the first entry
        states.replaceAll((name, state) -> new Snapshot.State(0, state.bytes(), state.records()));
        return new Backup(
                cluster,
                replay.upTo(),
                Snapshot.of(states, new Position(0, 0, 0, 0)).withKey(key));
    }

    /** Its states for a new log: with the newest key, if there is one. */
    Snapshot restored(LogCipher cipher) {
        List<String> keys = cipher.keys();
        return snapshot.withKey(keys.isEmpty() ? StoredKeys.PLAIN : keys.get(keys.size() - 1));
    }

    /** @param cipher empty to leave the states unencrypted */
    byte[] encode(Optional<LogCipher> cipher) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            byte[] states = cipher.map(snapshot::encode)
                    .orElseGet(() -> snapshot.withKey(StoredKeys.PLAIN).encode(LogCipher.NONE));
            out.writeLong(MAGIC);
            out.writeInt(FORMAT);
            out.writeUTF(cluster);
            out.writeLong(index);
            out.writeInt(states.length);
            out.write(states);
            if (!snapshot.key().equals(StoredKeys.PLAIN)) {
                out.writeUTF(snapshot.key());
            }
            out.write(digest(bytes.toByteArray(), bytes.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** @throws LogException if the file is damaged, is not a backup, or has a newer format */
    static Backup read(Path file, LogCipher cipher) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (IOException e) {
            throw new LogException("cannot read the backup " + file + ": " + e, e);
        }
        return decode(bytes, file, cipher);
    }

    /** @param file where the bytes come from, for messages */
    static Backup decode(byte[] bytes, Path file, LogCipher cipher) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            if (in.readLong() != MAGIC) {
                throw new LogException(
                        "the file " + file + " is no backup. Nothing was restored; name a file written by 'backup'",
                        null);
            }
            int format = in.readInt();
            if (format != FORMAT) {
                throw new LogException(
                        "the backup " + file + " has format " + format + ", this version reads " + FORMAT
                                + ". Nothing was restored; use the version that wrote it or a later one",
                        null);
            }
            int length = bytes.length - DIGEST_BYTES;
            if (length < 0
                    || !MessageDigest.isEqual(digest(bytes, length), Arrays.copyOfRange(bytes, length, bytes.length))) {
                throw damaged(file, "its checksum is wrong");
            }
            String cluster = in.readUTF();
            long index = in.readLong();
            return new Backup(cluster, index, Snapshot.decode(in.readNBytes(in.readInt()), file, cipher));
        } catch (IOException e) {
            throw damaged(file, "it is truncated");
        }
    }

    private static LogException damaged(Path file, String why) {
        return new LogException(
                "the backup " + file + " is damaged: " + why
                        + ". Nothing was restored; copy the file again, or use another backup",
                null);
    }

    private static byte[] digest(byte[] bytes, int length) {
        MessageDigest sha = Sha256.digest();
        sha.update(bytes, 0, length);
        return sha.digest();
    }
}

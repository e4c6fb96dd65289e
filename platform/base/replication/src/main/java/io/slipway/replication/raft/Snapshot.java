package io.slipway.replication.raft;

import io.slipway.replication.LogException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The states of all components, which replace the log up to a position.
 *
 * <p>Format, big-endian: magic, format, the base (term, index, made-in, sequence), the number of states; each state:
 * component, index, length, the bytes, and in format 2 the number of records after it, each with its length; CRC-32C.
 * Format 1 is written if no state has records after it, so that earlier versions can read it.
 *
 * <p>Format 3 is encrypted: magic, format, the id of the key, and the ciphertext of what follows the format in format
 * 2. The cipher detects damage, so it has no checksum.
 *
 * @param base the log up to this position is not needed: the earliest position of the components
 * @param states by component
 * @param key the id of the key that it is stored with, or {@link StoredKeys#PLAIN}
 */
record Snapshot(Position base, SortedMap<String, State> states, String key) {
    /** The snapshot of an empty log. */
    static final Snapshot NONE = new Snapshot(Position.START, new TreeMap<>(), StoredKeys.PLAIN);

    private static final int MAGIC = 0x534C_5750; // SLWP
    private static final int FORMAT = 1;
    private static final int FORMAT_WITH_RECORDS = 2;
    private static final int ENCRYPTED = 3;
    /** Magic and format. */
    private static final int HEAD_BYTES = 8;

    private static final int CHECKSUM_BYTES = 4;
    private static final int PART_BYTES = 1 << 16;

    /**
     * A component's state.
     *
     * @param index the last entry that it contains; the component's appends up to there are skipped when the log is
     *     read
     * @param bytes the state, encoded by the component
     * @param records to apply after that; only used in restored backups
     */
    record State(long index, byte[] bytes, List<byte[]> records) {
        State(long index, byte[] bytes) {
            this(index, bytes, List.of());
        }
    }

    static Snapshot of(Map<String, State> states, Position base) {
        return new Snapshot(base, new TreeMap<>(states), StoredKeys.PLAIN);
    }

    Snapshot withKey(String other) {
        return new Snapshot(base, states, other);
    }

    /** The state of {@code component}; the empty one if there is none. */
    State of(String component) {
        return states.getOrDefault(component, new State(-1, new byte[0]));
    }

    byte[] encode(LogCipher cipher) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(bytes, cipher);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** The total size of the states. */
    long size() {
        return states.values().stream().mapToLong(state -> state.bytes.length).sum();
    }

    /** Writes the bytes one by one, without a copy of the whole in memory. */
    void write(OutputStream to, LogCipher cipher) throws IOException {
        if (!key.equals(StoredKeys.PLAIN)) {
            to.write(header(key));
            try (DataOutputStream out = new DataOutputStream(cipher.encrypting(key, header(key), to))) {
                writeBody(out, true);
            }
            return;
        }
        boolean records = states.values().stream().anyMatch(state -> !state.records.isEmpty());
        CheckedOutputStream checked = new CheckedOutputStream(to, new CRC32C());
        DataOutputStream out = new DataOutputStream(checked);
        out.writeInt(MAGIC);
        out.writeInt(records ? FORMAT_WITH_RECORDS : FORMAT);
        writeBody(out, records);
        out.writeInt((int) checked.getChecksum().getValue());
        out.flush();
    }

    private static byte[] header(String key) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(MAGIC);
        out.writeInt(ENCRYPTED);
        out.writeUTF(key);
        return bytes.toByteArray();
    }

    /** The id of the key of a file, or {@link StoredKeys#PLAIN}. */
    static String keyOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return keyOf(in);
        }
    }

    private static String keyOf(InputStream from) throws IOException {
        DataInputStream in = new DataInputStream(from);
        ByteBuffer head = ByteBuffer.wrap(in.readNBytes(HEAD_BYTES));
        boolean encrypted = head.remaining() == HEAD_BYTES && head.getInt() == MAGIC && head.getInt() == ENCRYPTED;
        return encrypted ? in.readUTF() : StoredKeys.PLAIN;
    }

    private void writeBody(DataOutputStream out, boolean records) throws IOException {
        out.writeLong(base.term());
        out.writeLong(base.index());
        out.writeLong(base.madeIn());
        out.writeLong(base.sequence());
        out.writeInt(states.size());
        for (Map.Entry<String, State> state : states.entrySet()) {
            out.writeUTF(state.getKey());
            out.writeLong(state.getValue().index);
            out.writeInt(state.getValue().bytes.length);
            out.write(state.getValue().bytes);
            if (records) {
                writeRecords(out, state.getValue().records);
            }
        }
    }

    private static void writeRecords(DataOutputStream out, List<byte[]> records) throws IOException {
        out.writeInt(records.size());
        for (byte[] record : records) {
            out.writeInt(record.length);
            out.write(record);
        }
    }

    private static List<byte[]> readRecords(DataInputStream in) throws IOException {
        int count = in.readInt();
        List<byte[]> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            records.add(readBytes(in));
        }
        return records;
    }

    /** Opens the bytes from the beginning; can be called several times. */
    private interface Source {
        InputStream rewound() throws IOException;
    }

    /** @throws LogException if the file is damaged, is no snapshot, or has a newer format */
    static Snapshot read(Path file, LogCipher cipher) {
        // Opened once: it can be read to the end even if a later snapshot replaces it meanwhile.
        try (FileChannel channel = FileChannel.open(file)) {
            return read(() -> Channels.newInputStream(channel.position(0)), channel.size(), file, cipher);
        } catch (IOException e) {
            throw new LogException("cannot read the snapshot " + file + ": " + e, e);
        }
    }

    /** @param file where the bytes come from, for messages */
    static Snapshot decode(byte[] bytes, Path file, LogCipher cipher) {
        try {
            return read(() -> new ByteArrayInputStream(bytes), bytes.length, file, cipher);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("cannot read bytes in memory", e);
        }
    }

    /** Reads plain data twice, first for the checksum, so that only the states themselves are in memory. */
    private static Snapshot read(Source source, long size, Path file, LogCipher cipher) throws IOException {
        try {
            InputStream stored = new BufferedInputStream(source.rewound());
            String key = keyOf(stored);
            if (!key.equals(StoredKeys.PLAIN)) {
                return decrypt(cipher.decrypting(key, header(key), stored), file)
                        .withKey(key);
            }
            int format = check(source, size, file);
            DataInputStream in = new DataInputStream(new BufferedInputStream(source.rewound()));
            in.skipNBytes(HEAD_BYTES);
            return readBody(in, format);
        } catch (EOFException e) {
            throw damaged(file, "it is truncated");
        }
    }

    private static Snapshot decrypt(InputStream plain, Path file) {
        try {
            Snapshot snapshot = readBody(new DataInputStream(plain), FORMAT_WITH_RECORDS);
            plain.transferTo(OutputStream.nullOutputStream()); // authenticates the end
            return snapshot;
        } catch (IOException e) {
            throw damaged(file, "its key is right, but it cannot be decrypted (" + e + ")");
        }
    }

    private static Snapshot readBody(DataInputStream in, int format) throws IOException {
        Position base = new Position(in.readLong(), in.readLong(), in.readLong(), in.readLong());
        int count = in.readInt();
        TreeMap<String, State> states = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            states.put(in.readUTF(), readState(in, format));
        }
        return of(states, base);
    }

    /** Returns the format. */
    private static int check(Source source, long size, Path file) throws IOException {
        CheckedInputStream checked = new CheckedInputStream(source.rewound(), new CRC32C());
        DataInputStream in = new DataInputStream(checked);
        if (in.readInt() != MAGIC) {
            throw damaged(file, "it does not begin like a snapshot");
        }
        int format = in.readInt();
        if (format != FORMAT && format != FORMAT_WITH_RECORDS) {
            throw new LogException(
                    "the snapshot " + file + " has format " + format + ", this version reads up to " + ENCRYPTED
                            + "; start the version that wrote it",
                    null);
        }
        byte[] part = new byte[PART_BYTES];
        for (long left = size - HEAD_BYTES - CHECKSUM_BYTES; left > 0; left -= Math.min(left, PART_BYTES)) {
            in.readFully(part, 0, (int) Math.min(left, PART_BYTES));
        }
        int found = (int) checked.getChecksum().getValue();
        int written = in.readInt();
        if (found != written) {
            throw damaged(
                    file,
                    String.format("its checksum is wrong: expected %08X, but its content has %08X", written, found));
        }
        return format;
    }

    private static State readState(DataInputStream in, int format) throws IOException {
        long index = in.readLong();
        byte[] bytes = readBytes(in);
        return new State(index, bytes, format == FORMAT_WITH_RECORDS ? readRecords(in) : List.of());
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        for (int at = 0; at < bytes.length; at += PART_BYTES) { // a single read would need twice the memory
            in.readFully(bytes, at, Math.min(PART_BYTES, bytes.length - at));
        }
        return bytes;
    }

    private static LogException damaged(Path file, String why) {
        return new LogException(
                "the snapshot " + file + " is damaged: " + why + ". The log before it was already deleted, so this"
                        + " member cannot start."
                        + " If other members have the log, move the folder away and replace this member, which then"
                        + " gets"
                        + " a copy. Otherwise restore the folder from a backup",
                null);
    }
}

package io.slipway.replication.raft;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * One entry of the log: appends of several components, packed (group commit). Format, big-endian:
 *
 * <pre>
 * format     1 byte    1
 * term       8 bytes   the term of the leader that wrote it
 * sequence   8 bytes   the number of the entry in that term, from 1
 * appends    4 bytes   their number, then each:
 *   channel  2 bytes + UTF-8
 *   records  4 bytes   their number, then each: 4 bytes length, the bytes
 * </pre>
 *
 * <p>An encrypted entry has format 2, term and sequence, the id of its key (1 byte + ASCII), and then the ciphertext of
 * the entry in format 1, which may be padded with zeros.
 *
 * <p>Term and sequence identify entries to ignore: those that reached the log in another term than the one they were
 * written for, and those whose predecessor did not reach the log. All readers ignore the same entries.
 */
record Entry(Stamp stamp, List<Append> appends) {
    private static final byte FORMAT = 1;
    private static final byte ENCRYPTED = 2;
    private static final int STAMP_BYTES = 1 + 2 * Long.BYTES;

    /** Identifies an entry: the term in which its process leads, and its number in that term, from 1. */
    record Stamp(long term, long sequence) {
        /**
         * Decodes only the beginning of an entry.
         *
         * @throws IllegalArgumentException if the bytes are no entry of a format that this version reads
         */
        static Stamp decode(ByteBuffer bytes) {
            try {
                return read(bytes.duplicate());
            } catch (BufferUnderflowException e) {
                throw unreadable(bytes, e);
            }
        }

        private static Stamp read(ByteBuffer in) {
            byte format = in.get();
            if (format != FORMAT && format != ENCRYPTED) {
                throw new IllegalArgumentException(
                        "a log entry has format " + format + "; this version reads up to " + ENCRYPTED);
            }
            return new Stamp(in.getLong(), in.getLong());
        }
    }

    /** An atomic append of one component. */
    record Append(String channel, List<byte[]> records) {}

    byte[] encode() {
        List<byte[]> channels = new ArrayList<>(appends.size());
        int size = 1 + 2 * Long.BYTES + Integer.BYTES;
        for (Append append : appends) {
            byte[] channel = append.channel.getBytes(StandardCharsets.UTF_8);
            channels.add(channel);
            size += Short.BYTES + channel.length + Integer.BYTES;
            for (byte[] record : append.records) {
                size += Integer.BYTES + record.length;
            }
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        out.put(FORMAT).putLong(stamp.term).putLong(stamp.sequence).putInt(appends.size());
        for (int i = 0; i < appends.size(); i++) {
            out.putShort((short) channels.get(i).length).put(channels.get(i));
            List<byte[]> records = appends.get(i).records;
            out.putInt(records.size());
            for (byte[] record : records) {
                out.putInt(record.length).put(record);
            }
        }
        return out.array();
    }

    /** Encodes it with a key, or {@link StoredKeys#PLAIN}; if encrypted, it has at least {@code paddedBytes}. */
    byte[] encode(LogCipher cipher, String key, int paddedBytes) {
        byte[] plain = encode();
        if (key.equals(StoredKeys.PLAIN)) {
            return plain;
        }
        byte[] header = header(stamp, key);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(header);
        try (OutputStream out = cipher.encrypting(key, header, bytes)) {
            out.write(plain);
            out.write(new byte[Math.max(0, paddedBytes - plain.length)]);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot encrypt a log entry", e);
        }
        return bytes.toByteArray();
    }

    private static byte[] header(Stamp stamp, String key) {
        return ByteBuffer.allocate(STAMP_BYTES + 1 + key.length())
                .put(ENCRYPTED)
                .putLong(stamp.term)
                .putLong(stamp.sequence)
                .put((byte) key.length())
                .put(key.getBytes(StandardCharsets.US_ASCII))
                .array();
    }

    /** The id of the key of an encoded entry, or {@link StoredKeys#PLAIN}. */
    static String keyOf(ByteBuffer bytes) {
        ByteBuffer in = bytes.duplicate();
        try {
            boolean encrypted = take(in, STAMP_BYTES)[0] == ENCRYPTED;
            return encrypted ? new String(take(in, in.get()), StandardCharsets.US_ASCII) : StoredKeys.PLAIN;
        } catch (BufferUnderflowException e) {
            throw unreadable(bytes, e);
        }
    }

    /**
     * Decodes an entry that may be encrypted.
     *
     * @throws MissingKeyException if the cipher lacks its key
     */
    static Entry decode(ByteBuffer bytes, LogCipher cipher) {
        String key = keyOf(bytes);
        if (key.equals(StoredKeys.PLAIN)) {
            return decode(bytes);
        }
        ByteBuffer in = bytes.duplicate();
        byte[] header = take(in, STAMP_BYTES + 1 + key.length());
        try (InputStream plain = cipher.decrypting(key, header, new ByteArrayInputStream(take(in, in.remaining())))) {
            return decode(ByteBuffer.wrap(plain.readAllBytes()));
        } catch (IOException e) {
            throw new IllegalArgumentException("a log entry was changed after it was encrypted: " + e);
        }
    }

    /**
     * Decodes a whole entry that is not encrypted.
     *
     * @throws IllegalArgumentException if the bytes are no entry of a format that this version reads
     */
    static Entry decode(ByteBuffer bytes) {
        ByteBuffer in = bytes.duplicate();
        try {
            Stamp stamp = Stamp.read(in);
            int count = in.getInt();
            List<Append> appends = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                String channel = new String(take(in, Short.toUnsignedInt(in.getShort())), StandardCharsets.UTF_8);
                int records = in.getInt();
                List<byte[]> read = new ArrayList<>();
                for (int r = 0; r < records; r++) {
                    read.add(take(in, in.getInt()));
                }
                appends.add(new Append(channel, read));
            }
            return new Entry(stamp, appends);
        } catch (BufferUnderflowException e) {
            throw unreadable(bytes, e);
        }
    }

    private static byte[] take(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] taken = new byte[length];
        in.get(taken);
        return taken;
    }

    private static IllegalArgumentException unreadable(ByteBuffer bytes, BufferUnderflowException cause) {
        return new IllegalArgumentException("cannot read a log entry of " + bytes.remaining() + " bytes", cause);
    }
}

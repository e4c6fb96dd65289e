package io.slipway.agent.checkpoint;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Writes JSON values to disk atomically: after a crash a file has the old value or the new one. The first line has a
 * version, and the CRC32C and length of the rest, so that damage is detected.
 */
final class DurableFile {
    private static final String MAGIC = "slipway-checkpoint 1";

    private DurableFile() {}

    /** Writes {@code value} to {@code file}. It is durable when this returns. */
    static void write(Path file, JsonNode value) throws IOException {
        byte[] body = Json.bytes(value);
        byte[] head = head(body).getBytes(StandardCharsets.US_ASCII);
        WholeFile.replace(file, null, out -> {
            out.write(head);
            out.write(body);
        });
    }

    /**
     * The value in {@code file}; empty when the file does not exist.
     *
     * @throws DamagedCheckpointException when the content is not what was written
     */
    static Optional<JsonNode> read(Path file) throws IOException {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
        int newline = 0;
        while (newline < bytes.length && bytes[newline] != '\n') {
            newline++;
        }
        if (newline == bytes.length) {
            throw new DamagedCheckpointException(
                    file, "its first line is incomplete; it has " + bytes.length + " bytes");
        }
        byte[] body = java.util.Arrays.copyOfRange(bytes, newline + 1, bytes.length);
        String head = new String(bytes, 0, newline + 1, StandardCharsets.US_ASCII);
        if (!head.equals(head(body))) {
            throw new DamagedCheckpointException(
                    file,
                    "its header is '" + head.trim() + "', expected '"
                            + head(body).trim() + "'");
        }
        return Optional.of(Json.parse(body));
    }

    private static String head(byte[] body) {
        CRC32C crc = new CRC32C();
        crc.update(body);
        return String.format("%s %08x %d%n", MAGIC, crc.getValue(), body.length);
    }
}

package io.slipway.client;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The files in the sandboxes of tasks: {@code /agent/<id>/files}. Thread-safe. */
public final class Files {
    /** The maximum size of a read, as in Mesos. */
    public static final int MAX_PIECE = 65_536;

    private final ApiClient api;
    private final String nodes;

    Files(ApiClient api, String nodes) {
        this.nodes = nodes;
        this.api = api;
    }

    /** Reads from masters instead, by their ids. Their only file is {@code /master/log}. */
    public Files ofMasters() {
        return new Files(api, "/system/v1/master-logs/");
    }

    /** A file or folder. */
    public record Entry(String path, long size) {}

    /** The current size of a file in bytes. */
    public long size(String agentId, String path) {
        return api.get(url(agentId, "read", path)).get("offset").number(0);
    }

    /** Reads at most {@link #MAX_PIECE} bytes from {@code offset}. Returns none at the end of the file. */
    public byte[] read(String agentId, String path, long offset, int length) {
        return api.getBytes(url(agentId, "read", path) + "&offset=" + offset + "&length=" + length)
                .get("data")
                .text("")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Text of a file from the byte {@code offset}. */
    public record Piece(long offset, String data) {}

    /** Reads the last {@code length} bytes, at most {@link #MAX_PIECE}, as UTF-8. */
    public Piece tail(String agentId, String path, int length) {
        int wanted = Math.min(length, MAX_PIECE);
        long offset = Math.max(0, size(agentId, path) - wanted);
        return new Piece(offset, new String(read(agentId, path, offset, wanted), StandardCharsets.UTF_8));
    }

    /** The content of a folder. */
    public List<Entry> browse(String agentId, String path) {
        return api.get(url(agentId, "browse", path)).items().stream()
                .map(entry ->
                        new Entry(entry.get("path").text(""), entry.get("size").number(0)))
                .toList();
    }

    /**
     * Copies a file up to its size at the start, because a log may still grow. Returns the number of bytes.
     *
     * @throws IOException if writing to {@code to} fails
     */
    public long copy(String agentId, String path, OutputStream to) throws IOException {
        long size = size(agentId, path);
        long done = 0;
        while (done < size) {
            byte[] piece = read(agentId, path, done, (int) Math.min(MAX_PIECE, size - done));
            if (piece.length == 0) {
                break; // the file was truncated
            }
            to.write(piece);
            done += piece.length;
        }
        return done;
    }

    private String url(String agentId, String verb, String path) {
        return nodes + Paths.segment(agentId) + "/files/" + verb + "?path=" + Paths.value(path);
    }
}

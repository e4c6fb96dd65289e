package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.Files;
import io.slipway.client.SlipwayClient;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads the end of a file in a task's sandbox and follows it. The agent rotates log files to {@code stdout.1} and so
 * on; lines are not lost on rotation. Not thread-safe.
 */
public final class LogTail {
    /** Enough lines to find some that are not blank. */
    private static final int MANY = 200;

    private final Files files;
    private final String agentId;
    private final Supplier<Optional<String>> find;
    private final String name;
    private String path = "";
    private long offset = -1;
    private long before;
    private String rest = "";

    /** @param file {@code stdout} or {@code stderr} */
    public LogTail(SlipwayClient client, String agentId, String taskId, String file) {
        this(
                client,
                agentId,
                taskId,
                () -> client.nodes().sandbox(agentId, taskId).map(folder -> folder + "/" + file));
    }

    /**
     * A file that does not belong to a task.
     *
     * @param name identifies the file in the output
     * @param find its path; empty while it does not exist
     */
    public LogTail(SlipwayClient client, String agentId, String name, Supplier<Optional<String>> find) {
        this(client.files(), agentId, name, find);
    }

    /** The same for a file that is not on an agent. */
    public LogTail(Files files, String agentId, String name, Supplier<Optional<String>> find) {
        this.files = files;
        this.agentId = agentId;
        this.name = name;
        this.find = find;
    }

    /** Identifies the file if several are shown. */
    public String name() {
        return name;
    }

    /** The last complete lines, at most {@code count}. Lines up to here are not returned again. */
    public List<String> last(int count) {
        if (!found()) {
            return List.of();
        }
        try {
            offset = files.size(agentId, path);
            before = size(path + ".1");
            Deque<byte[]> chunks = new ArrayDeque<>();
            String file = path;
            long end = offset;
            long lines = 0;
            for (int old = 1; lines <= count; ) {
                if (end == 0) {
                    file = path + "." + old++;
                    end = size(file);
                    if (end == 0) {
                        break;
                    }
                }
                long start = Math.max(0, end - Files.MAX_PIECE);
                byte[] data = files.read(agentId, file, start, (int) (end - start));
                int skipped = start == 0 ? 0 : beginOfCharacter(data);
                chunks.addFirst(Arrays.copyOfRange(data, skipped, data.length));
                lines += lineEnds(data);
                end = start + skipped;
            }
            return lastLines(text(chunks), end > 0, count);
        } catch (ClientException e) {
            return absent(e);
        }
    }

    /** The number of leading bytes that belong to a UTF-8 character before them. */
    private static int beginOfCharacter(byte[] data) {
        int begin = 0;
        while (begin < Math.min(3, data.length - 1) && (data[begin] & 0xC0) == 0x80) {
            begin++;
        }
        return begin;
    }

    private static int lineEnds(byte[] data) {
        int ends = 0;
        for (byte one : data) {
            ends += one == '\n' ? 1 : 0;
        }
        return ends;
    }

    private static String text(Collection<byte[]> chunks) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        chunks.forEach(all::writeBytes);
        return all.toString(StandardCharsets.UTF_8);
    }

    /** @param cut whether the text may begin in the middle of a line */
    private List<String> lastLines(String text, boolean cut, int count) {
        int begin = cut ? text.indexOf('\n') + 1 : 0;
        int end = text.lastIndexOf('\n');
        rest = text.substring(end + 1);
        List<String> all =
                text.substring(Math.min(begin, end + 1), end + 1).lines().toList();
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    /**
     * The last lines of a file that is no longer written, at most {@code count}. Includes an unterminated last line,
     * but no blank lines.
     */
    public List<String> end(int count) {
        List<String> all = new ArrayList<>(last(Math.max(MANY, count)));
        all.add(rest);
        all.removeIf(String::isBlank);
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    /** The lines that were added since the last call. */
    public List<String> newLines() {
        if (!found()) {
            return List.of();
        }
        try {
            offset = Math.max(0, offset);
            List<String> lines = new ArrayList<>();
            long full = size(path + ".1");
            if (files.size(agentId, path) < offset || full != before) {
                lines.addAll(read(path + ".1")); // the rest of the file that was rotated
                offset = 0;
                before = full;
            }
            lines.addAll(read(path));
            return lines;
        } catch (ClientException e) {
            return absent(e);
        }
    }

    /** The same for a file that is no longer written: includes an unterminated last line. */
    public List<String> remainingLines() {
        List<String> lines = new ArrayList<>(newLines());
        rest.lines().forEach(lines::add);
        rest = "";
        return lines;
    }

    private List<String> read(String file) {
        List<String> lines = new ArrayList<>();
        while (true) {
            byte[] piece = files.read(agentId, file, offset, Files.MAX_PIECE);
            if (piece.length == 0) {
                return lines;
            }
            offset += piece.length;
            String text = rest + new String(piece, StandardCharsets.UTF_8);
            int end = text.lastIndexOf('\n');
            rest = text.substring(end + 1);
            text.substring(0, Math.max(0, end)).lines().forEach(lines::add);
        }
    }

    /** 0 if the file does not exist. */
    private long size(String file) {
        try {
            return files.size(agentId, file);
        } catch (ClientException e) {
            if (e.status() == 404) {
                return 0;
            }
            throw e;
        }
    }

    private boolean found() {
        if (path.isEmpty()) {
            path = find.get().orElse("");
        }
        return !path.isEmpty();
    }

    /** A file that does not exist yet, or no longer, has no lines. */
    private static List<String> absent(ClientException e) {
        if (e.status() == 404) {
            return List.of();
        }
        throw e;
    }
}

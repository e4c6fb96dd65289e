package io.slipway.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.events.EventFile;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A file with this master's own lines, which knows those that are not copied yet. Thread-safe. */
final class AuditFile {
    private static final int BATCH_CHARS_MAX = 1 << 20;

    private final String name;
    private final EventFile file;
    private final int batchLines;

    /** When there was last nothing to copy. */
    private volatile Progress complete = new Progress(AuditRecord.Mark.START, 0);

    private record Progress(AuditRecord.Mark mark, long lastId) {}

    AuditFile(String name, EventFile file, int batchLines) {
        this.name = name;
        this.file = file;
        this.batchLines = batchLines;
    }

    String name() {
        return name;
    }

    EventFile file() {
        return file;
    }

    /** Costs no IO. */
    boolean mayHaveMore(AuditRecord.Mark mark) {
        return !complete.equals(new Progress(mark, file.lastId()));
    }

    /** The next lines. If the file does not have the marked one, it was replaced or rotated, and the time decides. */
    CompletableFuture<List<JsonNode>> after(AuditRecord.Mark mark) {
        Progress before = new Progress(mark, file.lastId());
        return file.read(Math.max(0, mark.id() - 1), batchLines + 1, line -> true)
                .thenCompose(lines -> !lines.isEmpty()
                                && AuditRecord.Mark.of(lines.get(0)).equals(mark)
                        ? CompletableFuture.completedFuture(lines.subList(1, lines.size()))
                        : file.read(
                                0, batchLines, line -> AuditLine.of(line).time().isAfter(mark.time())))
                .thenApply(lines -> {
                    if (lines.isEmpty()) {
                        complete = before;
                    }
                    return fitting(lines);
                });
    }

    private static List<JsonNode> fitting(List<JsonNode> lines) {
        int count = 0;
        for (int chars = 0; count < lines.size() && chars < BATCH_CHARS_MAX; count++) {
            chars += lines.get(count).toString().length();
        }
        return lines.subList(0, count);
    }
}

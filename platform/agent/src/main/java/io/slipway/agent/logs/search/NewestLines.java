package io.slipway.agent.logs.search;

import java.time.Instant;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Keeps the newest lines that fit into an answer, with none missing between them. Not thread-safe. */
public final class NewestLines {
    /** The most text in an answer. */
    static final int CHARACTERS_MAX = 2_000_000;

    private final PriorityQueue<LogLine> lines = new PriorityQueue<>(LogLine.ORDER);
    private final int limit;
    private long characters;
    private @Nullable LogLine boundary;

    /** @param limit the most lines */
    public NewestLines(int limit) {
        this.limit = limit;
    }

    /** Returns false if the line is too old to be kept. */
    public boolean add(LogLine line) {
        if (boundary != null && LogLine.ORDER.compare(line, boundary) < 0) {
            return false;
        }
        lines.add(line);
        characters += line.text().length();
        while (lines.size() > limit || characters > CHARACTERS_MAX) {
            boundary = lines.remove();
            characters -= boundary.text().length();
        }
        return !line.equals(boundary);
    }

    /** Keeps no line before this one, because some of them are not known. */
    public void startAt(LogLine oldest) {
        if (boundary == null || LogLine.ORDER.compare(oldest, boundary) > 0) {
            boundary = oldest;
        }
        while (!lines.isEmpty() && LogLine.ORDER.compare(lines.element(), oldest) < 0) {
            characters -= lines.remove().text().length();
        }
    }

    /** Whether a line of this time could still be kept. */
    public boolean wants(Instant time) {
        return boundary == null || !time.isBefore(boundary.time());
    }

    /** Whether lines were left out. */
    public boolean hasMore() {
        return boundary != null;
    }

    /** Oldest first. */
    public List<LogLine> lines() {
        return lines.stream().sorted(LogLine.ORDER).toList();
    }
}

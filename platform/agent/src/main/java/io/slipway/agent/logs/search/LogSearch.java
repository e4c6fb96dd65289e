package io.slipway.agent.logs.search;

import io.slipway.agent.logs.Line;
import io.slipway.agent.logs.Mark;
import io.slipway.agent.logs.StreamIndex;
import io.slipway.agent.logs.StreamReader;
import io.slipway.agent.logs.TaskOutput;
import io.slipway.agent.logs.TaskOutputs;
import io.slipway.client.Logs;
import io.slipway.mesosapi.TaskOwner;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Answers one query from the files of an agent. Blocks; used once. */
public final class LogSearch {
    /** The times of files lag behind the clock. */
    private static final Duration FILE_TIME_ERROR = Duration.ofSeconds(1);

    /** The first cursor for an agent has the time of a master, whose clock may differ. */
    private static final Duration CLOCK_ERROR = Duration.ofMinutes(1);

    private final LogQuery query;
    private final Predicate<String> filter;
    private final String node;
    private final BooleanSupplier late;
    private final NewestLines newest;
    private final List<LogLine> following = new ArrayList<>();
    private final List<Logs.Gap> gaps = new ArrayList<>();
    private final Map<String, Long> positions = new HashMap<>();
    private boolean behind;
    private long characters;

    private record Source(TaskOutput output, StreamIndex stream, boolean ended, Mark last) {
        String key() {
            return output.key(stream);
        }

        String name() {
            return stream.name() + " of " + output.task();
        }
    }

    /** @param late whether the time for the search is over */
    public LogSearch(LogQuery query, String node, BooleanSupplier late) {
        this.query = query;
        this.filter = query.filter().compile();
        this.node = node;
        this.late = late;
        this.newest = new NewestLines(query.limit());
    }

    /** Searches the streams that were written last first. */
    public LogResult run(TaskOutputs outputs, Optional<TaskOutput> agentLog, Instant now) {
        List<TaskOutput> tasks = query.tasks().selectAgent()
                ? agentLog.stream().toList()
                : outputs.all().stream()
                        .filter(output -> query.tasks().include(output.task(), output.owner()))
                        .toList();
        List<Source> sources = sources(tasks);
        for (Source source : sources) {
            if (source.ended && query.cursor().isEmpty() && !wants(source.last.time())) {
                continue;
            }
            try (StreamReader reader = source.stream.read(source.ended)) {
                if (query.cursor().isPresent()) {
                    follow(source, reader, query.cursor().get(), Math.max(1, query.limit() / sources.size()));
                } else {
                    search(source, reader);
                }
            } catch (IOException e) {
                unreadable(source.output, source.stream, e);
            }
        }
        Logs.AgentCursor cursor = new Logs.AgentCursor(now, positions);
        if (query.cursor().isPresent()) {
            following.sort(LogLine.ORDER);
            return new LogResult(following, behind, tasks.size(), gaps, cursor);
        }
        query.tasks()
                .owner()
                .or(() -> TaskOwner.ofTask(query.tasks().task()))
                .filter(owner -> query.tasks().task().isEmpty() || tasks.isEmpty())
                .flatMap(owner -> outputs.deletedUntil(
                        one -> one.equals(owner) || query.tasks().cover(one)))
                .ifPresent(time -> gap(
                        "deleted", "sandboxes of ended tasks, with lines up to " + time + ", have been deleted", time));
        return new LogResult(newest.lines(), newest.hasMore(), tasks.size(), gaps, cursor);
    }

    private List<Source> sources(List<TaskOutput> tasks) {
        List<Source> sources = new ArrayList<>();
        for (TaskOutput output : tasks) {
            for (StreamIndex stream : output.streams()) {
                try {
                    if (query.stream().isEmpty() || query.stream().equals(stream.name())) {
                        query.cursor()
                                .map(cursor -> cursor.positions().get(output.key(stream)))
                                .ifPresent(known -> positions.put(output.key(stream), known));
                        sources.add(new Source(output, stream, output.hasEnded(), stream.look()));
                    }
                } catch (IOException e) {
                    unreadable(output, stream, e);
                }
            }
        }
        query.cursor().ifPresent(cursor -> sources.removeIf(source -> !hasNews(source, cursor)));
        sources.sort(Comparator.comparing((Source source) -> source.last.time()).reversed());
        return sources;
    }

    private static boolean hasNews(Source source, Logs.AgentCursor cursor) {
        Long known = cursor.positions().get(source.key());
        return known != null
                ? source.ended || known != source.last.end()
                : !source.ended || source.last.time().isAfter(cursor.time().minus(FILE_TIME_ERROR));
    }

    private boolean wants(Instant time) {
        return newest.wants(time) && query.since().filter(time::isBefore).isEmpty();
    }

    /** Reads backwards, so that a limit leaves out the oldest lines. */
    private void search(Source source, StreamReader reader) throws IOException {
        if (!source.ended) {
            positions.put(source.key(), reader.lineStart(reader.end()));
        }
        long from = query.since().isPresent() ? reader.positionAt(query.since().get()) : 0;
        long position =
                query.until().isPresent() ? reader.positionAt(query.until().get()) : reader.end();
        if (position == 0 && reader.end() > 0 && reader.before(1).isEmpty()) {
            deleted(source, reader.timeAt(0).time()); // the times have gone with the lines
        }
        while (position > from && wants(reader.timeAt(position).time())) {
            Instant reached = reader.timeAt(position).time();
            if (late.getAsBoolean()) {
                gap(
                        "time-limit",
                        "the time was over before " + source.name() + " up to " + reached
                                + " was searched; ask for a shorter period or for one task",
                        reached);
                return;
            }
            List<Line> lines = reader.before(position);
            if (lines.isEmpty() || lines.get(lines.size() - 1).end() < position) {
                deleted(source, reached);
            }
            for (int i = lines.size() - 1; i >= 0 && lines.get(i).end() > from; i--) {
                if (filter.test(lines.get(i).text()) && !newest.add(found(source, reader, lines.get(i)))) {
                    return;
                }
            }
            position = lines.isEmpty() ? 0 : lines.get(0).start();
        }
    }

    /** @param share of the lines, so that a busy stream does not hide the others */
    private void follow(Source source, StreamReader reader, Logs.AgentCursor cursor, int share) throws IOException {
        Long known = positions.get(source.key());
        long position =
                known == null ? reader.positionAt(cursor.time().minus(CLOCK_ERROR)) : Math.min(known, reader.end());
        int full = following.size() + share;
        Iterator<Line> lines = Collections.emptyIterator();
        positions.put(source.key(), position);
        while (position < reader.end()) {
            if (following.size() >= full
                    || characters > (long) NewestLines.CHARACTERS_MAX * query.limit() / LogQuery.LINES_MAX
                    || late.getAsBoolean()) {
                behind = true;
                return;
            }
            lines = lines.hasNext() ? lines : reader.after(position).iterator();
            Line line = lines.hasNext() ? lines.next() : null;
            long start = line == null ? reader.end() : line.start();
            if (start > position) {
                deleted(source, reader.timeAt(start).time());
            }
            if (line != null && filter.test(line.text())) {
                following.add(found(source, reader, line));
                characters += line.ending() == Line.Ending.UNFINISHED
                        ? 0
                        : line.text().length();
            }
            position = line == null ? start : line.end();
            positions.put(source.key(), line != null && line.ending() == Line.Ending.UNFINISHED ? start : position);
        }
        if (source.ended && source.last.time().isBefore(cursor.time().minus(FILE_TIME_ERROR))) {
            positions.remove(source.key());
        }
    }

    private LogLine found(Source source, StreamReader reader, Line line) throws IOException {
        Mark mark = reader.timeAt(line.end());
        return new LogLine(
                mark.time(),
                source.output.task(),
                node,
                source.stream.name(),
                line.start(),
                line.text(),
                mark.approximate(),
                line.ending() == Line.Ending.CONTINUED,
                line.ending() == Line.Ending.UNFINISHED);
    }

    private void deleted(Source source, Instant until) {
        gap("deleted", source.name() + " up to " + until + " has been rotated away or deleted", until);
    }

    private void gap(String cause, String message, Instant until) {
        if (wants(until)) {
            gaps.add(new Logs.Gap(node, cause, message, Optional.of(until)));
        }
    }

    private void unreadable(TaskOutput output, StreamIndex stream, IOException e) {
        gaps.add(new Logs.Gap(
                node,
                "unreadable",
                stream.name() + " of " + output.task() + " cannot be read: " + e,
                Optional.empty()));
    }
}

package io.slipway.history.store;

import io.slipway.history.series.Row;
import io.slipway.history.series.Span;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A folder of segments. Each round is a file at first. When five minutes or an hour have passed, their files become
 * one, with the finest step that fits its share of the budget. If that is not enough, the oldest files go.
 *
 * <p>The folder is read at the first use. A damaged file is deleted, and leaves a gap. Blocks; thread-safe.
 */
public final class HistoryStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryStore.class);

    /** 25 hours take up to 69 % of the budget and 12 times five minutes 17 %; the rest is for single rounds. */
    private static final int HOURS_PER_BUDGET = 36;

    private static final int BLOCK_BYTES = 4096;
    private static final int MARKS_PER_FILE = 60;

    private final Path folder;
    private final long budgetBytes;
    private final Supplier<Instant> now;
    private final Map<String, Segment> segments = new HashMap<>();
    private long evictedUntil;
    private boolean loaded;
    private boolean closed;
    private volatile long bytes;

    /** @param step the rounds of each point */
    public record Found(int step, List<Row> rows) {}

    private interface Work<T> {
        T run() throws IOException;
    }

    /** @param budgetBytes the files never take more, also while one is written */
    public HistoryStore(Path folder, long budgetBytes, Supplier<Instant> now) {
        this.folder = folder;
        this.budgetBytes = budgetBytes;
        this.now = now;
    }

    /** The size of the files, in whole blocks. Does not block. */
    public long bytes() {
        return bytes;
    }

    /** Stores the rows of one round. */
    public synchronized void record(long round, List<Row> rows) throws IOException {
        load();
        Span span = new Span(round, 1);
        Iterator<Row> sorted =
                rows.stream().sorted(Comparator.comparing(Row::key)).iterator();
        BitSet one = BitSet.valueOf(new long[] {1});
        put(
                span,
                Segment.write(span, 1, one, () -> sorted.hasNext() ? sorted.next() : null, Long.MAX_VALUE)
                        .orElseThrow());
    }

    /** Deletes what is older than a day, and merges the files of times that have passed. */
    public synchronized void compact() throws IOException {
        load();
        long present = Span.round(now.get());
        Set<Span> due = new HashSet<>();
        for (Segment segment : List.copyOf(segments.values())) {
            if (segment.span.end() <= present - Span.DAY) {
                delete(Segment.name(segment.span));
                continue;
            }
            Stream.of(Span.HOUR, Span.FIVE_MINUTES)
                    .map(length -> Span.around(segment.span.start(), length))
                    .filter(span -> span.end() <= present)
                    .findFirst()
                    .filter(span -> span.length() > segment.span.length())
                    .ifPresent(due::add);
        }
        for (Span span : due) {
            merge(span, List.of());
        }
    }

    private List<Segment> within(Span span) {
        return segments.values().stream()
                .filter(one -> one.span.overlaps(span) && one.span.length() <= span.length())
                .toList();
    }

    private void merge(Span span, List<Segment> more) throws IOException {
        put(
                span,
                withoutDamaged(() -> fitted(
                        span,
                        Stream.concat(within(span).stream(), more.stream()).toList())));
        for (Segment part : within(span)) {
            if (!part.span.equals(span)) {
                delete(Segment.name(part.span));
            }
        }
    }

    private byte[] fitted(Span span, List<Segment> parts) throws IOException {
        long share = Math.min(Segment.BYTES_MAX, budgetBytes / HOURS_PER_BUDGET / (span.length() == Span.HOUR ? 1 : 2));
        for (int i = Span.STEPS.indexOf(Merge.finestStep(parts)); ; i++) {
            int step = Span.STEPS.get(i);
            Merge rows = new Merge(parts, step, "", MARKS_PER_FILE);
            Optional<byte[]> written =
                    Segment.write(span, step, rows.rounds(span), rows, step == span.length() ? Long.MAX_VALUE : share);
            if (written.isPresent()) {
                return written.get();
            }
        }
    }

    /**
     * The rows of some keys. They can have points and marks outside the span.
     *
     * @param step one of {@link Span#STEPS}; the result has a longer one if a file has
     */
    public synchronized Found read(List<String> keys, Span span, int step) throws IOException {
        load();
        return withoutDamaged(() -> {
            List<Segment> parts = segments.values().stream()
                    .filter(one -> one.span.overlaps(span))
                    .toList();
            int common = Math.max(step, Merge.finestStep(parts));
            List<Row> rows = new ArrayList<>();
            for (String key : keys) {
                rows.add(new Merge(parts, common, key, Integer.MAX_VALUE).take(key));
            }
            return new Found(common, rows);
        });
    }

    /** The last round before this one that was recorded, by any master; 0 for none. */
    public synchronized long lastBefore(long round) throws IOException {
        load();
        return segments.values().stream()
                .mapToLong(one -> one.span.start() + one.rounds.length() - 1)
                .filter(last -> last < round)
                .max()
                .orElse(0);
    }

    /** For comparison with another master. */
    public synchronized Inventory inventory() throws IOException {
        load();
        Map<String, String> files = new TreeMap<>();
        segments.forEach((name, one) -> files.put(name, HexFormat.of().formatHex(one.rounds.toByteArray())));
        return new Inventory(Math.max(evictedUntil, Span.round(now.get()) - Span.DAY), files);
    }

    /** A file for another master; empty if it has been merged or deleted. */
    public synchronized Optional<byte[]> file(String name) throws IOException {
        load();
        return withoutDamaged(() -> {
            Segment segment = segments.get(name);
            return segment == null ? Optional.empty() : Optional.of(segment.bytes());
        });
    }

    /**
     * Adds a file of another master to what is here.
     *
     * @throws DamagedSegment if it is no such file; nothing is changed then
     */
    public synchronized void add(String name, byte[] content) throws IOException {
        load();
        Span span = Segment.span(name)
                .orElseThrow(() -> new DamagedSegment(name, new IOException("no file of the history has such a name")));
        Segment copy = new Segment(span, Segment.Source.of(content));
        byte[] checked = copy.bytes();
        if (span.length() == 1) {
            put(span, checked);
        } else {
            merge(span, List.of(copy));
        }
    }

    private <T> T withoutDamaged(Work<T> work) throws IOException {
        while (true) {
            try {
                return work.run();
            } catch (DamagedSegment e) {
                if (!segments.containsKey(e.name)) {
                    throw e;
                }
                discard(e);
            }
        }
    }

    private void discard(DamagedSegment damage) throws IOException {
        LOG.warn("{}; it is deleted", damage.getMessage());
        delete(damage.name);
    }

    private void put(Span span, byte[] content) throws IOException {
        if (onDisk(content.length) > budgetBytes) {
            throw new IOException("one file needs " + content.length + " bytes; raise the setting history-megabytes");
        }
        evictFor(onDisk(content.length));
        Path file = Files.createDirectories(folder).resolve(Segment.name(span));
        WholeFile.replace(file, WholeFile.PRIVATE, out -> out.write(content));
        open(span, file);
    }

    private synchronized void open(Span span, Path file) throws IOException {
        Segment segment = new Segment(span, Segment.Source.of(file));
        Segment replaced = segments.put(Segment.name(span), segment);
        bytes += onDisk(segment.size) - (replaced == null ? 0 : onDisk(replaced.size));
    }

    /** By distance from now, so that the files of a clock that was far ahead go first. */
    private void evictFor(long needed) throws IOException {
        long present = Span.round(now.get());
        while (bytes + needed > budgetBytes) {
            Span farthest = Collections.max(
                            segments.values(), Comparator.comparingLong(one -> Math.abs(present - one.span.start())))
                    .span;
            if (farthest.start() < present) {
                evictedUntil = Math.max(evictedUntil, farthest.end());
            }
            delete(Segment.name(farthest));
        }
    }

    private synchronized void delete(String name) throws IOException {
        Files.deleteIfExists(folder.resolve(name));
        Segment removed = segments.remove(name);
        bytes -= removed == null ? 0 : onDisk(removed.size);
    }

    private static long onDisk(long size) {
        return (size + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    private void load() throws IOException {
        if (closed) {
            throw new IOException("this master is stopping");
        }
        if (!loaded && Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
                for (Path file : files) {
                    load(file);
                }
            }
            evictFor(0);
        }
        loaded = true;
    }

    private void load(Path file) throws IOException {
        String name = file.getFileName().toString();
        Optional<Span> span = Segment.span(name);
        if (name.endsWith(WholeFile.UNFINISHED)) {
            Files.delete(file);
        } else if (span.isPresent()) {
            try {
                open(span.get(), file);
            } catch (DamagedSegment e) {
                discard(e);
            }
        }
    }

    /** Waits for a write that is under way; later calls fail. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}

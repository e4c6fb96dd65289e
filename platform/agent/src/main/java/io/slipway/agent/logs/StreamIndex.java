package io.slipway.agent.logs;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives each byte of a task's {@code stdout} or {@code stderr} a time, and a position that stays the same through
 * rotations and restarts of the agent. Where an unknown amount is missing, one position is left out. Blocks;
 * thread-safe.
 */
public final class StreamIndex {
    /** What appears after a longer time without a look has an approximate time. */
    private static final Duration WATCHED = Duration.ofSeconds(5);

    private final String name;
    private final RotatedFiles files;
    private final IndexFiles stored;
    private final Clock clock;
    private List<Segment> segments = List.of();
    private Mark last = new Mark(0, Instant.EPOCH, true);
    private Optional<RotatedFiles.State> seen = Optional.empty();
    private Instant looked;
    private boolean loaded;

    /** Appends to the files. */
    public interface Writing {
        /** May rotate them. */
        void run() throws IOException;
    }

    /** @param empty a time at which the stream had no content yet */
    StreamIndex(String name, RotatedFiles files, Path folder, Clock clock, Instant empty) {
        this.name = name;
        this.files = files;
        this.stored = new IndexFiles(folder, name);
        this.clock = clock;
        this.looked = empty;
    }

    /** {@code stdout} or {@code stderr}. */
    public String name() {
        return name;
    }

    /** The end of the stream at the last look. */
    public synchronized Mark last() {
        return last;
    }

    /** Notes what has been written since the last look. Returns the end of the stream. */
    public synchronized Mark look() throws IOException {
        mark(growth());
        return last;
    }

    /**
     * Adds output whose times are known.
     *
     * @param marks with positions from the start of this output
     */
    public synchronized void write(Writing writing, List<Mark> marks) throws IOException {
        try {
            look();
        } finally {
            writing.run();
        }
        List<Mark> grown = growth();
        if (!grown.isEmpty()) {
            long start = grown.get(grown.size() - 1).end()
                    - marks.get(marks.size() - 1).end();
            mark(marks.stream()
                    .map(mark -> new Mark(start + mark.end(), mark.time(), false))
                    .toList());
        }
    }

    /**
     * The stream as it is now. The caller closes it.
     *
     * @param ended whether nothing more will be written
     */
    public synchronized StreamReader read(boolean ended) throws IOException {
        look();
        List<RotatedFiles.Open> open = files.open();
        try {
            List<StreamReader.Part> parts = place(open);
            mark(ends(parts));
            return new StreamReader(open, parts, stored.marks(), last, ended);
        } catch (IOException | RuntimeException e) {
            RotatedFiles.close(open);
            throw e;
        }
    }

    /** Opens no file in the usual cases: nothing has changed, or the newest file has grown. */
    private List<Mark> growth() throws IOException {
        Optional<RotatedFiles.State> now = RotatedFiles.state(files.newest());
        // Without content in the newest file, there may have been a rotation.
        now = now.isPresent() ? now : RotatedFiles.state(FileTree.rotated(files.newest(), 1));
        if (!loaded) {
            stored.load().ifPresent(this::resume);
            loaded = true;
        }
        if (now.equals(seen)) {
            return List.of();
        }
        if (seen.isPresent() && now.isPresent() && isWatched() && !segments.isEmpty() && newest().mayBeIn(now.get())) {
            seen = now;
            resize(now.get().size());
            return List.of(new Mark(newest().end(), now.get().changed(), false));
        }
        List<RotatedFiles.Open> open = files.open();
        try {
            List<Mark> ends = ends(place(open));
            seen = now;
            return ends;
        } finally {
            RotatedFiles.close(open);
        }
    }

    private void resume(IndexFiles.Stored before) {
        segments = new ArrayList<>(before.segments());
        last = before.last();
        resize(Math.max(last.end(), newest().end()) - newest().start());
    }

    private Segment newest() {
        return segments.get(segments.size() - 1);
    }

    private void resize(long size) {
        segments.set(segments.size() - 1, newest().withSize(size));
    }

    /** Finds the known segments among the files, and makes new ones of the files after them. */
    private List<StreamReader.Part> place(List<RotatedFiles.Open> open) throws IOException {
        List<StreamReader.Part> parts = new ArrayList<>();
        int next = 0;
        long end = !segments.isEmpty() ? newest().end() + 1 : files.kept() > 0 && open.size() > files.kept() ? 1 : 0;
        for (Segment known : segments) {
            for (int i = next; i < open.size(); i++) {
                if (known.isIn(open.get(i))) {
                    boolean grows = known.equals(newest());
                    Segment found = grows ? known.withSize(open.get(i).state().size()) : known;
                    parts.add(new StreamReader.Part(found, open.get(i)));
                    end = grows ? found.end() : end;
                    next = i + 1;
                    break;
                }
            }
        }
        for (RotatedFiles.Open file : open.subList(next, open.size())) {
            Segment added = Segment.of(end, file);
            parts.add(new StreamReader.Part(added, file));
            end = added.end();
        }
        List<Segment> placed = parts.stream().map(StreamReader.Part::segment).toList();
        if (!placed.isEmpty() && placed.get(placed.size() - 1).end() == end) { // positions are never used twice
            segments = new ArrayList<>(placed);
        }
        if (next < open.size()) {
            stored.changed(placed);
        }
        return parts;
    }

    private List<Mark> ends(List<StreamReader.Part> parts) {
        return parts.stream()
                .map(part -> new Mark(part.segment().end(), part.file().state().changed(), !isWatched()))
                .toList();
    }

    private boolean isWatched() {
        return clock.now().isBefore(looked.plus(WATCHED));
    }

    /** A task can give its files any time, so times are kept between the last one and now. */
    private void mark(List<Mark> marks) {
        looked = clock.now();
        List<Mark> added = new ArrayList<>();
        for (Mark mark : marks) {
            if (mark.end() > last.end()) {
                Instant time = mark.time().isBefore(last.time()) ? last.time() : mark.time();
                last = new Mark(mark.end(), time.isAfter(looked) ? looked : time, mark.approximate());
                added.add(last);
            }
        }
        if (!added.isEmpty()) {
            stored.append(added);
        }
    }
}

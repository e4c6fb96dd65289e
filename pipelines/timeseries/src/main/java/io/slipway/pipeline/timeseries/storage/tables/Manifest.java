package io.slipway.pipeline.timeseries.storage.tables;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where the points of one track and bucket are.
 *
 * @param written the versions of the first and last change in its own log; null if it never had one there
 * @param shared the same for its points in the shared log, as far as that is not trimmed
 */
public record Manifest(
        Track track,
        Bucket bucket,
        @Nullable Versions written,
        @Nullable Versions shared,
        List<Segment> segments) {
    /**
     * Changes that are applied on top of those of the layers before. Layers may overlap, because repeating changes in
     * their order does no harm.
     *
     * @param segment null if they are only in the log
     */
    public record Layer(Versions versions, @Nullable Segment segment) {}

    public Manifest {
        segments = List.copyOf(segments);
    }

    /** As it is stored. */
    public Manifest(Track track, Bucket bucket, @Nullable Versions written, List<Segment> segments) {
        this(track, bucket, written, null, segments);
    }

    /** Whether its own log may have changes with these versions. */
    public boolean wrote(Versions versions) {
        return written != null && written.overlaps(versions);
    }

    /** The highest version in both logs, or 0. */
    public long lastLogged() {
        Versions logged = Versions.span(written, shared);
        return logged == null ? 0 : logged.to();
    }

    /** The segments that no other replaces, and the log wherever these leave a gap; the oldest first. */
    public List<Layer> layers() {
        List<Segment> sorted = new ArrayList<>(segments);
        sorted.removeIf(segment -> !segment.isReadable());
        sorted.sort(Segment.REPLACING_FIRST);
        List<Layer> layers = new ArrayList<>();
        long next = 0;
        for (Segment segment : sorted) {
            if (segment.versions().to() >= next) {
                addGap(next, segment.versions().from() - 1, layers);
                layers.add(new Layer(segment.versions(), segment));
                next = segment.versions().to() + 1;
            }
        }
        addGap(next, Long.MAX_VALUE, layers);
        return layers;
    }

    private void addGap(long from, long to, List<Layer> layers) {
        Versions logged = Versions.span(written, shared);
        if (logged != null && from <= to && logged.overlaps(new Versions(from, to))) {
            layers.add(new Layer(new Versions(Math.max(from, logged.from()), Math.min(to, logged.to())), null));
        }
    }

    /** Whether some changes are only in the log. */
    public boolean hasLog() {
        return layers().stream().anyMatch(layer -> layer.segment == null);
    }

    /** Whether the log may have lost changes with these versions. */
    public boolean isTrimmed(Versions versions) {
        return segments.stream().anyMatch(one -> one.isFinal() && one.versions().overlaps(versions));
    }

    /** What is left of some versions after those at their start that the log no longer has to keep; null for none. */
    public @Nullable Versions stillNeeded(Versions versions) {
        long from = versions.from();
        for (Segment one : segments.stream()
                .filter(Segment::isFinal)
                .sorted(Comparator.comparingLong(one -> one.versions().from()))
                .toList()) {
            from = one.versions().from() <= from ? Math.max(from, one.versions().to() + 1) : from;
        }
        return from > versions.to() ? null : new Versions(from, versions.to());
    }

    /** The highest version of its log and of all its segments. */
    public long lastVersion() {
        return segments.stream().mapToLong(one -> one.versions().to()).reduce(lastLogged(), Math::max);
    }

    /** Whether another segment has the last version of this one, or will have it when it is written. */
    public boolean hasOtherAtEndOf(Segment segment) {
        var end = new Versions(segment.versions().to(), segment.versions().to());
        return segments.stream()
                .filter(one -> !one.id().equals(segment.id()) && one.state() != Segment.State.DISCARDED)
                .anyMatch(one -> one.versions().overlaps(end));
    }

    /** Without a {@code ChunkStorage.clear} that a running compaction may still undo. */
    public Manifest withoutDoubtfulDeletion() {
        List<Segment> kept = new ArrayList<>(segments);
        kept.removeIf(one -> one.state() == Segment.State.READY
                && one.versions().from() == 0
                && one.content().blocks() == 0
                && hasOtherAtEndOf(one));
        return new Manifest(track, bucket, written, shared, kept);
    }

    /** The readable segments that begin before all versions. */
    public Set<UUID> firstSegments() {
        return segments.stream()
                .filter(one -> one.isReadable() && one.versions().from() == 0)
                .map(Segment::id)
                .collect(Collectors.toSet());
    }

    /** Whether a conversion has copied its rows, which are before all versions. */
    public boolean hasRows() {
        return !firstSegments().isEmpty();
    }
}

package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Track;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where the points of one track and bucket are.
 *
 * @param written the versions of its first and last change; null if it never had one in the log
 */
public record Manifest(Track track, Bucket bucket, @Nullable Versions written, List<Segment> segments) {
    /**
     * Changes that are applied on top of those of the layers before. Layers may overlap, because repeating changes in
     * their order does no harm.
     *
     * @param segment null if they are only in the log
     */
    record Layer(Versions versions, @Nullable Segment segment) {}

    public Manifest {
        segments = List.copyOf(segments);
    }

    /** The segments that no other replaces, and the log wherever these leave a gap; the oldest first. */
    List<Layer> layers() {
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
        if (written != null && from <= to && written.overlaps(new Versions(from, to))) {
            layers.add(new Layer(new Versions(Math.max(from, written.from()), Math.min(to, written.to())), null));
        }
    }

    /** Whether some changes are only in the log. */
    boolean hasLog() {
        return layers().stream().anyMatch(layer -> layer.segment == null);
    }

    /** Whether the log may have lost changes with these versions. */
    boolean isTrimmed(Versions versions) {
        return segments.stream().anyMatch(one -> one.isFinal() && one.versions().overlaps(versions));
    }

    /** The highest version of its log and of all its segments. */
    long lastVersion() {
        return segments.stream()
                .mapToLong(one -> one.versions().to())
                .reduce(written == null ? 0 : written.to(), Math::max);
    }

    /** Whether another segment has the last version of this one, or will have it when it is written. */
    boolean hasOtherAtEndOf(Segment segment) {
        var end = new Versions(segment.versions().to(), segment.versions().to());
        return segments.stream()
                .filter(one -> !one.id().equals(segment.id()) && one.state() != Segment.State.DISCARDED)
                .anyMatch(one -> one.versions().overlaps(end));
    }

    /** The readable segments that begin before all versions. */
    Set<UUID> firstSegments() {
        return segments.stream()
                .filter(one -> one.isReadable() && one.versions().from() == 0)
                .map(Segment::id)
                .collect(Collectors.toSet());
    }

    /** Whether a conversion has copied its rows, which are before all versions. */
    boolean hasRows() {
        return !firstSegments().isEmpty();
    }

    /** Whether a conversion has begun to copy its rows, and has not finished. */
    boolean isCopyingRows() {
        return !hasRows() && segments.stream().anyMatch(one -> one.state() == Segment.State.WRITING);
    }
}

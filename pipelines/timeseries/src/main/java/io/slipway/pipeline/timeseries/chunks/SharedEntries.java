package io.slipway.pipeline.timeseries.chunks;

import io.slipway.pipeline.timeseries.core.Bucket;
import io.slipway.pipeline.timeseries.core.Series;
import io.slipway.pipeline.timeseries.core.StoredPoint;
import io.slipway.pipeline.timeseries.core.Track;
import io.slipway.pipeline.timeseries.core.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The format of entries of the shared log, whose kinds follow those of {@link LogEntries}.
 *
 * <p>An entry of a process has compressed parts, which are applied in their order. A part has sections, each with a
 * track and some points without details. The text of a series is only at its first use in a part.
 * A section without points is a notice: the track has changed in another way. A lasting one also
 * stands for later changes, until the next checkpoint.
 *
 * <p>A checkpoint has, for each track and bucket, the first and last version of its points in the log.
 */
final class SharedEntries {
    private static final int POINTS = 3;
    private static final int CHECKPOINT = 4;

    /** The flags of a point. */
    private static final int WHOLE = 1;

    /** A stored point may be followed by a number about its sender, which nothing uses. */
    private static final int WITH_ORIGIN = 2;

    /** From so many points on, a track's own entry costs little more than its points, and needs less memory. */
    private static final int MAX_POINTS = 1000;

    /** But not if its series have no more points than this on average: it would be compacted every few scrapes. */
    private static final int SCRAPE_POINTS = 2;

    /** These two keep a section small enough for a part. */
    private static final int SECTION_POINTS = 64;

    private static final int MAX_SERIES_CHARS = 4096;
    private static final int PART_BYTES = 256 * 1024;

    /** Gets the content of an entry. */
    interface Reader {
        void point(Track track, String series, long atMs, Value value);

        void notice(Track track, boolean lasting);
    }

    private SharedEntries() {}

    /** Whether the points that a write has for one track belong into this log. */
    static boolean takes(List<StoredPoint> points) {
        for (StoredPoint point : points) {
            if (!point.detail().isEmpty() || point.series().length() > MAX_SERIES_CHARS) {
                return false;
            }
        }
        if (points.size() < MAX_POINTS) {
            return true;
        }
        Set<String> series = new HashSet<>();
        for (int i = 0; i < points.size() && SCRAPE_POINTS * series.size() < points.size(); i++) {
            series.add(points.get(i).series());
        }
        return SCRAPE_POINTS * series.size() >= points.size();
    }

    /** The parts for the points of one write. A track without points gets a notice, which is {@code lasting} or not. */
    static List<byte[]> parts(Map<Track, List<StoredPoint>> tracks, boolean lasting) {
        List<byte[]> parts = new ArrayList<>();
        for (var each = sections(tracks).iterator(); each.hasNext(); ) {
            var out = new ByteWriter();
            Map<String, Integer> known = new HashMap<>();
            long lastMs = 0;
            while (each.hasNext() && out.size() < PART_BYTES) {
                var section = each.next();
                write(section.getKey(), out).count(section.getValue().size());
                if (section.getValue().isEmpty()) {
                    out.flag(lasting);
                }
                for (StoredPoint point : section.getValue()) {
                    write(Series.tagsOf(point.series()), known, out).signed(point.atMs() - lastMs);
                    write(point, out);
                    lastMs = point.atMs();
                }
            }
            parts.add(new ByteWriter().compressed(out.toArray()).toArray());
        }
        return parts;
    }

    private static List<Map.Entry<Track, List<StoredPoint>>> sections(Map<Track, List<StoredPoint>> tracks) {
        List<Map.Entry<Track, List<StoredPoint>>> sections = new ArrayList<>();
        tracks.forEach((track, points) -> {
            for (int from = 0; from == 0 || from < points.size(); from += SECTION_POINTS) {
                sections.add(Map.entry(track, points.subList(from, Math.min(points.size(), from + SECTION_POINTS))));
            }
        });
        return sections;
    }

    private static ByteWriter write(Track track, ByteWriter out) {
        return out.text(track.metric()).flag(track.ends());
    }

    private static ByteWriter write(String series, Map<String, Integer> known, ByteWriter out) {
        Integer number = known.putIfAbsent(series, known.size() + 1);
        return number == null ? out.count(0).text(series) : out.count(number);
    }

    private static void write(StoredPoint point, ByteWriter out) {
        if (point.value() instanceof Value.Whole whole) {
            out.count(WHOLE).signed(whole.number());
        } else {
            out.count(0).real(point.value().asDouble());
        }
    }

    static byte[] ofParts(List<byte[]> parts) {
        ByteWriter out = new ByteWriter().count(POINTS);
        parts.forEach(out::bytes);
        return out.toArray();
    }

    static void read(byte[] entry, Reader reader) {
        for (ByteReader parts = open(entry); parts.hasMore(); ) {
            var in = new ByteReader(new ByteReader(parts.bytes()).compressed());
            List<String> known = new ArrayList<>();
            long atMs = 0;
            while (in.hasMore()) {
                var track = new Track(in.text(), in.flag());
                int points = in.size();
                if (points == 0) {
                    reader.notice(track, in.flag());
                }
                for (; points > 0; points--) {
                    int number = in.size();
                    if (number == 0) {
                        known.add(in.text());
                    }
                    atMs += in.signed();
                    int flags = in.size();
                    Value value = (flags & WHOLE) != 0 ? Value.of(in.signed()) : Value.ofAny(in.real());
                    if ((flags & WITH_ORIGIN) != 0) {
                        in.count();
                    }
                    reader.point(track, known.get((number == 0 ? known.size() : number) - 1), atMs, value);
                }
            }
        }
    }

    static byte[] ofCheckpoint(Map<Place, Versions> places) {
        var out = new ByteWriter();
        places.forEach((place, versions) -> write(place.track(), out)
                .signed(place.bucket().startMs())
                .count(versions.from())
                .count(versions.to() - versions.from()));
        return new ByteWriter().count(CHECKPOINT).compressed(out.toArray()).toArray();
    }

    static Map<Place, Versions> readCheckpoint(byte[] entry) {
        Map<Place, Versions> places = new LinkedHashMap<>();
        for (var in = new ByteReader(open(entry).compressed()); in.hasMore(); ) {
            var place = new Place(new Track(in.text(), in.flag()), new Bucket(in.signed()));
            long from = in.count();
            places.put(place, new Versions(from, from + in.count()));
        }
        return places;
    }

    private static ByteReader open(byte[] entry) {
        var in = new ByteReader(entry);
        BlockIndex.requireFormat(in.size(), CHECKPOINT);
        return in;
    }
}

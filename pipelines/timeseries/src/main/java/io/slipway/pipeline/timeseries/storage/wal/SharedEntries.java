package io.slipway.pipeline.timeseries.storage.wal;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Samples;
import io.slipway.pipeline.timeseries.model.SeriesKey;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.storage.blocks.BlockIndex;
import io.slipway.pipeline.timeseries.storage.blocks.ByteReader;
import io.slipway.pipeline.timeseries.storage.blocks.ByteWriter;
import io.slipway.pipeline.timeseries.storage.tables.Place;
import io.slipway.pipeline.timeseries.storage.tables.Versions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The format of entries of the shared log, whose kinds follow those of {@link LogEntries}.
 *
 * <p>An entry of a process has compressed parts, which are applied in their order. A part has sections, each with a
 * track and some points without details. A point has the text of its series, or the number of an earlier text of its
 * part. A section without points is a notice: the track has changed in another way. A lasting one also stands
 * for later changes, until the next checkpoint.
 *
 * <p>A checkpoint has, for each track and bucket, the first and last version of its points in the log.
 */
public final class SharedEntries {
    /** No metric has this name. A notice for it asks for a compaction. */
    public static final Track ROUND = Track.pointsOf("");

    private static final int POINTS = 3;
    private static final int CHECKPOINT = 4;

    /** Stops programs that do not know {@code StorageFormat.SPREAD_LOG}, and would compact a part of the log. */
    private static final int SPREAD_CHECKPOINT = 5;

    /** The approximate memory that a reader needs for a point, with the room to grow. */
    public static final int POINT_WEIGHT = 16;

    /** The same for a run of points with one track, version and time. */
    public static final int RUN_WEIGHT = 24;

    /** The same for the first point of a track and bucket. */
    public static final int PLACE_WEIGHT = 256;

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

    private static final int MAX_SERIES_BYTES = 4096;
    private static final int PART_BYTES = 256 * 1024;

    /** Gets the content of an entry. */
    public interface Reader {
        /** Returns a number for the series whose text is in a range of bytes. */
        int series(byte[] bytes, int from, int to);

        /** The value is given as for {@link Value#ofBits}. */
        void point(Track track, int series, long atMs, boolean whole, long bits);

        void notice(Track track, boolean lasting);
    }

    private SharedEntries() {}

    /** The approximate memory that a reader needs for a series whose text has so many bytes. */
    public static int weightOfSeries(int length) {
        return 112 + 2 * length;
    }

    /** Whether the points that a write has for one track belong into this log. */
    public static boolean takes(Samples points) {
        for (int i = 0; i < points.size(); i++) {
            if (points.series(i).text().length > MAX_SERIES_BYTES) {
                return false;
            }
        }
        if (points.size() < MAX_POINTS) {
            return true;
        }
        long[] hashes = new long[points.size()];
        Arrays.setAll(hashes, i -> points.series(i).hash());
        Arrays.sort(hashes);
        int series = 1;
        for (int i = 1; i < hashes.length; i++) {
            series += hashes[i] == hashes[i - 1] ? 0 : 1;
        }
        return SCRAPE_POINTS * series >= points.size();
    }

    /** The parts for the points of one write. A track without points gets a notice, which is {@code lasting} or not. */
    static List<byte[]> parts(Map<Track, Samples> tracks, boolean lasting) {
        List<byte[]> parts = new ArrayList<>();
        var part = new Part();
        for (var each : tracks.entrySet()) {
            Samples points = each.getValue();
            for (int from = 0; from == 0 || from < points.size(); from += SECTION_POINTS) {
                if (part.out.size() >= PART_BYTES) {
                    parts.add(part.compressed());
                    part = new Part();
                }
                int to = Math.min(points.size(), from + SECTION_POINTS);
                write(each.getKey(), part.out).count(to - from);
                if (to == from) {
                    part.out.flag(lasting);
                }
                for (int i = from; i < to; i++) {
                    part.add(points, i);
                }
            }
        }
        parts.add(part.compressed());
        return parts;
    }

    /** A part that is being written. The compression finds the other repeats of a series. */
    private static final class Part {
        private final ByteWriter out = new ByteWriter();
        private @Nullable SeriesKey lastSeries;
        private int texts;
        private long lastMs;

        void add(Samples points, int index) {
            SeriesKey series = points.series(index);
            if (series.equals(lastSeries)) {
                out.count(texts);
            } else {
                out.count(0).bytes(series.text());
                texts++;
                lastSeries = series;
            }
            out.signed(points.time(index) - lastMs);
            lastMs = points.time(index);
            if (points.isWhole(index)) {
                out.count(WHOLE).signed(points.bits(index));
            } else {
                out.count(0).real(Double.longBitsToDouble(points.bits(index)));
            }
        }

        byte[] compressed() {
            return new ByteWriter().compressed(out.toArray()).toArray();
        }
    }

    private static ByteWriter write(Track track, ByteWriter out) {
        return out.text(track.metric()).flag(track.ends());
    }

    static byte[] ofParts(List<byte[]> parts) {
        ByteWriter out = new ByteWriter().count(POINTS);
        parts.forEach(out::bytes);
        return out.toArray();
    }

    public static void read(byte[] entry, Reader reader) {
        for (ByteReader parts = open(entry); parts.hasMore(); ) {
            readPart(new ByteReader(parts.bytes()).compressed(), reader);
        }
    }

    private static void readPart(byte[] part, Reader reader) {
        int[] known = new int[64];
        int texts = 0;
        long atMs = 0;
        for (var in = new ByteReader(part); in.hasMore(); ) {
            var track = new Track(in.text(), in.flag());
            int points = in.size();
            if (points == 0) {
                reader.notice(track, in.flag());
            }
            for (; points > 0; points--) {
                int number = in.size();
                if (number == 0) {
                    int from = in.skipText();
                    known = texts < known.length ? known : Arrays.copyOf(known, 2 * texts);
                    known[texts++] = reader.series(part, from, in.at());
                    number = texts;
                }
                atMs += in.signed();
                int flags = in.size();
                boolean whole = (flags & WHOLE) != 0;
                long bits = whole ? in.signed() : Double.doubleToLongBits(in.real());
                if ((flags & WITH_ORIGIN) != 0) {
                    in.count();
                }
                reader.point(track, known[number - 1], atMs, whole, bits);
            }
        }
    }

    /** @param spread whether writers may have partitions of their own from now on */
    public static byte[] ofCheckpoint(Map<Place, Versions> places, boolean spread) {
        var out = new ByteWriter();
        places.forEach((place, versions) -> write(place.track(), out)
                .signed(place.bucket().startMs())
                .count(versions.from())
                .count(versions.to() - versions.from()));
        return new ByteWriter()
                .count(spread ? SPREAD_CHECKPOINT : CHECKPOINT)
                .compressed(out.toArray())
                .toArray();
    }

    public static Map<Place, Versions> readCheckpoint(byte[] entry) {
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
        BlockIndex.requireFormat(in.size(), SPREAD_CHECKPOINT);
        return in;
    }
}

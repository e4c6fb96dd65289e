package io.slipway.pipeline.timeseries.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Removes the points of a bucket that later ones correct. These are rare, so it first reads only hashes of the
 * identities, and reads the points again only if there are duplicates.
 *
 * @param identity the escaped name of the tag
 */
record SupersededPoints(Storage storage, Track track, Bucket bucket, String identity) {
    /** The maximum number of hashes in memory, 8 bytes each. A bucket with more is read several times. */
    private static final int MAX_HASHES = 2_000_000;

    private static final int BATCH = 5_000;

    /** A total order, so that all processes keep the same point of equal versions. */
    private static final Comparator<Deletion> LAST = Comparator.comparingLong(Deletion::versionUs)
            .thenComparingLong(Deletion::firstMs)
            .thenComparing(Deletion::series, TextOrder::compareSeries)
            .thenComparing(Deletion::firstDetail);

    /** Returns their number. */
    int remove() {
        int removed = 0;
        int parts = 1;
        for (int part = 0; part < parts; part++) {
            var hashes = new Hashes(part, parts);
            read((value, point) -> hashes.add(Tags.hash(value)));
            if (hashes.isFull()) {
                part = -1;
                parts *= 2;
                continue;
            }
            long[] duplicates = hashes.duplicates();
            if (duplicates.length > 0) {
                removed += remove(duplicates);
            }
        }
        return removed;
    }

    private int remove(long[] duplicates) {
        Map<String, Deletion> last = new HashMap<>();
        List<Deletion> batch = new ArrayList<>();
        int[] removed = {0};
        read((value, point) -> {
            Deletion before =
                    Arrays.binarySearch(duplicates, Tags.hash(value)) < 0 ? null : last.putIfAbsent(value, point);
            if (before == null) {
                return;
            }
            boolean later = LAST.compare(point, before) > 0;
            last.put(value, later ? point : before);
            batch.add(later ? before : point);
            if (++removed[0] % BATCH == 0) {
                storage.delete(track, batch);
                batch.clear();
            }
        });
        storage.delete(track, batch);
        return removed[0];
    }

    /** Passes the identity of each point, and what would remove it. */
    private void read(BiConsumer<String, Deletion> reader) {
        storage.scanWithHidden(track, Selection.ALL.in(bucket)).forEach((tags, chunk) -> {
            Points points = chunk.points();
            for (int i = 0; i < points.size(); i++) {
                String value = Tags.find(identity, points.detail(i));
                if (value != null) {
                    reader.accept(
                            value, Deletion.of(chunk.series(), points.time(i), points.detail(i), points.version(i)));
                }
            }
        });
    }

    /** The hashes of one of several equal parts. */
    private static final class Hashes {
        private final int part;
        private final int parts;
        private long[] all = new long[1024];
        private int count;

        Hashes(int part, int parts) {
            this.part = part;
            this.parts = parts;
        }

        void add(long hash) {
            if ((hash & parts - 1) != part || isFull()) {
                return;
            }
            if (count == all.length) {
                all = Arrays.copyOf(all, Math.min(MAX_HASHES, 2 * count));
            }
            all[count++] = hash;
        }

        boolean isFull() {
            return count == MAX_HASHES;
        }

        /** The hashes that occur more than once, sorted. */
        long[] duplicates() {
            Arrays.sort(all, 0, count);
            long[] duplicates = new long[16];
            int found = 0;
            for (int i = 1; i < count; i++) {
                if (all[i] == all[i - 1] && (found == 0 || duplicates[found - 1] != all[i])) {
                    duplicates = found == duplicates.length ? Arrays.copyOf(duplicates, 2 * found) : duplicates;
                    duplicates[found++] = all[i];
                }
            }
            return Arrays.copyOf(duplicates, found);
        }
    }
}

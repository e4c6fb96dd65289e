package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Tags;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

/**
 * Points that one task reads: some of the series in a bucket of the store. Pure.
 *
 * @param startMs start of the bucket
 * @param share number of this part of the bucket, from 0
 * @param shares number of all parts of the bucket
 */
record Part(long startMs, int share, int shares) implements Serializable {
    /** Divides buckets into parts, so that there are at least {@code wanted} if there are buckets. */
    static List<Part> of(List<Bucket> buckets, int wanted) {
        int shares = buckets.isEmpty() ? 1 : (wanted + buckets.size() - 1) / buckets.size();
        var parts = new ArrayList<Part>();
        for (Bucket bucket : buckets) {
            for (int share = 0; share < shares; share++) {
                parts.add(new Part(bucket.startMs(), share, shares));
            }
        }
        return parts;
    }

    long endMs() {
        return startMs + Bucket.LENGTH_MS - 1;
    }

    /** Whether the series with these tags belongs to this part. */
    boolean has(Tags series) {
        return Math.floorMod(series.text().hashCode(), shares) == share;
    }
}

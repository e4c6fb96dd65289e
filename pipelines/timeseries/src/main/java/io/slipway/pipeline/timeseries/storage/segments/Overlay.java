package io.slipway.pipeline.timeseries.storage.segments;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Points;
import org.jspecify.annotations.Nullable;

/** Reads later points on top of earlier ones. Only chunks that overlap are unpacked. */
public record Overlay(Cursor earlier, Cursor later) implements Cursor.Chunks {
    public static Cursor of(Cursor earlier, Cursor later) {
        return new Cursor(new Overlay(earlier, later));
    }

    @Override
    public @Nullable Chunk next() {
        Chunk below = earlier.peek();
        Chunk above = later.peek();
        if (below == null || above == null) {
            return below != null ? earlier.next() : above != null ? later.next() : null;
        }
        if (!below.series().equals(above.series())
                || below.lastMs() < above.firstMs()
                || above.lastMs() < below.firstMs()) {
            return (Cursor.compare(below, above) < 0 ? earlier : later).next();
        }
        return Chunk.of(below.series(), merge(below.points(), above.points()));
    }

    /** Ends with the first of both that runs out, because its next chunk may overlap the rest of the other. */
    private Points merge(Points below, Points above) {
        var merged = new Points.Builder(Math.min(below.size(), above.size()));
        int b = 0;
        int a = 0;
        while (b < below.size() && a < above.size()) {
            int order = below.compare(b, above, a);
            if (order < 0 || (order == 0 && below.version(b) > above.version(a))) {
                merged.add(below, b);
            } else {
                merged.add(above, a);
            }
            b += order <= 0 ? 1 : 0;
            a += order >= 0 ? 1 : 0;
        }
        earlier.take(b);
        later.take(a);
        return merged.asAdded();
    }
}

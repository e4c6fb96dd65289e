package io.slipway.pipeline.timeseries.storage.blocks;

import io.slipway.pipeline.timeseries.model.Points;
import java.util.Arrays;

/**
 * The format of the points of chunks that are compressed together: a {@link Column} each for times and values, and if
 * needed large whole numbers, versions and details. The values of a chunk are stored as decimals with the fewest places
 * that give each back exactly, or else as their bits.
 */
public final class Page {
    private static final double[] POWERS = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    /** In place of a number of decimal places. */
    private static final int BITS = 16;

    private Page() {}

    /** @param ends for each chunk, the index after its last point */
    public static byte[] write(Points points, int[] ends) {
        var out = new ByteWriter();
        var numbers = new long[points.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = points.time(i);
        }
        Column.write(numbers, ends, out);
        var places = new byte[ends.length];
        for (int chunk = 0; chunk < ends.length; chunk++) {
            places[chunk] = (byte) toWhole(points, chunk == 0 ? 0 : ends[chunk - 1], ends[chunk], numbers);
        }
        Column.write(numbers, ends, out.compressed(places));
        out.flag(points.hasLargeWholes());
        if (points.hasLargeWholes()) {
            Arrays.setAll(numbers, points::largeWhole);
            Column.write(numbers, ends, out);
        }
        out.flag(points.hasDetails());
        if (points.hasDetails()) {
            Arrays.setAll(numbers, points::version);
            Column.write(numbers, ends, out);
            var details = new ByteWriter();
            for (int i = 0; i < numbers.length; i++) {
                details.text(points.detail(i));
            }
            out.compressed(details.toArray());
        }
        return out.toArray();
    }

    /** Returns the number of decimal places. */
    private static int toWhole(Points points, int from, int to, long[] numbers) {
        for (int places = 0; places < BITS; places++) {
            if (scale(points, from, to, POWERS[places], numbers)) {
                return places;
            }
        }
        for (int i = from; i < to; i++) {
            numbers[i] = Double.doubleToRawLongBits(points.number(i));
        }
        return BITS;
    }

    private static boolean scale(Points points, int from, int to, double power, long[] numbers) {
        for (int i = from; i < to; i++) {
            numbers[i] = (long) Math.rint(points.number(i) * power);
            if (numbers[i] / power != points.number(i)) {
                return false;
            }
        }
        return true;
    }

    /** The points of consecutive chunks, which are at {@code from} to {@code to}, exclusive. */
    static Points read(byte[] page, int[] ends, int from, int to) {
        var in = new ByteReader(page);
        long[] times = Column.read(ends, from, to, in);
        byte[] places = in.compressed();
        long[] numbers = Column.read(ends, from, to, in);
        var values = new double[numbers.length];
        for (int chunk = 0, start = from; start < to; chunk++) {
            if (ends[chunk] > start) {
                toValues(numbers, start - from, ends[chunk] - from, places[chunk], values);
                start = ends[chunk];
            }
        }
        long[] wholes = in.flag() ? Column.read(ends, from, to, in) : null;
        if (!in.flag()) {
            return new Points(times, values, wholes, null, null);
        }
        long[] versions = Column.read(ends, from, to, in);
        var texts = new ByteReader(in.compressed());
        for (int skipped = 0; skipped < from; skipped++) {
            texts.skipText();
        }
        var details = new String[times.length];
        Arrays.setAll(details, i -> texts.text());
        return new Points(times, values, wholes, details, versions);
    }

    private static void toValues(long[] numbers, int from, int to, int places, double[] values) {
        double power = places == BITS ? 0 : POWERS[places];
        for (int i = from; i < to; i++) {
            values[i] = places == BITS ? Double.longBitsToDouble(numbers[i]) : numbers[i] / power;
        }
    }
}

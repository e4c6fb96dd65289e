package io.slipway.history.store;

import io.slipway.history.series.Mark;
import io.slipway.history.series.Point;
import io.slipway.history.series.Row;
import io.slipway.history.series.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rows of several segments as one, with a common step. Segments overlap after a crash, and when masters have each
 * missed other rounds; no round counts twice.
 */
final class Merge implements Segment.Rows {
    private final List<Input> inputs = new ArrayList<>();
    private final Set<Long> rounds = new HashSet<>();
    private final int step;
    private final int marksMax;

    private static final class Input {
        private final Segment.Rows rows;

        /** Its points that have a round of an earlier input. */
        private final Set<Long> repeated = new HashSet<>();

        private @Nullable Row head;

        Input(Segment.Rows rows) throws IOException {
            this.rows = rows;
            head = rows.next();
        }
    }

    /**
     * @param step at least {@link #finestStep}
     * @param from the first key
     * @param marksMax of each kind in a row
     */
    Merge(List<Segment> segments, int step, String from, int marksMax) throws IOException {
        this.step = step;
        this.marksMax = marksMax;
        // Coarse points cannot be divided, so fine ones fill in around them.
        Comparator<Segment> order =
                Comparator.<Segment>comparingInt(one -> -one.step).thenComparingInt(one -> -one.rounds.cardinality());
        for (Segment segment : segments.stream().sorted(order).toList()) {
            Input input = new Input(segment.rows(from));
            for (int offset : segment.rounds.stream().toArray()) {
                long round = segment.span.start() + offset;
                if (!rounds.add(round)) {
                    input.repeated.add(Span.around(round, segment.step).start());
                }
            }
            inputs.add(input);
        }
    }

    static int finestStep(List<Segment> segments) {
        return segments.stream().mapToInt(one -> one.step).max().orElse(1);
    }

    /** The rounds of all inputs, which must be within this span. */
    BitSet rounds(Span span) {
        BitSet all = new BitSet();
        rounds.forEach(round -> all.set((int) (round - span.start())));
        return all;
    }

    @Override
    public @Nullable Row next() throws IOException {
        String key = null;
        for (Input input : inputs) {
            if (input.head != null && (key == null || input.head.key().compareTo(key) < 0)) {
                key = input.head.key();
            }
        }
        return key == null ? null : take(key);
    }

    /** The row of a key, before which no input has another. It is empty if none has the key. */
    Row take(String key) throws IOException {
        SortedMap<Long, Point> points = new TreeMap<>();
        List<Mark> marks = new ArrayList<>();
        for (Input input : inputs) {
            Row row = input.head;
            if (row != null && row.key().equals(key)) {
                row.points().keySet().removeAll(input.repeated);
                row.points()
                        .forEach((round, point) ->
                                points.merge(Span.around(round, step).start(), point, Point::and));
                marks.addAll(row.marks());
                input.head = input.rows.next();
            }
        }
        return new Row(key, points, Mark.thinned(marks, marksMax));
    }
}

package io.slipway.history;

import io.slipway.history.series.Figure;
import io.slipway.history.series.Mark;
import io.slipway.history.series.Point;
import io.slipway.history.series.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answer of the API. Each series has a value or null for each time; one without any value is left out.
 *
 * @param times when each step begins, in seconds since 1970
 * @param series of the subject; for a release, of its new instances
 * @param old of a release's old instances
 */
record Chart(
        String id,
        int stepSeconds,
        List<Long> times,
        Map<String, List<@Nullable Number>> series,
        @Nullable Map<String, List<@Nullable Number>> old,
        List<Mark> marks) {
    private static final int MARKS_MAX = 200;

    /** The steps of a chart. */
    record Axis(Span span, int step) {
        private LongStream rounds() {
            return LongStream.iterate(
                    Span.around(span.start(), step).start(), round -> round < span.end(), round -> round + step);
        }

        Map<String, List<@Nullable Number>> series(Map<Long, Point> points, Set<Figure> without) {
            Map<String, List<@Nullable Number>> all = new LinkedHashMap<>();
            for (Figure figure : Figure.values()) {
                List<@Nullable Number> values = new ArrayList<>();
                rounds().forEach(round -> {
                    Point point = points.get(round);
                    values.add(point == null ? null : rounded(figure.of(point)));
                });
                if (!without.contains(figure) && values.stream().anyMatch(Objects::nonNull)) {
                    all.put(figure.text(), values);
                }
            }
            return all;
        }

        Chart chart(
                String id,
                Map<String, List<@Nullable Number>> series,
                @Nullable Map<String, List<@Nullable Number>> old,
                Stream<Mark> marks) {
            List<Mark> within = marks.filter(mark -> span.overlaps(new Span(Span.round(mark.time()), 1)))
                    .toList();
            return new Chart(
                    id,
                    step * Span.ROUND_SECONDS,
                    rounds().mapToObj(round -> round * Span.ROUND_SECONDS).toList(),
                    series,
                    old,
                    Mark.thinned(within, MARKS_MAX));
        }
    }

    /** One error in an hour must not become 0. */
    private static @Nullable Number rounded(double value) {
        if (Double.isNaN(value)) {
            return null;
        } else if (value == Math.rint(value)) {
            return (long) value;
        }
        return Math.round(value * 1e4) / 1e4;
    }
}

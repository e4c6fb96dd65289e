package io.slipway.history;

import io.slipway.client.History;
import io.slipway.client.History.Chart;
import io.slipway.history.series.Figure;
import io.slipway.history.series.Mark;
import io.slipway.history.series.Point;
import io.slipway.history.series.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The steps of a chart. */
record ChartAxis(Span span, int step) {
    private static final int MARKS_MAX = 200;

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
                Optional.ofNullable(old),
                Mark.thinned(within, MARKS_MAX).stream()
                        .map(mark -> new History.Mark(mark.time(), mark.kind(), mark.service(), mark.text()))
                        .toList());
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

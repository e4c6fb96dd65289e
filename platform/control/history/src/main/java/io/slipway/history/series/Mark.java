package io.slipway.history.series;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Something that happened to a service.
 *
 * @param kind {@code deployment}, {@code scaling}, {@code failure} or {@code out-of-memory}
 */
public record Mark(Instant time, String kind, String service, String text) {
    private static final int TEXT_MAX = 200;

    /** Cuts the time and the text to what is stored. */
    public Mark {
        time = time.truncatedTo(ChronoUnit.MILLIS);
        text = text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX - 3) + "...";
    }

    /** By time, and at most so many of each kind, so that a crash loop hides no deployment. First and last stay. */
    public static List<Mark> thinned(List<Mark> marks, int most) {
        if (marks.size() <= 1) {
            return marks;
        }
        List<Mark> kept = new ArrayList<>();
        for (List<Mark> same : marks.stream()
                .distinct()
                .sorted(Comparator.comparing(Mark::time))
                .collect(Collectors.groupingBy(Mark::kind))
                .values()) {
            int count = Math.min(most, same.size());
            for (int i = 0; i < count; i++) {
                kept.add(same.get(i * (same.size() - 1) / Math.max(1, count - 1)));
            }
        }
        kept.sort(Comparator.comparing(Mark::time));
        return kept;
    }
}

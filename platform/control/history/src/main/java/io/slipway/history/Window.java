package io.slipway.history;

import io.slipway.history.series.Span;
import io.slipway.http.Query;
import io.slipway.marathonapi.ApiError;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time that a request asks for, within the last 24 hours.
 *
 * @param step the fewest rounds of a point
 */
record Window(Span span, int step) {
    private static final int POINTS = 400;
    private static final Pattern AGO = Pattern.compile("([0-9]{1,9})([smhd]?)");
    private static final Map<String, Long> UNITS = Map.of("m", 60L, "h", 3_600L, "d", 86_400L);

    /** By default the hour before its end, which is now. */
    static Window of(Query query, Instant now) {
        Instant until = time(query, "until", now).filter(now::isAfter).orElse(now);
        return of(query, now, until.minus(Duration.ofHours(1)), until);
    }

    /** @throws ApiError 400 for wrong parameters, 404 for a time that is no longer kept */
    static Window of(Query query, Instant now, Instant defaultSince, Instant defaultUntil) {
        Instant since = time(query, "since", now).orElse(defaultSince);
        Instant until = Collections.min(List.of(now, time(query, "until", now).orElse(defaultUntil)));
        if (!since.isBefore(until)) {
            throw ApiError.badRequest("since is " + since + ", but has to be before the end, " + until + ".");
        }
        long first = Math.max(Span.round(since), Span.round(now) - Span.DAY);
        long last = Span.round(until);
        if (last < first) {
            throw new ApiError(404, "The history has the last 24 hours; " + until + " is earlier.");
        }
        long points = points(query);
        int step = Span.STEPS.stream()
                .filter(one -> one * points >= last - first)
                .findFirst()
                .orElse(Span.HOUR);
        long start = Span.around(first, step).start();
        return new Window(new Span(start, (int) (Span.around(last, step).end() - start)), step);
    }

    private static int points(Query query) {
        String text = query.first("points").orElse(String.valueOf(POINTS));
        if (!text.matches("[1-9][0-9]{0,3}")) {
            throw ApiError.badRequest("points is '" + text + "'; expected a number from 1 to 9999.");
        }
        return Integer.parseInt(text);
    }

    private static Optional<Instant> time(Query query, String name, Instant now) {
        return query.first(name).filter(text -> !text.isEmpty()).map(text -> {
            Matcher ago = AGO.matcher(text);
            if (ago.matches()) {
                return now.minusSeconds(Long.parseLong(ago.group(1)) * UNITS.getOrDefault(ago.group(2), 1L));
            }
            try {
                return OffsetDateTime.parse(text).toInstant();
            } catch (DateTimeParseException e) {
                throw ApiError.badRequest(name + " is '" + text
                        + "'; expected how long ago, such as 90m or 6h, or a time such as 2026-03-01T02:30:00Z.");
            }
        });
    }
}

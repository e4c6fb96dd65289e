package io.slipway.cli.job;

import io.slipway.runtime.text.Format;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/** Reads and shows the times of jobs. Pure. */
final class Times {
    private static final DateTimeFormatter READ =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSxx", Locale.ROOT);
    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern("EEE yyyy-MM-dd HH:mm xxx", Locale.ROOT);

    private Times() {}

    /** Empty for an empty text, or one in another form. */
    static Optional<Instant> read(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text, READ).toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** {@code 5 min ago}; empty for an empty time. */
    static String ago(String text, Instant now) {
        return read(text)
                .map(time -> Format.duration(Duration.between(time, now)) + " ago")
                .orElse("");
    }

    /** {@code in 5 min}. */
    static String until(Instant time, Instant now) {
        return "in " + Format.duration(Duration.between(now, time));
    }

    /** The time in the zone of the schedule, and in that of the user if it is different. */
    static String shown(Instant time, ZoneId zone, ZoneId user) {
        ZonedDateTime there = time.atZone(zone);
        ZonedDateTime here = time.atZone(user);
        String text = SHOWN.format(there);
        return here.getOffset().equals(there.getOffset()) ? text : text + ", here " + SHOWN.format(here);
    }

    /** How long a run took; empty before its end. */
    static String took(String from, String to) {
        Optional<Instant> begin = read(from);
        Optional<Instant> end = read(to);
        return begin.isEmpty() || end.isEmpty() ? "" : Format.duration(Duration.between(begin.get(), end.get()));
    }
}

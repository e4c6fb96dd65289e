package io.slipway.pipeline.timeseries.query.aggregation;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * KairosDB's units of time. Units up to hours have a fixed length, longer ones depend on the calendar and the time
 * zone.
 */
public enum TimeUnit {
    MILLISECONDS(ChronoUnit.MILLIS, ChronoUnit.SECONDS),
    SECONDS(ChronoUnit.SECONDS, ChronoUnit.DAYS),
    MINUTES(ChronoUnit.MINUTES, ChronoUnit.DAYS),
    HOURS(ChronoUnit.HOURS, ChronoUnit.DAYS),
    DAYS(ChronoUnit.DAYS, ChronoUnit.DAYS),
    WEEKS(ChronoUnit.WEEKS, ChronoUnit.DAYS),
    MONTHS(ChronoUnit.MONTHS, ChronoUnit.DAYS),
    YEARS(ChronoUnit.YEARS, ChronoUnit.DAYS);

    private final ChronoUnit unit;
    private final ChronoUnit cutTo;

    TimeUnit(ChronoUnit unit, ChronoUnit cutTo) {
        this.unit = unit;
        this.cutTo = cutTo;
    }

    /** The unit with this name, case-insensitive. */
    public static Optional<TimeUnit> of(String word) {
        return Arrays.stream(values())
                .filter(u -> u.name().equals(word.toUpperCase(Locale.ROOT)))
                .findFirst();
    }

    /** All units, in the format of KairosDB's messages. */
    public static String words() {
        return Arrays.stream(values()).map(Enum::name).collect(Collectors.joining(","));
    }

    /** Adds {@code count} units to {@code ms}. */
    long plus(long ms, long count, ZoneId zone) {
        if (this.compareTo(HOURS) <= 0) {
            return Math.addExact(
                    ms, Math.multiplyExact(count, unit.getDuration().toMillis()));
        }
        return at(ms, zone).plus(count, unit).toInstant().toEpochMilli();
    }

    /** The number of whole units between {@code from} and {@code to}, which must not be earlier. */
    long between(long from, long to, ZoneId zone) {
        return this.compareTo(HOURS) <= 0
                ? (to - from) / unit.getDuration().toMillis()
                : unit.between(at(from, zone), at(to, zone));
    }

    /**
     * The aligned start of the ranges that contain {@code ms}. As in KairosDB, this is the start of the second for
     * milliseconds, of the day for seconds to days, and otherwise of the week, month or year.
     */
    long align(long ms, ZoneId zone) {
        ZonedDateTime cut = at(ms, zone).truncatedTo(cutTo);
        return (switch (this) {
                    case WEEKS -> cut.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
                    case MONTHS -> cut.withDayOfMonth(1);
                    case YEARS -> cut.withDayOfYear(1);
                    default -> cut;
                })
                .toInstant()
                .toEpochMilli();
    }

    private static ZonedDateTime at(long ms, ZoneId zone) {
        return Instant.ofEpochMilli(ms).atZone(zone);
    }
}

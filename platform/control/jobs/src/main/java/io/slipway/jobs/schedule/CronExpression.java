package io.slipway.jobs.schedule;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cron expression: minute, hour, day of month, month, day of week, and possibly the year. Knows local times only;
 * {@link FireTimes} adds the time zone. Immutable.
 */
public final class CronExpression {
    /** An expression that selects nothing for so long is considered never to fire. The calendar repeats before. */
    private static final int YEARS_MAX = 100;

    private static final Map<String, String> SHORTCUTS = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");

    private final BitSet minutes;
    private final BitSet hours;
    private final CronDays daysOfMonth;
    private final BitSet months;
    private final CronDays daysOfWeek;
    private final BitSet years;
    private final DayFields dayFields;

    /** How the two day fields are combined when both select days. */
    public enum DayFields {
        /** A day is selected by either field, as in Unix: {@code 0 0 13 * 5} is every 13th and every Friday. */
        EITHER,
        /** A day must be selected by both, as in Metronome: {@code 0 0 13 * 5} is every Friday the 13th. */
        BOTH
    }

    private CronExpression(String[] fields, DayFields dayFields) {
        this.minutes = values(CronField.MINUTE, fields[0]);
        this.hours = values(CronField.HOUR, fields[1]);
        this.daysOfMonth = CronDays.parse(CronField.DAY_OF_MONTH, fields[2]);
        this.months = values(CronField.MONTH, fields[3]);
        this.daysOfWeek = CronDays.parse(CronField.DAY_OF_WEEK, fields[4]);
        this.years = values(CronField.YEAR, fields.length == 6 ? fields[5] : "*");
        this.dayFields = dayFields;
    }

    /** @throws ScheduleException if it is not a cron expression */
    public static CronExpression parse(String text, DayFields dayFields) {
        String stripped = text.strip();
        if (stripped.startsWith("@")) {
            String full = SHORTCUTS.get(stripped.toLowerCase(Locale.ROOT));
            if (full == null) {
                throw new ScheduleException(
                        "cron",
                        "'" + text + "' is not known; expected @hourly, @daily, @weekly, @monthly, @yearly or five"
                                + " fields");
            }
            stripped = full;
        }
        String[] fields = stripped.split("\\s+");
        if (fields.length < 5 || fields.length > 6) {
            throw new ScheduleException(
                    "cron",
                    "'" + text + "' has " + (stripped.isEmpty() ? 0 : fields.length)
                            + " fields; expected minute, hour, day of month, month and day of week, such as"
                            + " '30 2 * * 1-5', and possibly the year");
        }
        return new CronExpression(fields, dayFields);
    }

    /**
     * Why a new expression with six fields is refused: it is valid with a second at its start, as in Spring and Quartz.
     * Stored expressions and those of Metronome's clients end with the year.
     */
    public static Optional<String> withSeconds(String text) {
        List<String> fields = List.of(text.strip().split("\\s+", -1));
        if (fields.size() != 6) {
            return Optional.empty();
        }
        String second = fields.get(0);
        String rest = String.join(" ", fields.subList(1, 6));
        // Seconds have the range of minutes.
        if (read(second + " * * * *").isEmpty() || read(rest).isEmpty()) {
            return Optional.empty();
        }
        String spring = "a second first, as in Spring, it means second " + second + ", " + inWords(fields.subList(1, 6))
                + (second.matches("\\d+") ? ": write '" : ": nothing runs more than once a minute, so write '") + rest
                + "'";
        if (read(text).isEmpty()) {
            return Optional.of("'" + text + "' has six fields, but schedules have no seconds. With " + spring);
        }
        String year = fields.get(5).matches("[*?]") ? "" : " " + fields.get(5).replaceAll("[*?]", "1970-2199");
        return Optional.of("'" + text + "' has two readings. With " + spring + ". With a year last, as in Metronome, it"
                + " means " + inWords(fields) + ": write '" + String.join(" ", fields.subList(0, 5)) + year + "'");
    }

    private static String inWords(List<String> fields) {
        List<CronField> kinds = List.of(CronField.values());
        return IntStream.range(0, fields.size())
                .filter(i -> i < 2 || !fields.get(i).matches("[*?]"))
                .mapToObj(i -> fields.get(i).matches("[*?]")
                        ? "every " + kinds.get(i).title()
                        : kinds.get(i).title() + " " + fields.get(i))
                .collect(Collectors.joining(", "));
    }

    private static Optional<CronExpression> read(String text) {
        try {
            return Optional.of(parse(text, DayFields.BOTH));
        } catch (ScheduleException invalid) {
            return Optional.empty();
        }
    }

    /** Whether the text is an expression that {@link #hasTwoMeanings()}. */
    public static boolean hasTwoMeanings(String text) {
        return read(text).filter(cron -> cron.hasTwoMeanings()).isPresent();
    }

    private static BitSet values(CronField field, String text) {
        BitSet values = new BitSet();
        for (String part : text.split(",", -1)) {
            field.read(part, values);
        }
        return values;
    }

    /** Whether both day fields select days, so that {@link DayFields} matters. */
    public boolean hasTwoMeanings() {
        return daysOfMonth.isRestricted() && daysOfWeek.isRestricted();
    }

    /** Whether it selects this minute. */
    boolean matches(LocalDateTime time) {
        return minutes.get(time.getMinute()) && hours.get(time.getHour()) && matches(time.toLocalDate());
    }

    private boolean matches(LocalDate date) {
        if (!months.get(date.getMonthValue()) || !years.get(date.getYear())) {
            return false;
        }
        boolean either = dayFields == DayFields.EITHER && hasTwoMeanings();
        return either
                ? daysOfMonth.matches(date) || daysOfWeek.matches(date)
                : daysOfMonth.matches(date) && daysOfWeek.matches(date);
    }

    /** Whether it selects times in this hour, in the one before and in the one after: it runs hourly, or more often. */
    boolean isHourlyAround(int hour) {
        return hours.get((hour + 23) % 24) && hours.get(hour) && hours.get((hour + 1) % 24);
    }

    /** The first selected minute that is not before {@code from}; empty if there is none in the next 100 years. */
    Optional<LocalDateTime> next(LocalDateTime from) {
        LocalDate date = from.toLocalDate();
        if (matches(date)) {
            LocalTime time = time(from.toLocalTime());
            if (time != null) {
                return Optional.of(date.atTime(time));
            }
        }
        LocalTime first = LocalTime.of(hours.nextSetBit(0), minutes.nextSetBit(0));
        LocalDate end = date.plusYears(YEARS_MAX);
        date = date.plusDays(1);
        while (date.isBefore(end)) {
            if (!months.get(date.getMonthValue()) || !years.get(date.getYear())) {
                date = date.withDayOfMonth(1).plusMonths(1);
            } else if (matches(date)) {
                return Optional.of(date.atTime(first));
            } else {
                date = date.plusDays(1);
            }
        }
        return Optional.empty();
    }

    /** The first selected time of a day that is not before {@code from}; null if there is none. */
    private @Nullable LocalTime time(LocalTime from) {
        boolean whole = from.getSecond() == 0 && from.getNano() == 0;
        int start = from.getHour() * 60 + from.getMinute() + (whole ? 0 : 1);
        for (int hour = hours.nextSetBit(start / 60); hour >= 0; hour = hours.nextSetBit(hour + 1)) {
            int minute = minutes.nextSetBit(hour == start / 60 ? start % 60 : 0);
            if (minute >= 0) {
                return LocalTime.of(hour, minute);
            }
        }
        return null;
    }
}

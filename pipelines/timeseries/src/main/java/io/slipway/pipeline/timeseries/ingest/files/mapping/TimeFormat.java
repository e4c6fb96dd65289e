package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.chrono.IsoChronology;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.time.temporal.WeekFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One way to write times. A file has one format: a time in another one is a problem, not a guess.
 *
 * @param name {@code iso}, {@code epoch-s}, {@code epoch-ms}, {@code epoch-us}, {@code epoch-ns}, or a pattern of
 *     {@link DateTimeFormatter} such as {@code MM/dd/yyyy hh:mm:ss a}, or several of them with {@code |} between them
 * @param readers one for each of these; they return null for a text in another format
 */
record TimeFormat(String name, List<Function<String, @Nullable Moment>> readers) {
    /** The format of ISO 8601, also with a space instead of the T. */
    static final String ISO = "iso";

    /** Exponents of ten from each unit to seconds. */
    private static final Map<String, Integer> EPOCHS =
            Map.of("epoch-s", 0, "epoch-ms", 3, "epoch-us", 6, "epoch-ns", 9);

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,19}(\\.\\d{1,9})?([eE]\\+?\\d{1,2})?");

    /** Years of two digits are in the hundred years from this one, unless the user says otherwise. */
    static final int FIRST_YEAR = 2000;

    /** Text in quotes, or a year. */
    private static final Pattern YEAR = Pattern.compile("(?:'[^']*')++|[yu]+");

    /**
     * A time.
     *
     * @param instant null if the time zone is not known
     * @param local the time without a zone, if {@code instant} is null
     * @param abbreviation of a zone, if it does not tell the offset
     */
    record Moment(
            @Nullable Instant instant,
            @Nullable LocalDateTime local,
            @Nullable String abbreviation) {
        Moment(@Nullable Instant instant, @Nullable LocalDateTime local) {
            this(instant, local, null);
        }

        /** The time, in UTC if it has no zone. */
        Instant roughly() {
            return instant != null ? instant : Objects.requireNonNull(local).toInstant(ZoneOffset.UTC);
        }
    }

    /** @throws IllegalArgumentException if {@code name} is not a format */
    static TimeFormat of(String name) {
        return of(name, FIRST_YEAR);
    }

    /** As {@link #of(String)}, with years of two digits from {@code firstYear} on. */
    static TimeFormat of(String name, int firstYear) {
        List<Function<String, @Nullable Moment>> readers = new ArrayList<>();
        for (String one : name.split(" \\| ")) {
            readers.add(reader(one, firstYear));
        }
        return new TimeFormat(name, List.copyOf(readers));
    }

    private static Function<String, @Nullable Moment> reader(String name, int firstYear) {
        Integer digits = EPOCHS.get(name);
        if (digits != null) {
            return text -> NUMBER.matcher(text).matches() ? epoch(text, digits) : null;
        }
        try {
            // Unlike the formatter, this reports a text of another form without the cost of an exception.
            java.text.Format format = (name.equals(ISO) ? iso() : pattern(name, firstYear)).toFormat();
            return text -> {
                var end = new ParsePosition(0);
                return format.parseObject(text, end) instanceof TemporalAccessor time && end.getIndex() == text.length()
                        ? moment(time, text)
                        : null;
            };
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "time-format is '" + name + "', expected iso, epoch-s, epoch-ms, epoch-us, epoch-ns, or a pattern"
                            + " such as 'MM/dd/yyyy hh:mm:ss a': " + e.getMessage(),
                    e);
        }
    }

    /** Whether this format counts from 1970. */
    boolean isEpoch() {
        return EPOCHS.containsKey(name);
    }

    /** Whether years have two digits. */
    boolean hasShortYears() {
        return YEAR.matcher(name).results().anyMatch(found -> isShortYear(found.group()));
    }

    private static boolean isShortYear(String letters) {
        return letters.equals("yy") || letters.equals("uu");
    }

    /** The time in {@code text}, or null if it has another format. */
    @Nullable
    Moment parse(String text) {
        for (int i = 0; i < readers.size() && text.length() <= 60; i++) {
            Moment moment = readers.get(i).apply(text);
            if (moment != null) {
                return moment;
            }
        }
        return null;
    }

    private static @Nullable Moment moment(TemporalAccessor time, String text) {
        ZoneId zone = time.query(TemporalQueries.zone());
        String abbreviation =
                zone == null || time.query(TemporalQueries.offset()) != null ? null : ZoneAbbreviations.in(text, zone);
        if (abbreviation == null && time.isSupported(ChronoField.INSTANT_SECONDS)) {
            return new Moment(Instant.from(time), null);
        }
        try {
            LocalDate date = time.query(TemporalQueries.localDate());
            LocalDateTime local = (date == null ? firstDay(time) : date).atTime(clock(time));
            zone = abbreviation == null ? zone : ZoneAbbreviations.onlyOffset(abbreviation);
            return zone == null
                    ? new Moment(null, local, abbreviation)
                    : new Moment(local.atZone(zone).toInstant(), null);
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** A year, a quarter, a month and a week of ISO 8601 begin on their first day. */
    private static LocalDate firstDay(TemporalAccessor period) {
        WeekFields weeks = WeekFields.of(Locale.ENGLISH);
        if (period.isSupported(weeks.weekOfWeekBasedYear())) {
            long year = period.getLong(period.isSupported(ChronoField.YEAR) ? ChronoField.YEAR : weeks.weekBasedYear());
            return LocalDate.parse(
                    String.format(Locale.ROOT, "%04d-W%02d-1", year, period.getLong(weeks.weekOfWeekBasedYear())),
                    DateTimeFormatter.ISO_WEEK_DATE);
        }
        if (period.isSupported(ChronoField.DAY_OF_MONTH) || period.isSupported(ChronoField.MINUTE_OF_HOUR)) {
            throw new DateTimeException("a day or a minute without its month");
        }
        long month = period.isSupported(ChronoField.MONTH_OF_YEAR)
                ? period.getLong(ChronoField.MONTH_OF_YEAR)
                : period.isSupported(IsoFields.QUARTER_OF_YEAR) ? 3 * period.getLong(IsoFields.QUARTER_OF_YEAR) - 2 : 1;
        return LocalDate.of(period.get(ChronoField.YEAR), ChronoField.MONTH_OF_YEAR.checkValidIntValue(month), 1);
    }

    private static LocalTime clock(TemporalAccessor time) {
        LocalTime clock = time.query(TemporalQueries.localTime());
        if (clock == null && time.isSupported(ChronoField.HOUR_OF_AMPM)) {
            throw new DateTimeException("an hour of twelve without AM or PM");
        }
        return clock != null
                ? clock
                : LocalTime.of(time.isSupported(ChronoField.HOUR_OF_DAY) ? time.get(ChronoField.HOUR_OF_DAY) : 0, 0);
    }

    private static @Nullable Moment epoch(String text, int digits) {
        BigDecimal exact = new BigDecimal(text).movePointRight(3 - digits);
        BigDecimal ms = exact.setScale(0, RoundingMode.FLOOR);
        long nanos = exact.subtract(ms).movePointRight(6).longValue();
        return ms.precision() > 18
                ? null
                : new Moment(Instant.ofEpochMilli(ms.longValueExact()).plusNanos(nanos), null);
    }

    private static DateTimeFormatter iso() {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern("uuuu-MM-dd")
                .optionalStart()
                .appendPattern("['T'][ ]HH:mm")
                .optionalStart()
                .appendPattern(":ss")
                .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                .optionalEnd()
                .appendPattern("[ ]")
                .optionalStart()
                .appendOffset("+HH:MM", "Z")
                .optionalEnd()
                .appendPattern("[XX][X][' 'z][z]")
                .optionalEnd()
                .toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT)
                .withChronology(IsoChronology.INSTANCE);
    }

    /** Years are those of the calendar: the letter y needs an era to be strict. */
    private static DateTimeFormatter pattern(String pattern, int firstYear) {
        DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder().parseCaseInsensitive();
        int from = 0;
        for (Matcher year = YEAR.matcher(pattern); year.find(); from = year.end()) {
            if (year.group().startsWith("'")) {
                builder.appendPattern(pattern.substring(from, year.end()));
            } else if (isShortYear(year.group())) {
                builder.appendPattern(pattern.substring(from, year.start()))
                        .appendValueReduced(ChronoField.YEAR, 2, 2, firstYear);
            } else {
                builder.appendPattern(
                        pattern.substring(from, year.start()) + year.group().replace('y', 'u'));
            }
        }
        DateTimeFormatter formatter = builder.appendPattern(pattern.substring(from))
                .toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT)
                .withChronology(IsoChronology.INSTANCE);
        if (formatter.format(ZonedDateTime.parse("2015-10-18T23:50:07Z")).isEmpty()) {
            throw new IllegalArgumentException("the pattern is empty");
        }
        return formatter;
    }
}

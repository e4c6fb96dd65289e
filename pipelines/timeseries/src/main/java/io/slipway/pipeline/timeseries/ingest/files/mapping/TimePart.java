package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A part of a time that has a column of its own. */
enum TimePart {
    YEAR("year|yr|yyyy|yy", "yyyy", "yy"),
    QUARTER("quarter|qtr", "['Q']Q"),
    MONTH("month|mon|mo|mnth", "M", "MMM", "MMMM"),
    WEEK("week|wk", "['W']w"),
    DAY("day|dy|dd|day[ _]?of[ _]?month", "d"),
    DAY_OF_YEAR("doy|day[ _]?of[ _]?year", "D"),
    HOUR("hour|hr|hh", "H"),
    MINUTE("minute", "m"),
    SECOND("second", "s");

    /** The parts that make a time, the most exact ones first. */
    private static final List<List<TimePart>> CHAINS = List.of(
            List.of(YEAR, MONTH, DAY, HOUR, MINUTE, SECOND),
            List.of(YEAR, DAY_OF_YEAR, HOUR, MINUTE, SECOND),
            List.of(YEAR, WEEK),
            List.of(YEAR, QUARTER));

    private static final int MAX_FORMATS = 1000;

    private final Pattern names;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> patterns;

    TimePart(String names, String... patterns) {
        this.names = Pattern.compile("(?i)" + names);
        this.patterns = List.of(patterns);
    }

    /** Whether a column with this name has this part. */
    boolean isIn(String column) {
        return names.matcher(column).matches();
    }

    /** The columns that together have the most exact time; empty without one for the year. */
    static List<String> find(List<String> columns) {
        return CHAINS.stream()
                .map(chain -> find(chain, columns))
                .reduce((a, b) -> b.size() > a.size() ? b : a)
                .orElseThrow();
    }

    /** The columns of {@code parts}, up to the first that is missing. */
    static List<String> find(List<TimePart> parts, List<String> columns) {
        return parts.stream()
                .map(part -> columns.stream().filter(part::isIn).findFirst())
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    /** The formats that the texts of these columns may have when they are joined with spaces. */
    static List<TimeFormat> formats(List<String> columns) {
        if (columns.size() == 1) {
            return TimeReadings.ALL;
        }
        List<String> formats = List.of("");
        for (int i = 0; i < columns.size(); i++) {
            List<String> next = patterns(columns.get(i), i);
            formats = formats.stream()
                    .flatMap(before -> next.stream().map(one -> (before + " " + one).strip()))
                    .limit(MAX_FORMATS)
                    .toList();
        }
        return Stream.concat(TimeReadings.ALL.stream(), formats.stream().map(TimeFormat::of))
                .toList();
    }

    private static List<String> patterns(String column, int position) {
        return Arrays.stream(values())
                .filter(part -> part.isIn(column))
                .findFirst()
                .map(part -> part.patterns)
                .orElse(position == 0 ? TimeReadings.DATES : List.of("H:mm[:ss]", "h:mm[:ss][ ]a", "'Q'Q"));
    }
}

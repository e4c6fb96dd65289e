package io.slipway.jobs.schedule;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/** The numeric fields of a cron expression. */
enum CronField {
    MINUTE("minute", 0, 59, List.of()),
    HOUR("hour", 0, 23, List.of()),
    DAY_OF_MONTH("day of month", 1, 31, List.of()),
    MONTH("month", 1, 12, List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC")),
    /** 0 and 7 are Sunday. */
    DAY_OF_WEEK("day of week", 0, 7, List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT")),
    YEAR("year", 1970, 2199, List.of());

    private final String title;
    private final int first;
    private final int last;

    @SuppressWarnings("ImmutableEnumChecker") // from List.of
    private final List<String> names;

    CronField(String title, int first, int last, List<String> names) {
        this.title = title;
        this.first = first;
        this.last = last;
        this.names = names;
    }

    String title() {
        return title;
    }

    /** Adds the values of {@code part}, such as {@code 5}, {@code 1-5}, {@code *} or {@code 0-30/10}. */
    void read(String part, BitSet values) {
        int slash = part.indexOf('/');
        String range = slash < 0 ? part : part.substring(0, slash);
        int step = slash < 0 ? 1 : number(part.substring(slash + 1), part);
        if (step < 1) {
            throw wrong(part, "the step after / must be 1 or more");
        }
        int from = first;
        int to = this == DAY_OF_WEEK ? 6 : last;
        if (!range.equals("*") && !range.equals("?")) {
            int dash = range.indexOf('-');
            from = value(dash < 0 ? range : range.substring(0, dash), part);
            if (dash >= 0) {
                to = value(range.substring(dash + 1), part);
                if (this == DAY_OF_WEEK && to < from) { // Sunday is both the first day and the last
                    from %= 7;
                    to = to == 0 && from > 0 ? 7 : to;
                }
            } else if (slash < 0) {
                to = from;
            }
            if (to < from) {
                throw wrong(
                        part,
                        "the range ends before it begins; write two ranges, such as "
                                + (this == HOUR ? "22-23,0-5" : "one up to " + last + " and one from " + first));
            }
        }
        for (int value = from; value <= to; value += step) {
            values.set(value);
        }
    }

    /** One value, as a number or a name such as {@code MON}. */
    int value(String text, String part) {
        int name = names.indexOf(text.toUpperCase(Locale.ROOT));
        if (name >= 0) {
            return name + (this == MONTH ? 1 : 0);
        }
        int value = number(text, part);
        if (value < first || value > last) {
            throw wrong(part, text + " is not between " + first + " and " + last);
        }
        return value;
    }

    private int number(String text, String part) {
        if (text.isEmpty() || text.length() > 4 || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
            String expected = names.isEmpty() ? "a number" : "a number or a name such as " + names.get(1);
            throw wrong(part, "expected " + expected + ", got '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    ScheduleException wrong(String part, String problem) {
        return new ScheduleException("cron", title + " '" + part + "': " + problem);
    }
}

package io.slipway.jobs.schedule;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * One of the two day fields of a cron expression.
 *
 * <p>Besides numbers there are, for the day of the month, {@code L} (the last one), {@code L-3} (three days before it),
 * {@code 15W} (the working day nearest to the 15th, in the same month) and {@code LW} (the last working day); for the
 * day of the week {@code 5L} (the last Friday of the month) and {@code 5#2} (the second one).
 */
final class CronDays {
    private final CronField field;
    private final boolean restricted;
    private final BitSet numbers = new BitSet();
    private final List<Predicate<LocalDate>> others = new ArrayList<>();

    private CronDays(CronField field, String text) {
        this.field = field;
        this.restricted = !text.startsWith("*") && !text.startsWith("?");
    }

    static CronDays parse(CronField field, String text) {
        CronDays days = new CronDays(field, text);
        for (String part : text.split(",", -1)) {
            String upper = part.toUpperCase(Locale.ROOT);
            boolean special =
                    field == CronField.DAY_OF_MONTH ? days.addSpecialDay(upper, part) : days.addWeekday(upper, part);
            if (!special) {
                field.read(part, days.numbers);
            }
        }
        if (days.numbers.get(7) && field == CronField.DAY_OF_WEEK) {
            days.numbers.set(0);
        }
        return days;
    }

    /** Whether the field selects days. One that begins with {@code *} does not, as in Unix. */
    boolean isRestricted() {
        return restricted;
    }

    boolean matches(LocalDate date) {
        int number = field == CronField.DAY_OF_MONTH
                ? date.getDayOfMonth()
                : date.getDayOfWeek().getValue() % 7;
        return numbers.get(number) || others.stream().anyMatch(other -> other.test(date));
    }

    private boolean addSpecialDay(String upper, String part) {
        if (upper.equals("L")) {
            others.add(date -> date.getDayOfMonth() == date.lengthOfMonth());
        } else if (upper.equals("LW")) {
            others.add(date -> date.equals(workingDay(YearMonth.from(date).atEndOfMonth())));
        } else if (upper.startsWith("L-")) {
            int before = field.value(upper.substring(2), part);
            others.add(date -> date.getDayOfMonth() == date.lengthOfMonth() - before);
        } else if (upper.endsWith("W") && upper.length() > 1) {
            int day = field.value(upper.substring(0, upper.length() - 1), part);
            others.add(date -> day <= date.lengthOfMonth() && date.equals(workingDay(date.withDayOfMonth(day))));
        } else {
            return false;
        }
        return true;
    }

    /** The working day nearest to {@code day} in the same month. */
    private static LocalDate workingDay(LocalDate day) {
        boolean first = day.getDayOfMonth() == 1;
        boolean last = day.getDayOfMonth() == day.lengthOfMonth();
        return switch (day.getDayOfWeek()) {
            case SATURDAY -> first ? day.plusDays(2) : day.minusDays(1);
            case SUNDAY -> last ? day.minusDays(2) : day.plusDays(1);
            default -> day;
        };
    }

    private boolean addWeekday(String upper, String part) {
        int hash = upper.indexOf('#');
        if (hash >= 0) {
            DayOfWeek day = weekday(upper.substring(0, hash), part);
            String nth = upper.substring(hash + 1);
            if (!nth.matches("[1-5]")) {
                throw field.wrong(part, "expected 1 to 5 after #, such as 5#2 for the second Friday");
            }
            int week = Integer.parseInt(nth);
            others.add(date -> date.getDayOfWeek() == day && (date.getDayOfMonth() - 1) / 7 + 1 == week);
            return true;
        }
        if (upper.equals("L")) {
            throw field.wrong(part, "expected a day before L, such as 5L for the last Friday of the month");
        }
        if (upper.endsWith("L")) {
            DayOfWeek day = weekday(upper.substring(0, upper.length() - 1), part);
            others.add(date -> date.getDayOfWeek() == day && date.getDayOfMonth() + 7 > date.lengthOfMonth());
            return true;
        }
        return false;
    }

    private DayOfWeek weekday(String text, String part) {
        int number = field.value(text, part);
        return DayOfWeek.of(number == 0 ? 7 : number);
    }
}

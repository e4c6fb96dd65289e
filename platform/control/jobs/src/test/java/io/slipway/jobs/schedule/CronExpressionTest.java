package io.slipway.jobs.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.jobs.schedule.CronExpression.DayFields;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronExpressionTest {
    private static List<String> days(String cron, DayFields dayFields, int count) {
        CronExpression expression = CronExpression.parse(cron, dayFields);
        List<String> days = new ArrayList<>();
        Optional<LocalDateTime> next = expression.next(LocalDateTime.parse("2026-01-01T00:00"));
        while (next.isPresent() && days.size() < count) {
            days.add(next.get().toLocalDate().toString().substring(2));
            next = expression.next(next.get().plusMinutes(1));
        }
        return days;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "30 2 * * *      | 2026-01-01T02:30 2026-01-02T02:30",
                "*/25 8-9 * * *  | 2026-01-01T08:00 2026-01-01T08:25 2026-01-01T08:50 2026-01-01T09:00",
                "5/20 0 1 * *    | 2026-01-01T00:05 2026-01-01T00:25 2026-01-01T00:45 2026-02-01T00:05",
                "0 0 * * mon-tue | 2026-01-05T00:00 2026-01-06T00:00 2026-01-12T00:00",
                "0 0 * * 5-7     | 2026-01-02T00:00 2026-01-03T00:00 2026-01-04T00:00 2026-01-09T00:00",
                "0 12 1 FEB,4 ?  | 2026-02-01T12:00 2026-04-01T12:00 2027-02-01T12:00",
                "0 0 1 1 * 2030  | 2030-01-01T00:00",
                "0 0 29 2 *      | 2028-02-29T00:00 2032-02-29T00:00",
                "@weekly         | 2026-01-04T00:00 2026-01-11T00:00",
            })
    void findsTheNextTimes(String cron, String expected) {
        CronExpression expression = CronExpression.parse(cron, DayFields.EITHER);
        LocalDateTime from = LocalDateTime.parse("2026-01-01T00:00");
        for (String time : expected.split(" ")) {
            LocalDateTime next = expression.next(from).orElseThrow();
            assertThat(next).isEqualTo(time);
            assertThat(expression.matches(next)).isTrue();
            from = next.plusNanos(1);
        }
    }

    @Test
    void combinesTheDayFieldsAsUnixOrAsMetronome() {
        assertThat(days("0 0 13 * 5", DayFields.EITHER, 4))
                .containsExactly("26-01-02", "26-01-09", "26-01-13", "26-01-16");
        assertThat(days("0 0 13 * 5", DayFields.BOTH, 2)).containsExactly("26-02-13", "26-03-13");
        // A field that begins with * selects no days of its own, in either way.
        assertThat(days("0 0 */10 * 1", DayFields.EITHER, 2)).containsExactly("26-05-11", "26-06-01");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 0 L * *    | 26-01-31 26-02-28 26-03-31",
                "0 0 L-3 * *  | 26-01-28 26-02-25 26-03-28",
                "0 0 LW * *   | 26-01-30 26-02-27 26-03-31 26-04-30 26-05-29",
                "0 0 1W * *   | 26-01-01 26-02-02 26-03-02 26-04-01 26-05-01 26-06-01 26-07-01 26-08-03",
                "0 0 15W * *  | 26-01-15 26-02-16 26-03-16 26-04-15 26-05-15",
                "0 0 31W * *  | 26-01-30 26-03-31 26-05-29 26-07-31",
                "0 0 * * 5L   | 26-01-30 26-02-27 26-03-27",
                "0 0 * * 0L   | 26-01-25 26-02-22",
                "0 0 * * 1#5  | 26-03-30 26-06-29",
                "0 0 * * SUN#1| 26-01-04 26-02-01",
            })
    void knowsDaysOfTheMonthByRule(String cron, String expected) {
        List<String> wanted = List.of(expected.split(" "));
        assertThat(days(cron, DayFields.EITHER, wanted.size())).isEqualTo(wanted);
    }

    @Test
    void neverFiresOnDaysThatDoNotExist() {
        assertThat(days("0 0 30 2 *", DayFields.EITHER, 1)).isEmpty();
        assertThat(days("0 0 31 4,6 *", DayFields.EITHER, 1)).isEmpty();
        assertThat(days("0 0 1 1 * 2020", DayFields.EITHER, 1)).isEmpty();
        assertThat(days("0 0 29 2 1", DayFields.BOTH, 1)).containsExactly("44-02-29");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '~',
            delimiter = '|',
            value = {
                "~~            | '' has 0 fields; expected minute, hour",
                "* * * *       | has 4 fields",
                "0 0 0 1 1 * * | has 7 fields",
                "60 * * * *    | minute '60': 60 is not between 0 and 59",
                "* 24 * * *    | hour '24': 24 is not between 0 and 23",
                "* * 0 * *     | day of month '0': 0 is not between 1 and 31",
                "* 22-2 * * *  | hour '22-2': the range ends before it begins; write two ranges, such as 22-23,0-5",
                "*/0 * * * *   | minute '*/0': the step after / must be 1 or more",
                "1,,2 * * * *  | minute '': expected a number, got ''",
                "x * * * *     | minute 'x': expected a number, got 'x'",
                "-5 * * * *    | minute '-5': expected a number, got ''",
                "* * * foo *   | month 'foo': expected a number or a name such as FEB, got 'FOO'",
                "* * * * L     | day of week 'L': expected a day before L",
                "* * * * 5#6   | day of week '5#6': expected 1 to 5 after #",
                "* * W * *     | day of month 'W': expected a number",
                "@often        | '@often' is not known; expected @hourly",
                "99999999999 * * * * | expected a number",
            })
    void refusesWhatIsNoCronExpression(String cron, String message) {
        assertThatThrownBy(() -> CronExpression.parse(cron, DayFields.EITHER))
                .isInstanceOf(ScheduleException.class)
                .hasMessageContaining(message.replace("'FOO'", "'foo'"));
    }

    @ParameterizedTest
    @CsvSource({"FRI-SUN, 5-7", "5-0, 5-7", "mon-sun/2, 1-7/2", "7-2, 0-2", "SUN-SUN, 0", "7-0, 0"})
    void sundayBeginsOrEndsARange(String range, String same) {
        assertThat(days("0 0 * * " + range, DayFields.BOTH, 8)).isEqualTo(days("0 0 * * " + same, DayFields.BOTH, 8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            0 0 2 * * * | second 0, minute 0, hour 2: write '0 2 * * *' | minute 0, hour 0, day of month 2: write '0 0 2 * *'
            0 15 10 ? * ? | write '15 10 ? * ?' | write '0 15 10 ? *'
            */10 * * * * * | nothing runs more than once a minute | minute */10, every hour: write '*/10 * * * *'
            0 0 2 * * */2 | write '0 2 * * */2' | write '0 0 2 * * 1970-2199/2'
            0 30 2 * * MON-FRI | schedules have no seconds | day of week MON-FRI: write '30 2 * * MON-FRI'
            """)
    void saysHowToWriteEachReadingOfSixFields(String cron, String spring, String other) {
        assertThat(CronExpression.withSeconds(cron).orElseThrow()).contains(spring, other);
    }

    @ParameterizedTest
    @CsvSource({"0 2 * * *", "@daily", "0 0 2 * * 2030", "0 0 31 * * *", "0 0 2 * * 1970-2199/2", "x 0 2 * * *"})
    void findsNoSecondsWhereNoneCanBe(String cron) {
        assertThat(CronExpression.withSeconds(cron)).isEmpty();
    }
}

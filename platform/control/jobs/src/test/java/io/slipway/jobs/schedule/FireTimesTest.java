package io.slipway.jobs.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.jobs.schedule.CronExpression.DayFields;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FireTimesTest {
    private static FireTimes times(String cron, String zone) {
        return new FireTimes(CronExpression.parse(cron, DayFields.EITHER), ZoneId.of(zone));
    }

    /** The times after local midnight of {@code date}, with their offsets. */
    private static List<String> from(String date, String cron, String zone, int count) {
        ZoneId id = ZoneId.of(zone);
        Instant midnight = LocalDateTime.parse(date + "T00:00").atZone(id).toInstant();
        return times(cron, zone).next(midnight.minusNanos(1), count).stream()
                .map(time -> time.atZone(id).toOffsetDateTime().toString())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // The lost time is replaced by the first one that exists.
                "30 2 * * * | Europe/Berlin       | 2026-03-29 | 2026-03-29T03:00+02:00 2026-03-30T02:30+02:00",
                "30 2 * * * | America/New_York    | 2026-03-08 | 2026-03-08T03:00-04:00 2026-03-09T02:30-04:00",
                "15 2 * * * | Australia/Lord_Howe | 2026-10-04 | 2026-10-04T02:30+11:00 2026-10-05T02:15+11:00",
                "0 9 * * *  | Pacific/Apia        | 2011-12-29 | 2011-12-29T09:00-10:00 2011-12-31T00:00+14:00"
                        + " 2011-12-31T09:00+14:00",
                // Several lost times become one run.
                "0,30 2 * * * | Europe/Berlin     | 2026-03-29 | 2026-03-29T03:00+02:00 2026-03-30T02:00+02:00",
                // Of the repeated time, the first one counts.
                "30 2 * * * | Europe/Berlin       | 2026-10-25 | 2026-10-25T02:30+02:00 2026-10-26T02:30+01:00",
                "30 1 * * * | America/New_York    | 2026-11-01 | 2026-11-01T01:30-04:00 2026-11-02T01:30-05:00",
                "45 1 * * * | Australia/Lord_Howe | 2026-04-05 | 2026-04-05T01:45+11:00 2026-04-06T01:45+10:30",
                // Hourly or more often: elapsed time.
                "30 * * * * | Europe/Berlin       | 2026-03-29 | 2026-03-29T00:30+01:00 2026-03-29T01:30+01:00"
                        + " 2026-03-29T03:30+02:00",
                "30 * * * * | Europe/Berlin       | 2026-10-25 | 2026-10-25T00:30+02:00 2026-10-25T01:30+02:00"
                        + " 2026-10-25T02:30+02:00 2026-10-25T02:30+01:00 2026-10-25T03:30+01:00",
                "0 0-5 * * * | America/New_York   | 2026-11-01 | 2026-11-01T00:00-04:00 2026-11-01T01:00-04:00"
                        + " 2026-11-01T01:00-05:00 2026-11-01T02:00-05:00",
            })
    void followsTheClocks(String cron, String zone, String date, String expected) {
        List<String> wanted = List.of(expected.split(" "));
        assertThat(from(date, cron, zone, wanted.size())).isEqualTo(wanted);
    }

    @Test
    void findsTheTimeAtTheChangeFromJustBeforeIt() {
        Instant change = Instant.parse("2026-03-29T01:00:00Z");
        assertThat(times("30 2 * * *", "Europe/Berlin").next(change.minusNanos(1)))
                .contains(change);
        assertThat(times("30 2 * * *", "Europe/Berlin").next(change)).contains(Instant.parse("2026-03-30T00:30:00Z"));
    }

    /** Compares with an exact computation that looks at every minute around changes of the clocks. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void agreesWithASearchThroughAllMinutes(long seed) {
        Random random = new Random(seed);
        List<String> zones = ZoneId.getAvailableZoneIds().stream().sorted().toList();
        int compared = 0;
        while (compared < 40) {
            String zone = zones.get(random.nextInt(zones.size()));
            ZoneRules rules = ZoneId.of(zone).getRules();
            Instant year = Instant.parse("1990-01-01T00:00:00Z").plus(Duration.ofDays(random.nextInt(15_000)));
            ZoneOffsetTransition change = rules.nextTransition(year);
            if (change == null) {
                continue;
            }
            compared++;
            String cron = cron(random);
            Instant begin = change.getInstant().minus(Duration.ofDays(2));
            Instant end = change.getInstant().plus(Duration.ofDays(2));
            SortedSet<Instant> expected = slow(CronExpression.parse(cron, DayFields.EITHER), rules, begin, end);
            TreeSet<Instant> found = new TreeSet<>();
            Instant time = begin;
            while (true) {
                time = times(cron, zone).next(time).orElse(end);
                if (!time.isBefore(end)) {
                    break;
                }
                found.add(time);
            }
            assertThat(found)
                    .as("seed %d: %s in %s at %s", seed, cron, zone, change)
                    .isEqualTo(expected);
            assertThat(times(cron, zone).last(begin, end.minusNanos(1), 5))
                    .as("seed %d: last of %s in %s", seed, cron, zone)
                    .isEqualTo(expected.stream()
                            .skip(Math.max(0, expected.size() - 5))
                            .toList());
        }
    }

    private static String cron(Random random) {
        String minute = List.of("*", "*/7", "0", "30", "59", "0,15,45").get(random.nextInt(6));
        int hour = random.nextInt(24);
        String hours = List.of("*", "*/2", "0-4", Integer.toString(hour), "0", "1", "2", "3", "1,3", "20-23")
                .get(random.nextInt(10));
        return minute + " " + hours + " * * " + (random.nextInt(4) == 0 ? "1-5" : "*");
    }

    /** All times after {@code begin} and before {@code end}, from every local minute and the offsets it has. */
    private static SortedSet<Instant> slow(CronExpression cron, ZoneRules rules, Instant begin, Instant end) {
        TreeSet<Instant> all = new TreeSet<>();
        LocalDateTime local = LocalDateTime.ofInstant(begin, ZoneOffset.UTC)
                .minusDays(2)
                .withSecond(0)
                .withNano(0);
        LocalDateTime last = LocalDateTime.ofInstant(end, ZoneOffset.UTC).plusDays(2);
        for (; local.isBefore(last); local = local.plusMinutes(1)) {
            if (!cron.matches(local)) {
                continue;
            }
            boolean hourly = cron.isHourlyAround(local.getHour());
            List<ZoneOffset> offsets = rules.getValidOffsets(local);
            if (offsets.isEmpty() && !hourly) {
                all.add(rules.getTransition(local).getInstant());
            }
            for (ZoneOffset offset : hourly || offsets.isEmpty() ? offsets : offsets.subList(0, 1)) {
                all.add(local.toInstant(offset));
            }
        }
        return new TreeSet<>(all.subSet(begin, false, end, false));
    }

    @Test
    void findsTheLastTimesOfAYearWithoutLookingAtAll() {
        FireTimes minutely = times("* * * * *", "UTC");
        Instant now = Instant.parse("2026-06-01T12:00:30Z");
        assertThat(minutely.last(Instant.parse("2025-06-01T00:00:00Z"), now, 3))
                .containsExactly(
                        Instant.parse("2026-06-01T11:58:00Z"),
                        Instant.parse("2026-06-01T11:59:00Z"),
                        Instant.parse("2026-06-01T12:00:00Z"));
        assertThat(minutely.last(now, now.minusSeconds(600), 3)).isEmpty();
        assertThat(times("0 0 1 1 *", "UTC").last(Instant.parse("2020-06-01T00:00:00Z"), now, 100))
                .hasSize(6);
    }
}

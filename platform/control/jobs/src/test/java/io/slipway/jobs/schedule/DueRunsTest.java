package io.slipway.jobs.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.jobs.schedule.DueRun.Action;
import io.slipway.jobs.schedule.DueRuns.Others;
import io.slipway.jobs.schedule.Schedule.Missed;
import io.slipway.jobs.schedule.Schedule.Overlap;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DueRunsTest {
    private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

    private static Schedule schedule(String cron, Overlap overlap, Missed missed, int deadline, int jitter) {
        return new Schedule(
                "nightly",
                cron,
                CronExpression.DayFields.EITHER,
                ZoneId.of("UTC"),
                Duration.ofSeconds(deadline),
                overlap,
                missed,
                Duration.ofSeconds(jitter),
                true);
    }

    /** The actions by minute, such as {@code 58 SKIP}. */
    private static List<String> decide(Schedule schedule, Instant lastNominal, Instant now, Others others) {
        return DueRuns.decide(schedule, "report", lastNominal, now, others).stream()
                .map(run -> run.nominal().toString().substring(14, 16) + " " + run.action())
                .toList();
    }

    private static List<String> overlapping(Overlap overlap, Others others) {
        return decide(schedule("* * * * *", overlap, Missed.LATEST, 900, 0), NOON.minusSeconds(60), NOON, others);
    }

    @Test
    void startsARunOnceWhenItsTimeComes() {
        Schedule minutely = schedule("* * * * *", Overlap.ALLOW, Missed.LATEST, 900, 0);
        assertThat(decide(minutely, NOON.minusSeconds(60), NOON.minusMillis(1), Others.NONE))
                .isEmpty();
        assertThat(decide(minutely, NOON.minusSeconds(60), NOON, Others.NONE)).containsExactly("00 START");
        assertThat(decide(minutely, NOON, NOON.plusSeconds(59), Others.NONE)).isEmpty();
    }

    @Test
    void neverRepeatsARunWhenTheClockIsSetBack() {
        Schedule minutely = schedule("* * * * *", Overlap.ALLOW, Missed.ALL, 900, 0);
        assertThat(decide(minutely, NOON, NOON.minusSeconds(3600), Others.NONE)).isEmpty();
    }

    @Test
    void startsOnlyTheLatestOfMissedRuns() {
        Schedule latest = schedule("*/5 * * * *", Overlap.ALLOW, Missed.LATEST, 900, 0);
        Instant now = NOON.plusSeconds(120);
        assertThat(decide(latest, NOON.minusSeconds(1500), now, Others.NONE))
                .containsExactly("40 SKIP", "45 SKIP", "50 SKIP", "55 SKIP", "00 START");
        List<DueRun> runs = DueRuns.decide(latest, "report", NOON.minusSeconds(1500), now, Others.NONE);
        assertThat(runs.get(0).reason()).isEqualTo("missed by 1320 s, more than its startingDeadlineSeconds of 900");
        assertThat(runs.get(2).reason()).isEqualTo("missed by 720 s, and a later run is due (missed: LATEST)");
    }

    @Test
    void startsAllOrNoneOfMissedRunsWhenAsked() {
        Instant last = NOON.minusSeconds(600);
        Instant now = NOON.plusSeconds(120);
        assertThat(decide(schedule("*/5 * * * *", Overlap.ALLOW, Missed.ALL, 900, 0), last, now, Others.NONE))
                .containsExactly("55 START", "00 START");
        assertThat(decide(schedule("*/5 * * * *", Overlap.ALLOW, Missed.SKIP, 900, 0), last, now, Others.NONE))
                .containsExactly("55 SKIP", "00 SKIP");
    }

    @Test
    void recordsAtMostAHundredMissedRuns() {
        Schedule minutely = schedule("* * * * *", Overlap.ALLOW, Missed.ALL, 86_400 * 30, 0);
        List<DueRun> runs = DueRuns.decide(minutely, "report", NOON.minus(Duration.ofDays(20)), NOON, Others.NONE);
        assertThat(runs).hasSize(DueRuns.MISSED_MAX).allMatch(run -> run.action() == Action.START);
        Schedule strict = schedule("* * * * *", Overlap.ALLOW, Missed.ALL, 60, 0);
        List<DueRun> skipped = DueRuns.decide(strict, "report", NOON.minus(Duration.ofDays(20)), NOON, Others.NONE);
        assertThat(skipped).hasSize(DueRuns.MISSED_MAX);
        assertThat(skipped.get(0).reason()).endsWith("only 100 are recorded");
        assertThat(skipped.get(1).reason()).doesNotContain("only 100");
    }

    @Test
    void decidesAboutOverlappingRuns() {
        Others active = new Others(true, false);
        Others both = new Others(true, true);
        assertThat(overlapping(Overlap.ALLOW, active)).containsExactly("00 START");
        assertThat(overlapping(Overlap.FORBID, active)).containsExactly("00 SKIP");
        assertThat(overlapping(Overlap.FORBID, Others.NONE)).containsExactly("00 START");
        assertThat(overlapping(Overlap.QUEUE, active)).containsExactly("00 WAIT");
        assertThat(overlapping(Overlap.QUEUE, both)).containsExactly("00 SKIP");
        assertThat(overlapping(Overlap.QUEUE, Others.NONE)).containsExactly("00 START");
        assertThat(overlapping(Overlap.REPLACE, active)).containsExactly("00 REPLACE");
    }

    @Test
    void appliesTheOverlapRuleAmongMissedRunsToo() {
        Instant last = NOON.minusSeconds(900);
        assertThat(decide(schedule("*/5 * * * *", Overlap.FORBID, Missed.ALL, 900, 0), last, NOON, Others.NONE))
                .containsExactly("50 START", "55 SKIP", "00 SKIP");
        assertThat(decide(schedule("*/5 * * * *", Overlap.QUEUE, Missed.ALL, 900, 0), last, NOON, Others.NONE))
                .containsExactly("50 START", "55 WAIT", "00 SKIP");
    }

    @Test
    void startsNothingWhileDisabled() {
        Schedule on = schedule("* * * * *", Overlap.ALLOW, Missed.ALL, 900, 0);
        Schedule off = new Schedule(
                on.id(),
                on.cron(),
                on.dayFields(),
                on.zone(),
                on.startingDeadline(),
                on.overlap(),
                on.missed(),
                on.jitter(),
                false);
        assertThat(decide(off, NOON.minusSeconds(600), NOON, Others.NONE)).isEmpty();
    }

    @Test
    void spreadsJobsWithTheSameTimeByAFixedDelay() {
        Schedule spread = schedule("0 0 * * *", Overlap.ALLOW, Missed.LATEST, 900, 600);
        Set<Long> delays = IntStream.range(0, 500)
                .mapToObj(i -> spread.delay("job-" + i).toSeconds())
                .collect(Collectors.toSet());
        assertThat(delays).allMatch(delay -> delay >= 0 && delay <= 600).hasSizeGreaterThan(250);
        Duration delay = spread.delay("job-7");
        assertThat(delay).isPositive().isEqualTo(spread.delay("job-7"));
        Instant midnight = Instant.parse("2026-06-01T00:00:00Z");
        Instant start = midnight.plus(delay);
        assertThat(spread.nextStart("job-7", midnight.minusSeconds(1))).contains(start);
        assertThat(DueRuns.decide(spread, "job-7", midnight.minusSeconds(1), start.minusMillis(1), Others.NONE))
                .isEmpty();
        assertThat(DueRuns.decide(spread, "job-7", midnight.minusSeconds(1), start, Others.NONE))
                .containsExactly(new DueRun(midnight, Action.START, ""));
    }

    @Test
    void refusesASchedulesThatCannotWork() {
        Schedule never = Schedule.of("never", "0 0 30 2 *", ZoneId.of("UTC"));
        assertThatThrownBy(() -> never.requireNext(NOON))
                .isInstanceOf(ScheduleException.class)
                .hasMessageStartingWith("'0 0 30 2 *' never fires");
        assertThatThrownBy(() -> schedule("* * * * *", Overlap.ALLOW, Missed.ALL, 59, 0))
                .hasMessage("59 is too short; expected 60 or more");
        assertThatThrownBy(() -> schedule("* * * * *", Overlap.ALLOW, Missed.ALL, 60, -1))
                .hasMessageStartingWith("-1 is not between 0 and 86400");
        assertThatThrownBy(() -> Schedule.of("Nightly", "* * * * *", ZoneId.of("UTC")))
                .hasMessageStartingWith("'Nightly' is not valid");
    }
}

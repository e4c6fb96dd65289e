package io.slipway.autoscale.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.autoscale.journal.AppRecord;
import io.slipway.autoscale.journal.AutoscaleCore;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.Autoscale;
import io.slipway.marathonapi.PathId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each decision gets its history from a record of the log, as after a failover. */
class ScalingTest {
    private static final PathId ID = PathId.absolute("/a");
    private static final int NO_DATA = -1;

    /** A Friday. */
    private Instant now = Instant.parse("2026-01-02T12:00:00Z");

    private History history = History.NONE;
    private Autoscale policy;
    private int instances;
    private Verdict last;

    private void given(int start, String fields) {
        instances = start;
        history = History.NONE;
        policy = AppJson.read(Json.parse(("{'id':'/a','autoscale':{'max':100," + fields + "}}").replace('\'', '"')))
                .autoscale();
    }

    private int decide(Situation situation, int... wanted) {
        List<Reading> readings = IntStream.of(wanted)
                .mapToObj(
                        one -> one == NO_DATA ? Reading.none("m", "away") : new Reading("m", OptionalInt.of(one), "x"))
                .toList();
        last = Scaling.decide(policy, situation, readings, history, now);
        History next = last.instances() == instances
                ? last.history()
                : last.history().with(new History.Change(now, instances, last.instances(), last.reason()));
        AutoscaleCore core = new AutoscaleCore();
        core.apply(core.decode(core.encode(AppRecord.none(ID).with(next, Optional.empty()))));
        AutoscaleCore restored = new AutoscaleCore();
        restored.restore(core.snapshot());
        history = restored.of(ID).history();
        instances = last.instances();
        now = now.plusSeconds(15);
        return instances;
    }

    private int decide(int... wanted) {
        return decide(new Situation(instances, 0, false, 0), wanted);
    }

    /** One decision for each number, 15 s apart. */
    private List<Integer> follow(int... wanted) {
        return IntStream.of(wanted).mapToObj(one -> decide(one)).toList();
    }

    @Test
    void growsByFourOrDoublesUpToTheMaximum() {
        given(1, "'cpu':50");
        assertThat(decide(500)).isEqualTo(5);
        assertThat(last.reason()).isEqualTo("m: x; wants 500; max is 100; it scales up by at most 4 in 15 s");
        assertThat(follow(500, 500, 500, 500, 500, 500)).containsExactly(10, 20, 40, 80, 100, 100);
        assertThat(last.rule()).isEqualTo(Verdict.Rule.MAX);
    }

    @Test
    void shrinksToTheHighestProposalOfTheWindow() {
        given(10, "'down':{'windowSeconds':45}");
        assertThat(follow(2, 6, 3, 3, 3, 3, 0)).containsExactly(10, 10, 10, 6, 6, 3, 3);
        assertThat(last.reason()).endsWith("min is 1; 3 were wanted within the last 45 s");
    }

    @Test
    void theDefaultWindowIsFiveMinutes() {
        given(10, "'cpu':50");
        assertThat(follow(IntStream.generate(() -> 2).limit(21).toArray())).endsWith(10, 2);
    }

    @Test
    void growsToTheLowestProposalOfTheWindow() {
        given(2, "'up':{'windowSeconds':30}");
        assertThat(follow(6, 2, 6, 4, 6, 6, 6)).containsExactly(2, 2, 2, 2, 4, 4, 6);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'up':{'instances':2,'periodSeconds':30}                      | 99 | 12 12 14 14",
                "'up':{'percent':15}                                          | 99 | 12 14 17 20",
                "'up':{'percent':50,'instances':6}                            | 99 | 16 24 36 54",
                "'up':{'percent':50,'instances':6,'select':'min'}             | 99 | 15 21 27 33",
                "'up':{'select':'disabled'}                                   | 99 | 10 10 10 10",
                "'down':{'windowSeconds':0,'percent':25}                      |  1 | 7 5 3 2",
                "'down':{'windowSeconds':0,'instances':3,'periodSeconds':45}  |  1 | 7 7 7 4",
                "'down':{'windowSeconds':0,'instances':2,'percent':50}        |  1 | 5 2 1 1",
                "'down':{'windowSeconds':0,'select':'disabled'}               |  1 | 10 10 10 10"
            })
    void theSpeedIsLimited(String fields, int wanted, String expected) {
        given(10, fields);
        assertThat(follow(wanted, wanted, wanted, wanted)).map(String::valueOf).containsExactly(expected.split(" "));
    }

    @Test
    void theHighestMetricWinsAndOneWithoutDataOnlyForbidsShrinking() {
        given(4, "'down':{'windowSeconds':0}");
        assertThat(decide(2, 6)).isEqualTo(6);
        assertThat(decide(1, NO_DATA)).isEqualTo(6);
        assertThat(last.rule()).isEqualTo(Verdict.Rule.NO_DATA);
        assertThat(decide(8, NO_DATA)).isEqualTo(8);
        assertThat(decide(1, 2)).isEqualTo(2);
    }

    @Test
    void crashesAndWaitingInstancesForbidGrowingAndDeploymentsShrinking() {
        given(12, "'down':{'windowSeconds':0}");
        assertThat(decide(new Situation(12, 0, false, 3), 20)).isEqualTo(12);
        assertThat(last.rule()).isEqualTo(Verdict.Rule.CRASH_LOOP);
        assertThat(decide(new Situation(12, 3, false, 0), 20)).isEqualTo(12);
        assertThat(last.reason()).contains("wants 20; room for 9");
        assertThat(decide(new Situation(12, 0, true, 0), 2)).isEqualTo(12);
        assertThat(last.rule()).isEqualTo(Verdict.Rule.DEPLOYMENT);
        assertThat(decide(new Situation(12, 1, true, 2), 14)).isEqualTo(14);
        assertThat(decide(new Situation(14, 5, false, 9), 3)).isEqualTo(3);
    }

    @Test
    void consumersChangeOnceInThreeMinutesButStartAtOnce() {
        given(
                1,
                "'min':0,'kafka':{'topic':'t','group':'g','lagPerInstance':1},'down':{'windowSeconds':0},'up':{'percent':500}");
        assertThat(follow(0, 2)).containsExactly(0, 1);
        assertThat(follow(IntStream.generate(() -> 4).limit(12).toArray())).endsWith(1, 4);
    }

    @Test
    void aNumberThatAUserHasSetLastsForAWindowUnlessItIsOutOfBounds() {
        given(2, "'min':2,'down':{'windowSeconds':30}");
        follow(2, 2, 2, 2);
        instances = 9;
        assertThat(follow(2, 2, 2)).containsExactly(9, 9, 2);
        instances = 200;
        assertThat(decide(NO_DATA)).isEqualTo(100);
        instances = 1;
        assertThat(decide(NO_DATA)).isEqualTo(2);
        instances = 0;
        assertThat(decide(50)).isZero();
        assertThat(last.rule()).isEqualTo(Verdict.Rule.PAUSED);
    }

    @ParameterizedTest
    @CsvSource({
        "mon-fri, 08:00, 18:00, 2026-01-02T06:59:59Z, 0", "mon-fri, 08:00, 18:00, 2026-01-02T07:00:00Z, 30",
        "mon-fri, 08:00, 18:00, 2026-01-02T17:00:00Z, 0", "mon-fri, 08:00, 18:00, 2026-01-03T12:00:00Z, 0",
        "mon-fri, 08:00, 18:00, 2026-07-03T06:00:00Z, 30", "fri, 22:00, 02:00, 2026-01-03T00:30:00Z, 30",
        "fri, 22:00, 02:00, 2026-01-02T00:30:00Z, 0", "sat-mon, 00:00, 00:00, 2026-01-04T12:00:00Z, 30",
        "'tue,thu', 00:00, 00:00, 2026-01-07T12:00:00Z, 0"
    })
    void aScheduleRaisesTheMinimumInLocalTime(String days, String from, String to, Instant at, int expected) {
        given(
                0,
                "'min':0,'schedule':[{'days':'%s','from':'%s','to':'%s','timezone':'Europe/Berlin','min':30}]"
                        .formatted(days, from, to));
        now = at;
        assertThat(decide()).isEqualTo(expected);
    }

    @Test
    void timesOfALeaderWhoseClockWasAheadDoNotProlongTheWindow() {
        given(10, "'down':{'windowSeconds':30}");
        decide(2);
        now = now.minusSeconds(3600);
        assertThat(follow(2, 2, 2)).containsExactly(10, 10, 2);
    }

    @Test
    void theHistoryStaysSmallAndUnchangedWhileTheLoadIs() {
        given(5, "'down':{'windowSeconds':15}");
        follow(IntStream.range(0, 400).map(i -> 5 + i / 3 % 2).toArray());
        assertThat(history.proposals()).hasSizeLessThan(4);
        assertThat(history.changes()).hasSizeBetween(10, 12);
        follow(6, 6);
        History steady = history;
        follow(6, 6, 6);
        assertThat(history).isEqualTo(steady);
    }
}

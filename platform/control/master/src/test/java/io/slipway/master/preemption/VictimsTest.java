package io.slipway.master.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VictimsTest {
    private static Victim victim(String name, int priority, String resources, Victim.Activity activity, int seconds) {
        return new Victim(
                new FrameworkId("f"),
                new AgentId("a"),
                List.of(new TaskId(name)),
                name,
                "*",
                priority,
                Resources.parse(resources),
                activity,
                Duration.ofSeconds(seconds));
    }

    private static Victim busy(String name, int priority, String resources, int seconds) {
        return victim(name, priority, resources, Victim.Activity.BUSY, seconds);
    }

    private static Need need(String resources, int ports) {
        return new Need(new Demand("high", "*", 500, 1, Resources.parse(resources), ports), "*");
    }

    private static List<String> chosen(String wanted, Victim... all) {
        return Victims.choose(need(wanted, 0), Resources.EMPTY, null, List.of(all), any -> true)
                .orElse(List.of())
                .stream()
                .map(Victim::workload)
                .sorted()
                .toList();
    }

    @Test
    void lowPriorityCountsMostThenIdlenessThenNumberThenLostWork() {
        Victim large = busy("large", 2, "cpus:2", 100);
        assertThat(chosen("cpus:2", large, busy("a", 1, "cpus:1", 900), busy("b", 1, "cpus:1", 900)))
                .containsExactly("a", "b");
        assertThat(chosen(
                        "cpus:2",
                        large,
                        victim("a", 2, "cpus:1", Victim.Activity.IDLE, 900),
                        victim("b", 2, "cpus:1", Victim.Activity.IDLE, 900)))
                .containsExactly("a", "b");
        assertThat(chosen("cpus:2", large, busy("a", 2, "cpus:1", 1), busy("b", 2, "cpus:1", 1)))
                .containsExactly("large");
        assertThat(chosen("cpus:2", large, busy("young", 2, "cpus:2", 10))).containsExactly("young");
    }

    @Test
    void onlyWhatTheTaskCanUseCounts() {
        assertThat(chosen(
                        "cpus:1;ports:[80-80]",
                        busy("cheap", 1, "cpus:1;ports:[81-81]", 1),
                        busy("port", 9, "cpus:1;ports:[80-80]", 1)))
                .containsExactly("port");
        assertThat(chosen("cpus:1", busy("reserved", 1, "cpus(other):1", 1))).isEmpty();
        assertThat(chosen("cpus:1;gpus:1", busy("plain", 1, "cpus:4", 1))).isEmpty();
    }

    @Test
    void findsOneLargeVictimAmongManySmallOnes() {
        Victim[] all = new Victim[200];
        Arrays.setAll(all, i -> busy("t" + i, 1, i == 150 ? "cpus:8" : "cpus:0.1", i));
        assertThat(chosen("cpus:8", all)).containsExactly("t150");
    }

    @Test
    void takesThePortsOfVictimsLast() {
        for (int seed = -3; seed < 4; seed++) {
            assertThat(need("ports:[80-80]", 2)
                            .take(Resources.parse("ports:[5-5,9-9]"), Resources.parse("ports:[6-7,80-80]"), seed))
                    .isEqualTo(Resources.parse("ports:[5-5,9-9,80-80]"));
        }
    }

    @Test
    void isAsCheapAsTheBestOfAllSubsets() {
        Random random = new Random(1);
        Predicate<List<Victim>> allowed =
                some -> some.stream().filter(one -> one.priority() == 0).count() <= 1;
        for (int round = 0; round < 200; round++) {
            List<Victim> all = IntStream.range(0, 8)
                    .mapToObj(i -> victim(
                            "t" + i,
                            random.nextInt(3),
                            size(random, 4),
                            Victim.Activity.values()[random.nextInt(3)],
                            random.nextInt(100)))
                    .toList();
            Need need = need(size(random, 20), 0);
            Optional<Cost> best = IntStream.range(0, 256)
                    .mapToObj(bits -> IntStream.range(0, 8)
                            .filter(i -> (bits >> i & 1) == 1)
                            .mapToObj(all::get)
                            .toList())
                    .filter(allowed)
                    .filter(some -> need.fits(
                            some.stream().map(Victim::resources).reduce(Resources.EMPTY, Resources::plus), null))
                    .map(Cost::of)
                    .min(Cost::compareTo);
            assertThat(Victims.choose(need, Resources.EMPTY, null, all, allowed).map(Cost::of))
                    .isEqualTo(best);
        }
    }

    private static String size(Random random, int most) {
        return "cpus:" + (1 + random.nextInt(most)) + ";mem:" + (1 + random.nextInt(most));
    }
}

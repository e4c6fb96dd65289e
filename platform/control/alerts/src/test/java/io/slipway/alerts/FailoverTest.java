package io.slipway.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.alerts.state.Alert;
import io.slipway.runtime.health.Problem;
import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Problems come and go while leaders crash and receivers hang. */
@SlowTest
class FailoverTest {
    static LongStream seeds() {
        return RandomSeeds.of(RandomSeeds.fixed(0, 10, 20), 5);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyReceiverHearsEachStartAndEndInOrder(long seed) {
        SimulatedAlerts cluster = new SimulatedAlerts(seed);
        cluster.add("well", "");
        cluster.add("flaky", ",'type':'slack'");
        cluster.add("dead", "");
        cluster.down.add("dead");

        Set<Problem> seen = disturb(cluster, new Random(seed));
        cluster.problems.clear();
        cluster.down.clear();
        cluster.pass(90);

        assertThat(seen).isNotEmpty();
        for (String receiver : List.of("well", "flaky", "dead")) {
            Map<Problem, List<Alert.News>> stories = new HashMap<>();
            cluster.got(receiver).stream()
                    .distinct()
                    .forEach(alert -> stories.computeIfAbsent(alert.problem(), any -> new ArrayList<>())
                            .add(alert.news()));
            assertThat(stories.keySet()).as(receiver).containsAll(seen);
            assertThat(stories.values()).as(receiver).containsOnly(List.of(Alert.News.FIRING, Alert.News.RESOLVED));
        }
        assertThat(cluster.alerts.health().problems()).isEmpty();
    }

    /** Returns the problems that a leader has had the time to record. */
    private static Set<Problem> disturb(SimulatedAlerts cluster, Random random) {
        Set<Problem> seen = new HashSet<>();
        for (int step = 0; step < 300; step++) {
            String app = "/app-" + random.nextInt(6);
            switch (random.nextInt(9)) {
                case 0 -> cluster.crash();
                case 1 -> {
                    cluster.log.loseLeadership(random.nextInt(3));
                    cluster.source = Optional::empty;
                    cluster.pass(random.nextInt(3));
                    cluster.log.lead();
                    cluster.pass(random.nextInt(5));
                    cluster.source = cluster::list;
                }
                case 2 -> cluster.log.takeSnapshots();
                case 3 -> cluster.down.add("flaky");
                case 4 -> cluster.down.remove("flaky");
                case 5 -> cluster.problems.remove(app);
                case 6 -> {
                    cluster.pass(15);
                    assertThat(cluster.got("well").stream().map(Alert::problem).collect(Collectors.toSet()))
                            .as("dead receivers delay no other")
                            .matches(told -> told.containsAll(cluster.problems.values()));
                }
                default -> cluster.begin(app, true);
            }
            int millis = 1 + random.nextInt(3_000);
            cluster.time.advance(Duration.ofMillis(millis));
            if (millis > 2_000) {
                seen.addAll(cluster.problems.values());
            }
        }
        return seen;
    }
}

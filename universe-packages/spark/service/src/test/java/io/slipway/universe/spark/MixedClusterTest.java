package io.slipway.universe.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.simulation.Faults;
import io.slipway.simulation.SchedulerHost;
import io.slipway.simulation.SimulatedAgent;
import io.slipway.simulation.World;
import io.slipway.simulation.share.Demand;
import io.slipway.simulation.share.FairShares;
import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import io.slipway.universe.framework.Size;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Spark, a Kafka cluster and builds of two sizes share simulated machines, and what they want changes several times. The
 * master, the scheduler of apps, Spark's service and the loop of offers are the real ones. The result is compared with
 * {@link FairShares}.
 */
@SlowTest
class MixedClusterTest {
    private static final int MACHINES = 5;
    private static final Resources MACHINE = Resources.of(8, 16_384, 100_000);
    private static final int BROKERS = 3;
    private static final Resources BROKER = Resources.of(2, 4096, 0);
    private static final Resources EXECUTOR = Resources.of(1, SimulatedSpark.EXECUTOR.memoryMb(), 0);
    private static final Resources BUILD = Resources.of(1, 1024, 0);
    private static final Resources LARGE_BUILD = Resources.of(4, 8192, 0);
    private static final int SAMPLES = 30;

    /** A little more than the CPUs of one large build: shares cannot be closer than a task. */
    private static final double TOLERANCE = 4.5;

    static LongStream seeds() {
        return RandomSeeds.isLong() ? LongStream.of(2, 3, 5) : LongStream.of(2);
    }

    /** What is wanted: executors of two applications, and builds of two sizes. */
    private record Wanted(int first, int second, int builds, int largeBuilds) {
        static Wanted random(Faults random) {
            return new Wanted(random.below(3) * 10, random.below(3) * 10, random.below(3) * 100, random.below(3) * 10);
        }

        /** The executors that Spark's service wants: it gives its applications equal parts of half the cluster. */
        int executors() {
            int applications = (first > 0 ? 1 : 0) + (second > 0 ? 1 : 0);
            int part = MACHINES * 4 / Math.max(1, applications);
            return Math.min(first, part) + Math.min(second, part);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void sharesConvergeToTheExactOnes(long seed) {
        World world = new World(seed);
        world.addAgents(MACHINES, MACHINE + ";ports:[31000-31999]", Attributes.parse("jdk:{21}"));
        SchedulerHost apps = world.addScheduler();
        SimulatedSpark spark = new SimulatedSpark(world);
        SimulatedBuilds builds = builds(world, "jenkins", new Size(1, 1024, 0), 1, 20);
        SimulatedBuilds largeBuilds = builds(world, "nightly", new Size(4, 8192, 0), 20, 60);
        world.pass(Duration.ofSeconds(20));
        for (int phase = 0; phase < 4; phase++) {
            Wanted wanted = Wanted.random(world.faults());
            spark.want("first", wanted.first());
            spark.want("second", wanted.second());
            builds.want(wanted.builds());
            largeBuilds.want(wanted.largeBuilds());
            if (phase == 1) {
                var unused = apps.put(
                        "/kafka", "{\"cmd\":\"sleep 1000\",\"instances\":" + BROKERS + ",\"cpus\":2,\"mem\":4096}");
            }
            world.pass(Duration.ofMinutes(3));
            int brokers = apps.running("/kafka").size();
            assertThat(brokers).as("seed %d, phase %d: brokers", seed, phase).isEqualTo(phase == 0 ? 0 : BROKERS);

            Map<String, Double> mean = new TreeMap<>();
            int executors = spark.executors("first") + spark.executors("second");
            List<Resources> free = world.agents().stream()
                    .map(MixedClusterTest::withoutServices)
                    .toList();
            for (int i = 0; i < SAMPLES; i++) {
                world.pass(Duration.ofSeconds(3));
                mean.merge("builds", (double) builds.running() / SAMPLES, Double::sum);
                mean.merge("large", (double) largeBuilds.running() / SAMPLES, Double::sum);
            }
            String where =
                    "seed " + seed + ", phase " + phase + ", " + wanted + ", " + executors + " executors, " + mean;
            // Executors and brokers keep their place; builds come and go in the rest.
            Map<String, Integer> exact = exact(free, wanted, executors, executors, brokers);
            assertThat(mean.getOrDefault("builds", 0.0) - exact.getOrDefault("builds", 0))
                    .as("%s, exact %s", where, exact)
                    .isBetween(-TOLERANCE, TOLERANCE);
            assertThat((mean.getOrDefault("large", 0.0) - exact.getOrDefault("large", 0)) * 4)
                    .as("%s, exact %s", where, exact)
                    .isBetween(-TOLERANCE, TOLERANCE);
            assertThat(mean.getOrDefault("large", 0.0) > 0 || exact.getOrDefault("large", 0) == 0)
                    .as("%s, exact %s: large builds start, too", where, exact)
                    .isTrue();
            Map<String, Integer> fresh =
                    exact(List.of(total().minus(times(BROKER, brokers))), wanted, 0, wanted.executors(), brokers);
            assertThat((double) executors)
                    .as("%s, exact for an empty cluster %s", where, fresh)
                    .isGreaterThanOrEqualTo(fresh.getOrDefault("spark", 0) - TOLERANCE);
        }
    }

    private static SimulatedBuilds builds(World world, String role, Size size, int shortest, int longest) {
        return new SimulatedBuilds(world, role, size, Duration.ofSeconds(shortest), Duration.ofSeconds(longest));
    }

    private static Map<String, Integer> exact(
            List<Resources> free, Wanted wanted, int keptExecutors, int executors, int brokers) {
        return FairShares.of(
                free,
                Map.of(),
                Map.of(),
                List.of(
                        new Demand("spark", "spark", EXECUTOR, keptExecutors, executors),
                        new Demand("*", "kafka", BROKER, brokers, brokers),
                        new Demand("jenkins", "builds", BUILD, 0, wanted.builds()),
                        new Demand("nightly", "large", LARGE_BUILD, 0, wanted.largeBuilds())));
    }

    private static Resources withoutServices(SimulatedAgent agent) {
        Resources held = agent.used("spark").plus(agent.used("*"));
        return MACHINE.minus(Resources.of(held.milli(Resources.CPUS) / 1000.0, held.milli(Resources.MEM) / 1000.0, 0));
    }

    private static Resources total() {
        return times(MACHINE, MACHINES);
    }

    private static Resources times(Resources each, int number) {
        Resources sum = Resources.EMPTY;
        for (int i = 0; i < number; i++) {
            sum = sum.plus(each);
        }
        return sum;
    }
}

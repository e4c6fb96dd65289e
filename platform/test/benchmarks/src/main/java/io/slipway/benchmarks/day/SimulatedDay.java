package io.slipway.benchmarks.day;

import io.slipway.benchmarks.Result;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;

/** Runs the same day on partitions, on a shared cluster, and on one with priorities and lending. */
public final class SimulatedDay {
    private static final BatchQueue.Kind BUILDS = new BatchQueue.Kind("builds", 200, 4, 0.7, 10, false);
    private static final BatchQueue.Kind SPARK = new BatchQueue.Kind("spark", 10, 2, 0.9, 20, false);
    private static final BatchQueue.Kind BORROWING_SPARK = new BatchQueue.Kind("borrowing-spark", 10, 2, 0.9, 20, true);

    /** Shares of all CPUs: what services book at their peaks, their partition, and the largest burst of builds. */
    private static final double SERVICES_PEAK = 0.6;

    private static final double SERVICES_PARTITION = 0.65;
    private static final double BUILDS_PEAK = 0.15;
    private static final Duration WARM_UP = Duration.ofHours(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private enum Setup {
        PARTITIONS("static partitions"),
        SHARED("shared, fair shares only"),
        PRIORITIES("priorities and lending");

        final String words;

        Setup(String words) {
            this.words = words;
        }
    }

    private final SimulatedTime time = new SimulatedTime();
    private final Tally tally = new Tally();
    private final Random random = new Random(1);
    private final int nodes;

    private SimulatedDay(int nodes) {
        this.nodes = nodes;
    }

    /**
     * Prints a row for each set-up.
     *
     * @param nodes at least 10
     * @return the CPUs really used with priorities and lending, against static partitions
     */
    public static Result run(int nodes, Duration length) {
        System.out.printf(
                Locale.ROOT,
                "%d simulated hours on %d nodes; tasks take %d s to stop%n",
                length.toHours(),
                nodes,
                Machine.GRACE.toSeconds());
        System.out.printf(
                "%-26s %9s %27s %21s %20s%n",
                "", "CPU used", "instance waits p50/p99/max", "build waits p50/p99", "batch work lost");
        double partitions = new SimulatedDay(nodes).measure(Setup.PARTITIONS, length);
        new SimulatedDay(nodes).measure(Setup.SHARED, length);
        double priorities = new SimulatedDay(nodes).measure(Setup.PRIORITIES, length);
        return new Result("utilization", priorities, "% of CPUs", Setup.PARTITIONS.words, partitions);
    }

    private double measure(Setup setup, Duration length) {
        if (setup == Setup.PARTITIONS) {
            int services = (int) Math.round(nodes * SERVICES_PARTITION);
            int builds = (int) Math.round(nodes * BUILDS_PEAK);
            simulate(partition(services), partition(builds), partition(nodes - services - builds), length);
        } else {
            Cluster all = new Cluster(time, tally, nodes, setup == Setup.PRIORITIES);
            simulate(all, all, all, length);
        }
        double used = 100 * tally.used / nodes / Machine.CPUS / length.toSeconds();
        System.out.printf(
                Locale.ROOT,
                "%-26s %7.1f %% %9.1f %7.1f %7.1f s %11.1f %7.1f s %6.1f %% (%d tasks)%n",
                setup.words,
                used,
                Tally.quantile(tally.instanceWaits, 0.5),
                Tally.quantile(tally.instanceWaits, 0.99),
                Tally.quantile(tally.instanceWaits, 1),
                Tally.quantile(tally.buildWaits, 0.5),
                Tally.quantile(tally.buildWaits, 0.99),
                100 * tally.batchLost / tally.batchUsed,
                tally.batchKilled);
        return used;
    }

    private Cluster partition(int machines) {
        return new Cluster(time, tally, machines, false);
    }

    private void simulate(Cluster forServices, Cluster forBuilds, Cluster forSpark, Duration length) {
        time.advance(MINUTE);
        List<Service> services = IntStream.range(0, (int) (nodes * Machine.CPUS * SERVICES_PEAK / Service.PEAK_CPUS))
                .mapToObj(i -> new Service(forServices, i, new Random(random.nextLong())))
                .toList();
        BatchQueue builds = new BatchQueue(forBuilds, BUILDS, tally.buildWaits::add);
        forBuilds.after(MINUTE, () -> burst(forBuilds, builds));
        for (BatchQueue.Kind kind : forSpark.shares() ? List.of(SPARK, BORROWING_SPARK) : List.of(SPARK)) {
            BatchQueue backlog = new BatchQueue(forSpark, kind, seconds -> {});
            forSpark.after(MINUTE, () -> refill(forSpark, backlog));
        }
        time.advance(WARM_UP);
        tally.reset();
        time.advance(length);
        services.forEach(Service::end);
        builds.end();
    }

    private void burst(Cluster cluster, BatchQueue builds) {
        boolean office = cluster.hourOfDay() >= 8 && cluster.hourOfDay() < 18;
        double most = nodes * Machine.CPUS * BUILDS_PEAK / BUILDS.cpus() * (office ? 1 : 0.1);
        builds.add((int) Math.ceil(most * random.nextDouble(0.2, 1)));
        cluster.after(Duration.ofSeconds(random.nextInt(600, 3000)), () -> burst(cluster, builds));
    }

    private void refill(Cluster cluster, BatchQueue backlog) {
        backlog.add(2 * nodes - backlog.waiting());
        cluster.after(MINUTE, () -> refill(cluster, backlog));
    }
}

package io.slipway.universe.sparkmanager.benchmark;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerExecutorAdded;
import org.apache.spark.scheduler.SparkListenerExecutorRemoved;
import org.apache.spark.sql.SparkSession;

/**
 * The driver that measures dynamic allocation: prints the median time from a job until its first executor has
 * registered, and from the end of the executor's idle timeout until it is gone. Its argument is the number of rounds.
 */
public final class Demand {
    static final int IDLE_SECONDS = 3;

    private static final long LIMIT_SECONDS = 60;

    private final BlockingQueue<Long> added = new LinkedBlockingQueue<>();
    private final BlockingQueue<Long> removed = new LinkedBlockingQueue<>();

    private Demand() {}

    /** Runs a job in each round, when no executor is left. */
    public static void main(String[] arguments) throws InterruptedException, IOException {
        int rounds = Integer.parseInt(arguments[0]);
        double[] starts = new double[rounds];
        double[] ends = new double[rounds];
        try (SparkSession spark = SparkSession.builder().appName("demand").getOrCreate()) {
            JavaSparkContext context = JavaSparkContext.fromSparkContext(spark.sparkContext());
            Demand demand = new Demand();
            context.sc().addSparkListener(demand.listener());
            for (int round = 0; round < rounds; round++) {
                long start = System.nanoTime();
                long count = context.parallelize(List.of(1, 2), 2).count();
                long end = System.nanoTime();
                if (count != 2) {
                    throw new IllegalStateException("the job returned " + count + ", expected 2");
                }
                starts[round] = (next(demand.added, "an executor to start") - start) / 1e9;
                ends[round] = (next(demand.removed, "the executor to leave") - end) / 1e9 - IDLE_SECONDS;
            }
        }
        print("start", starts);
        print("leave", ends);
    }

    private SparkListener listener() {
        Set<String> gone = new HashSet<>();
        return new SparkListener() {
            @Override
            public void onExecutorAdded(SparkListenerExecutorAdded event) {
                added.add(System.nanoTime());
            }

            @Override
            public void onExecutorRemoved(SparkListenerExecutorRemoved event) {
                if (gone.add(event.executorId())) { // Spark can report it twice
                    removed.add(System.nanoTime());
                }
            }
        };
    }

    private static long next(BlockingQueue<Long> times, String what) throws InterruptedException {
        Long time = times.poll(LIMIT_SECONDS, TimeUnit.SECONDS);
        if (time == null) {
            throw new IllegalStateException("waited " + LIMIT_SECONDS + " s in vain for " + what);
        }
        return time;
    }

    private static void print(String name, double[] seconds) {
        Arrays.sort(seconds);
        System.out.printf(Locale.ROOT, "%s %.3f%n", name, seconds[seconds.length / 2]);
    }
}

package io.slipway.universe.sparkmanager.benchmark;

import java.util.Arrays;
import java.util.Locale;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.functions;

/** The driver of the benchmark: prints the median time of each job. Its argument is the number of rounds. */
public final class Jobs {
    private static final int PARTITIONS = 8;

    private Jobs() {}

    /** Runs all jobs; the first round is a warm-up. */
    public static void main(String[] arguments) {
        int rounds = Integer.parseInt(arguments[0]);
        SparkSession spark = SparkSession.builder().appName("benchmark").getOrCreate();
        measure("words", rounds, () -> words(spark));
        measure("shuffle", rounds, () -> shuffle(spark));
        spark.stop();
    }

    private static void measure(String name, int rounds, Runnable job) {
        double[] seconds = new double[rounds];
        for (int round = -1; round < rounds; round++) {
            long start = System.nanoTime();
            job.run();
            if (round >= 0) {
                seconds[round] = (System.nanoTime() - start) / 1e9;
            }
        }
        Arrays.sort(seconds);
        System.out.printf(Locale.ROOT, "%s %.3f%n", name, seconds[rounds / 2]);
    }

    /** Counts 10,000 different words among 8 million. */
    private static void words(SparkSession spark) {
        long words = spark.range(0, 8_000_000, 1, PARTITIONS)
                .selectExpr("concat('word', id % 10000) AS word")
                .groupBy("word")
                .count()
                .count();
        if (words != 10_000) {
            throw new IllegalStateException("the job counted " + words + " words, expected 10000");
        }
    }

    /** Moves 2 million rows to other partitions and sorts them there. The writer needs all columns and drops them. */
    private static void shuffle(SparkSession spark) {
        spark.range(0, 2_000_000, 1, PARTITIONS)
                .selectExpr("hash(id) AS key", "id", "repeat(chr(65 + id % 26), 50) AS text")
                .repartition(PARTITIONS, functions.col("key"))
                .sortWithinPartitions("key")
                .write()
                .format("noop")
                .mode("overwrite")
                .save();
    }
}

package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.rollups.HotSpot;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.settings.SettingsException;
import java.time.InstantSource;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/** The main class of the Spark program. It prints a summary of the result. */
public final class RollupProgram {
    private RollupProgram() {}

    /**
     * Counts the points of a metric.
     *
     * @throws SettingsException if an option is invalid
     * @throws IllegalStateException if the metric has no points
     */
    public static void main(String[] arguments) {
        Options options = Options.of(new Settings(arguments, System.getenv()));
        try (JavaSparkContext spark = new JavaSparkContext(new SparkConf())) {
            Rollup.Result result = new Rollup(spark, options, InstantSource.system()).run();
            if (result == null) {
                throw new IllegalStateException("metric " + options.metric() + " has no points in keyspace "
                        + options.store().keyspace() + "; check --metric, or load points first");
            }
            print(options, result);
        }
    }

    private static void print(Options options, Rollup.Result result) {
        System.out.printf(
                "%d points of %s on %d days, %d of them with a location%n",
                result.points(), options.metric(), result.days(), result.located());
        System.out.println("hot spots (south-west corner: points):");
        for (HotSpot spot : result.hotSpots()) {
            System.out.printf("  %s: %d%n", spot.cell(), spot.points());
        }
    }
}

package io.slipway.universe.sparkmanager;

import java.util.Map;
import org.apache.spark.SparkConf;

/**
 * Settings that suit a shared cluster, for drivers that do not set them: idle executors leave even if they have shuffle
 * files, and move their data to others before. With Spark's own interval between two attempts, 30 s, they would stay
 * for at least that time.
 */
final class Defaults {
    static final Map<String, String> VALUES = Map.of(
            "spark.executor.cores", "1",
            "spark.executor.decommission.forceKillTimeout", "60s",
            "spark.decommission.enabled", "true",
            "spark.storage.decommission.enabled", "true",
            "spark.storage.decommission.replicationReattemptInterval", "3s",
            "spark.storage.decommission.rddBlocks.enabled", "true",
            "spark.storage.decommission.shuffleBlocks.enabled", "true",
            "spark.dynamicAllocation.shuffleTracking.enabled", "true",
            "spark.dynamicAllocation.shuffleTracking.timeout", "300s",
            "spark.dynamicAllocation.cachedExecutorIdleTimeout", "1800s");

    private Defaults() {}

    static void apply(SparkConf conf) {
        VALUES.forEach(conf::setIfMissing);
    }
}

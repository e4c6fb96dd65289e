package io.slipway.universe.spark;

import io.slipway.universe.spark.application.Profile;
import io.slipway.universe.spark.driver.Memory;
import java.util.List;
import java.util.Map;

/** The size that a driver will request for its executors, to refuse an impossible one before the driver starts. */
final class ExecutorSize {

    /** Settings with a number of cores or executors. Zero is allowed, because executors can be added later. */
    private static final List<String> NUMBERS = List.of(
            "spark.cores.max",
            "spark.executor.instances",
            "spark.dynamicAllocation.minExecutors",
            "spark.dynamicAllocation.initialExecutors",
            "spark.dynamicAllocation.maxExecutors");

    private ExecutorSize() {}

    /** @throws IllegalArgumentException if a setting is invalid */
    static Profile of(Map<String, String> properties) {
        String cores = properties.getOrDefault("spark.executor.cores", "1");
        if (!cores.matches("[1-9]\\d{0,3}")) {
            throw new IllegalArgumentException(
                    "spark.executor.cores is '" + cores + "', expected a whole number such as 2");
        }
        for (String name : NUMBERS) {
            String number = properties.getOrDefault(name, "0");
            if (!number.matches("\\d{1,10}")) {
                throw new IllegalArgumentException(name + " is '" + number + "', expected a whole number such as 8");
            }
        }
        int heap = Memory.mebibytes(properties, "spark.executor.memory", "1g");

        return new Profile(0, Integer.parseInt(cores), heap, Memory.withOverhead(properties, "spark.executor", heap));
    }
}

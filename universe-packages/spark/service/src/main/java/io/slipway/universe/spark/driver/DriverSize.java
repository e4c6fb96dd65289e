package io.slipway.universe.spark.driver;

import java.util.Map;

/**
 * The size of a driver.
 *
 * @param heapMb its Java heap
 * @param memoryMb the heap and what Java needs besides
 */
public record DriverSize(double cpus, int heapMb, int memoryMb) {
    /** Most drivers wait for their executors, so half a CPU is enough; they can use idle ones, too. */
    private static final String CPUS = "0.5";

    /**
     * Reads {@code spark.driver.cores}, {@code spark.driver.memory} and the settings of the overhead.
     *
     * @throws IllegalArgumentException if one of them is invalid
     */
    public static DriverSize of(Map<String, String> properties) {
        String cores = properties.getOrDefault("spark.driver.cores", CPUS);
        if (!cores.matches("\\d{1,4}(\\.\\d{1,3})?") || Double.parseDouble(cores) < 0.01) {
            throw new IllegalArgumentException(
                    "spark.driver.cores is '" + cores + "', expected a number of CPUs such as 1 or 0.5");
        }
        int heap = Memory.mebibytes(properties, "spark.driver.memory", "1g");

        return new DriverSize(Double.parseDouble(cores), heap, Memory.withOverhead(properties, "spark.driver", heap));
    }
}

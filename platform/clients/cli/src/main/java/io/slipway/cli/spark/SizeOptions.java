package io.slipway.cli.spark;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of {@code spark-submit} for the size of a program. */
final class SizeOptions {
    @Option(names = "--driver-memory", paramLabel = "MEM", description = "Java heap of the driver. Default: 1g.")
    private @Nullable String driverMemory;

    @Option(names = "--driver-cores", paramLabel = "N", description = "CPUs of the driver. Default: 0.5.")
    private @Nullable String driverCores;

    @Option(names = "--executor-memory", paramLabel = "MEM", description = "Java heap of each executor. Default: 1g.")
    private @Nullable String executorMemory;

    @Option(names = "--executor-cores", paramLabel = "N", description = "CPUs of each executor. Default: 1.")
    private @Nullable String executorCores;

    @Option(
            names = "--num-executors",
            paramLabel = "N",
            description = "Number of executors. Default: 2. 'auto' adds and removes them by the waiting work.")
    private @Nullable String executors;

    @Option(
            names = "--total-executor-cores",
            paramLabel = "N",
            description = "Maximum number of CPUs of all executors together. Default: a fair part of the cluster.")
    private @Nullable String totalCores;

    /** Adds the settings of the options that were given. */
    void addTo(Map<String, String> properties) {
        add(properties, "spark.driver.memory", driverMemory);
        add(properties, "spark.driver.cores", driverCores);
        add(properties, "spark.executor.memory", executorMemory);
        add(properties, "spark.executor.cores", executorCores);
        add(properties, "spark.cores.max", totalCores);
        if ("auto".equals(executors)) {
            properties.put("spark.dynamicAllocation.enabled", "true");
        } else {
            add(properties, "spark.executor.instances", executors);
        }
    }

    static void add(Map<String, String> properties, String name, @Nullable String value) {
        if (value != null) {
            properties.put(name, value);
        }
    }
}

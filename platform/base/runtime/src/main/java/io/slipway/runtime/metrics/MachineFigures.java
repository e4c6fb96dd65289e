package io.slipway.runtime.metrics;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.TreeMap;

/**
 * The machine's load and memory, as reported by the JVM.
 *
 * @param loadOneMinute the load average; negative if unknown
 * @param processors the number of processors that the JVM can use
 * @param memoryTotalBytes the memory of the machine, or of the process's cgroup
 * @param memoryFreeBytes the free memory, without caches
 */
public record MachineFigures(double loadOneMinute, int processors, long memoryTotalBytes, long memoryFreeBytes) {
    /** Reads the present values. */
    public static MachineFigures read() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return new MachineFigures(
                system.getSystemLoadAverage(),
                system.getAvailableProcessors(),
                system.getTotalMemorySize(),
                system.getFreeMemorySize());
    }

    /** The values with Mesos' metric names, without unknown ones. */
    public Map<String, Double> inMesosNames() {
        Map<String, Double> numbers = new TreeMap<>();
        if (loadOneMinute >= 0) {
            numbers.put("system/load_1min", loadOneMinute);
        }
        numbers.put("system/cpus_total", (double) processors);
        numbers.put("system/mem_total_bytes", (double) memoryTotalBytes);
        numbers.put("system/mem_free_bytes", (double) memoryFreeBytes);
        return numbers;
    }
}

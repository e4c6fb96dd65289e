package io.slipway.history.series;

/** What the API shows of a point. A figure that was not measured is NaN. */
public enum Figure {
    CPUS("cpus"),
    CPUS_PEAK("cpusPeak"),
    CPUS_BOOKED("cpusBooked"),
    CPUS_TOTAL("cpusTotal"),
    MEMORY("memoryBytes"),
    MEMORY_PEAK("memoryPeakBytes"),
    MEMORY_BOOKED("memoryBookedBytes"),
    MEMORY_TOTAL("memoryTotalBytes"),
    TASK_MEMORY("taskMemoryPeakBytes"),
    TASK_LIMIT("taskMemoryLimitBytes"),
    MACHINE_CPU("machineCpuPeakPercent"),
    MACHINE_MEMORY("machineMemoryPeakPercent"),
    REQUESTS("requestsPerSecond"),
    ERRORS("errorsPerSecond"),
    ERROR_SHARE("errorPercent"),
    LATENCY("latencyMs"),
    LATENCY_PEAK("latencyPeakMs"),
    RESTARTS("restarts"),
    RUNNING("running"),
    READY("ready"),
    WANTED("wanted"),
    UNMEASURED("unmeasured"),
    RECORDED("recordedSeconds");

    private final String text;

    Figure(String text) {
        this.text = text;
    }

    /** Its name in the API. */
    public String text() {
        return text;
    }

    /** Its value at a point. */
    public double of(Point point) {
        return switch (this) {
            case CPUS -> per(point, Field.CPU, Field.CPU_ROUNDS) / 1000;
            case CPUS_PEAK -> given(point, Field.CPU_PEAK, Field.CPU_ROUNDS) / 1000;
            case CPUS_BOOKED -> given(point, Field.CPU_BOOKED, Field.MEMORY_ROUNDS) / 1000;
            case CPUS_TOTAL -> given(point, Field.CPU_TOTAL, Field.CPU_TOTAL) / 1000;
            case MEMORY -> bytes(per(point, Field.MEMORY, Field.MEMORY_ROUNDS));
            case MEMORY_PEAK -> bytes(given(point, Field.MEMORY_PEAK, Field.MEMORY_ROUNDS));
            case MEMORY_BOOKED -> bytes(given(point, Field.MEMORY_BOOKED, Field.MEMORY_ROUNDS));
            case MEMORY_TOTAL -> bytes(given(point, Field.MEMORY_TOTAL, Field.MEMORY_TOTAL));
            case TASK_MEMORY -> bytes(given(point, Field.TASK_MEMORY, Field.TASK_MEMORY));
            case TASK_LIMIT -> bytes(given(point, Field.TASK_LIMIT, Field.TASK_LIMIT));
            case MACHINE_CPU -> given(point, Field.MACHINE_CPU, Field.MACHINE_ROUNDS) / 10;
            case MACHINE_MEMORY -> given(point, Field.MACHINE_MEMORY, Field.MACHINE_ROUNDS) / 10;
            case REQUESTS -> per(point, Field.REQUESTS, Field.TRAFFIC_SECONDS);
            case ERRORS -> per(point, Field.ERRORS, Field.TRAFFIC_SECONDS);
            case ERROR_SHARE -> 100 * per(point, Field.ERRORS, Field.REQUESTS);
            case LATENCY -> per(point, Field.RESPONSE_MILLIS, Field.REQUESTS);
            case LATENCY_PEAK -> given(point, Field.LATENCY_PEAK, Field.REQUESTS) / 10;
            case RESTARTS -> (double) point.get(Field.RESTARTS);
            case RUNNING -> (double) point.get(Field.RUNNING);
            case READY -> (double) point.get(Field.READY);
            case WANTED -> (double) point.get(Field.WANTED);
            case UNMEASURED -> (double) point.get(Field.UNMEASURED);
            case RECORDED -> (double) point.get(Field.ROUNDS) * Span.ROUND_SECONDS;
        };
    }

    private static double bytes(double units) {
        return Math.rint(units * Field.MEMORY_UNIT);
    }

    private static double per(Point point, Field sum, Field count) {
        return given(point, sum, count) / point.get(count);
    }

    private static double given(Point point, Field field, Field condition) {
        return point.get(condition) == 0 ? Double.NaN : (double) point.get(field);
    }
}

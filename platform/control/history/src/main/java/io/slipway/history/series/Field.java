package io.slipway.history.series;

/**
 * The figures of a {@link Point}. CPUs are in thousandths, memory in {@link #MEMORY_UNIT}s. Files have them in this
 * order, so new ones go to the end.
 */
public enum Field {
    ROUNDS(Rule.SUM),
    /** The rounds in which CPUs were measured. */
    CPU_ROUNDS(Rule.SUM),
    MEMORY_ROUNDS(Rule.SUM),
    /** For how long requests were counted. */
    TRAFFIC_SECONDS(Rule.SUM),
    MACHINE_ROUNDS(Rule.SUM),
    /** In thousandths of the machine. */
    MACHINE_CPU(Rule.MAX),
    MACHINE_MEMORY(Rule.MAX),
    CPU_TOTAL(Rule.MAX),
    MEMORY_TOTAL(Rule.MAX),
    RESTARTS(Rule.SUM),
    UNMEASURED(Rule.MAX),
    RUNNING(Rule.MAX),
    READY(Rule.MIN),
    WANTED(Rule.MAX),
    CPU_BOOKED(Rule.MAX),
    MEMORY_BOOKED(Rule.MAX),
    TASK_LIMIT(Rule.FULLEST),
    TASK_MEMORY(Rule.FULLEST),
    MEMORY(Rule.SUM),
    MEMORY_PEAK(Rule.MAX),
    CPU(Rule.SUM),
    CPU_PEAK(Rule.MAX),
    REQUESTS(Rule.SUM),
    ERRORS(Rule.SUM),
    RESPONSE_MILLIS(Rule.SUM),
    /** The highest mean of a round, in tenths of a millisecond. */
    LATENCY_PEAK(Rule.MAX);

    /** In bytes. Finer figures would only store noise. */
    public static final long MEMORY_UNIT = 64 << 10;

    final Rule rule;

    /** How the figures of two times become one. */
    enum Rule {
        SUM,
        MAX,
        MIN,
        /** That of the time at which a task was nearer to its limit. */
        FULLEST
    }

    Field(Rule rule) {
        this.rule = rule;
    }
}

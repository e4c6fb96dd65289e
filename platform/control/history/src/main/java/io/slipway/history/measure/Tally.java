package io.slipway.history.measure;

import io.slipway.history.series.Field;
import io.slipway.history.series.Mark;
import io.slipway.history.series.Point;
import io.slipway.history.series.Row;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Adds up one round of one subject. For one thread. */
public final class Tally {
    private static final int MARKS_MAX = 20;
    private static final long UNITS_PER_MIB = (1 << 20) / Field.MEMORY_UNIT;

    private final Point point = new Point().set(Field.ROUNDS, 1);
    private final List<Mark> marks = new ArrayList<>();
    private double cpus;
    private long memoryBytes;
    private double fullness;
    private int tasks;
    private int withoutCpus;
    private boolean silent;

    /** Adds to a count. */
    public void add(Field field, long amount) {
        point.set(field, point.get(field) + amount);
    }

    /** Adds resources that tasks have booked or borrowed. */
    public void booked(Resources resources) {
        resources(Revocable.plain(resources), Field.CPU_BOOKED, Field.MEMORY_BOOKED);
    }

    void total(Resources resources) {
        resources(resources, Field.CPU_TOTAL, Field.MEMORY_TOTAL);
    }

    private void resources(Resources resources, Field ofCpus, Field ofMemory) {
        add(ofCpus, Math.round(resources.amount(Resources.CPUS) * 1000));
        add(ofMemory, Math.round(resources.amount(Resources.MEM) * UNITS_PER_MIB));
    }

    /**
     * Adds a task.
     *
     * @param usedCpus NaN if unknown. With more than one such task in twenty, so is the sum
     */
    public void task(double usedCpus, long bytes, long limitBytes) {
        tasks++;
        if (Double.isNaN(usedCpus)) {
            withoutCpus++;
        } else {
            cpus += usedCpus;
        }
        memoryBytes += bytes;
        double share = (double) bytes / Math.max(1, limitBytes);
        if (share >= fullness) {
            fullness = share;
            point.set(Field.TASK_MEMORY, units(bytes)).set(Field.TASK_LIMIT, units(limitBytes));
        }
    }

    /** Something could not be measured. If nothing else was, the use is unknown instead of 0. */
    void silent() {
        silent = true;
    }

    void machine(AgentReading.@Nullable Machine now, AgentReading.@Nullable Machine before) {
        if (now != null && before != null && now.ticks() > before.ticks() && now.memoryBytes() > 0) {
            long cpu = 1000 * (now.busyTicks() - before.busyTicks()) / (now.ticks() - before.ticks());
            long memory = 1000 * now.memoryUsedBytes() / now.memoryBytes();
            point.set(Field.MACHINE_ROUNDS, 1)
                    .set(Field.MACHINE_CPU, Math.max(cpu, point.get(Field.MACHINE_CPU)))
                    .set(Field.MACHINE_MEMORY, Math.max(memory, point.get(Field.MACHINE_MEMORY)));
        }
    }

    /** Adds requests. Without a call they are unknown instead of 0. */
    public void traffic(long requests, long errors, long millis, long seconds) {
        point.set(Field.TRAFFIC_SECONDS, seconds);
        add(Field.REQUESTS, requests);
        add(Field.ERRORS, errors);
        add(Field.RESPONSE_MILLIS, millis);
    }

    /** Adds a mark. */
    public void mark(Mark mark) {
        marks.add(mark);
    }

    /** The result. */
    public Row row(String key, long round) {
        if (tasks > 0 || !silent) {
            point.set(Field.MEMORY_ROUNDS, 1)
                    .set(Field.MEMORY, units(memoryBytes))
                    .set(Field.MEMORY_PEAK, units(memoryBytes));
            if (withoutCpus * 20 <= tasks) {
                long milli = Math.round(cpus * 1000);
                point.set(Field.CPU_ROUNDS, 1).set(Field.CPU, milli).set(Field.CPU_PEAK, milli);
            }
        }
        point.set(Field.LATENCY_PEAK, (long)
                Math.ceil(10.0 * point.get(Field.RESPONSE_MILLIS) / Math.max(1, point.get(Field.REQUESTS))));
        return new Row(key, new TreeMap<>(Map.of(round, point)), Mark.thinned(marks, MARKS_MAX));
    }

    private static long units(long bytes) {
        return (bytes + Field.MEMORY_UNIT - 1) / Field.MEMORY_UNIT;
    }
}

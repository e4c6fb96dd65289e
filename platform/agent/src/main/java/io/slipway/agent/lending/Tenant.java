package io.slipway.agent.lending;

import io.slipway.mesosapi.TaskPriority;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The sums of tasks that end together: a single one, a group, or an executor with its tasks. Memory is in MiB. */
final class Tenant {
    final List<Sample> tasks = new ArrayList<>(1);
    double bookedCpus;
    double bookedMem;
    double borrowedCpus;
    double borrowedMem;

    /** What it has used in about the last minute. */
    double cpus;

    double mem;
    double memRecentPeak;
    Duration age = Duration.ZERO;

    /** Whether all its containers have been measured. */
    boolean measured = true;

    /** Whether they have been measured for long enough to lend what they do not use. */
    boolean settled = true;

    /** Whether one of them has just started, or is about to. */
    boolean starting;

    /** Whether all of them are being stopped. */
    boolean ending = true;

    void add(Sample sample, @Nullable UsageHistory history, Duration warmUp, long nowNanos) {
        tasks.add(sample);
        Resources resources = sample.task().resources();
        bookedCpus += resources.amount(Resources.CPUS);
        bookedMem += resources.amount(Resources.MEM);
        borrowedCpus += resources.amount(Revocable.CPUS);
        borrowedMem += resources.amount(Revocable.MEM);
        age = sample.age().compareTo(age) > 0 ? sample.age() : age;
        starting |= sample.age().compareTo(warmUp) < 0;
        if (sample.task().isDelegated()) {
            return;
        }
        ending &= sample.ending();
        measured &= history != null;
        settled &= history != null && history.covers(warmUp, nowNanos);
        if (history != null) {
            cpus += history.cpusOfMinute();
            mem += history.memNow();
            memRecentPeak += history.memRecentPeak();
        }
    }

    boolean borrows() {
        return borrowedCpus > 0 || borrowedMem > 0;
    }

    /** Whether it lends what it has booked and does not use. */
    boolean lends() {
        return settled && !starting;
    }

    /** The memory that it uses beyond its resources, which a higher limit allows. */
    double excessMem() {
        return Math.max(0, mem - bookedMem - borrowedMem);
    }

    int priority() {
        return tasks.stream()
                .flatMap(one -> TaskPriority.of(one.task()).stream())
                .mapToInt(TaskPriority::level)
                .max()
                .orElse(0);
    }

    static double sum(List<Tenant> tenants, ToDoubleFunction<Tenant> amount) {
        double sum = 0;
        for (Tenant tenant : tenants) {
            sum += amount.applyAsDouble(tenant);
        }
        return sum;
    }
}

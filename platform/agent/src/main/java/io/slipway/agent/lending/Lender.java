package io.slipway.agent.lending;

import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.TaskUsage;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns samples of an agent's tasks into reports for the master, and evictions. Deterministic; for one thread. */
public final class Lender {
    /** A smaller change, as a share of the agent, waits for the regular report. */
    private static final double NOTABLE = 0.03;

    private static final Duration REPORT_EVERY = Duration.ofMinutes(1);
    private static final Duration SLOW = Duration.ofSeconds(15);
    private static final Duration BRISK = Duration.ofSeconds(5);
    private static final Duration FAST = Duration.ofSeconds(1);

    private final Resources total;
    private final Settings settings;
    private final Evictor evictor;
    private Map<Key, UsageHistory> histories = Map.of();
    private Resources reported = Resources.EMPTY;
    private Set<Key> reportedTasks = Set.of();
    private @Nullable Long reportedNanos;
    private @Nullable Long evictedNanos;

    /**
     * @param lends whether the agent takes new borrowers. It measures and evicts in any case
     * @param warmUp how long a task is watched before it lends, and how long no more is lent after an eviction
     */
    public record Settings(boolean lends, Duration warmUp) {
        public static final Settings DEFAULT = new Settings(true, Duration.ofSeconds(30));
    }

    /**
     * @param report for the master, before the evictions free anything; null if it knows enough
     * @param evictions may name tasks again that are still ending
     * @param pause until the tasks should be measured again
     */
    public record Outcome(FromAgent.@Nullable Usage report, List<Eviction> evictions, Duration pause) {}

    /** @param id of a task, a group or an executor */
    private record Key(FrameworkId framework, Object id) {
        static Key ofTask(Sample sample) {
            return new Key(sample.framework(), sample.task().taskId());
        }

        static Key ofTenant(Sample sample) {
            TaskInfo task = sample.task();
            if (task.executor() != null) {
                return new Key(sample.framework(), task.executor().id());
            }
            return task.group() == null
                    ? ofTask(sample)
                    : new Key(sample.framework(), task.group().id());
        }
    }

    /** @param total the resources that the agent offers */
    public Lender(Resources total, Settings settings) {
        this.total = total;
        this.settings = settings;
        this.evictor = new Evictor(total);
    }

    /** A session has started, so the next outcome has a report. */
    public void connected() {
        reportedNanos = null;
    }

    /** @param samples of all tasks that have not ended */
    public Outcome observe(List<Sample> samples, MachineMemory machine, long nowNanos) {
        List<Tenant> tenants = tenants(samples, nowNanos);
        List<Eviction> evictions = evictor.choose(tenants, machine, nowNanos);
        if (!evictions.isEmpty()) {
            evictedNanos = nowNanos;
        }
        boolean rests = evictedNanos != null
                && nowNanos - evictedNanos <= settings.warmUp().toNanos();
        Resources lendable = settings.lends() && !rests ? Estimator.lendable(total, tenants, machine) : Resources.EMPTY;
        return new Outcome(report(lendable, samples, nowNanos), evictions, pause(tenants, machine));
    }

    private List<Tenant> tenants(List<Sample> samples, long nowNanos) {
        Map<Key, UsageHistory> present = new HashMap<>();
        Map<Key, Tenant> tenants = new LinkedHashMap<>();
        for (Sample sample : samples) {
            Key key = Key.ofTask(sample);
            UsageHistory history = histories.get(key);
            Sample.Measure measure = sample.measure();
            if (measure != null) {
                history = history == null ? new UsageHistory(measure, nowNanos) : history;
                history.add(measure, nowNanos);
            }
            if (history != null) {
                present.put(key, history);
            }
            tenants.computeIfAbsent(Key.ofTenant(sample), unused -> new Tenant())
                    .add(sample, history, settings.warmUp(), nowNanos);
        }
        histories = present;
        return List.copyOf(tenants.values());
    }

    private FromAgent.@Nullable Usage report(Resources lendable, List<Sample> samples, long nowNanos) {
        Map<Key, TaskUsage> tasks = new LinkedHashMap<>();
        for (Sample sample : samples) {
            UsageHistory history = histories.get(Key.ofTask(sample));
            if (history != null && history.hasAverages()) {
                tasks.put(Key.ofTask(sample), history.usage(sample));
            }
        }
        boolean isOld = reportedNanos == null
                || (nowNanos - reportedNanos >= REPORT_EVERY.toNanos()
                        && !(tasks.isEmpty() && lendable.equals(reported)));
        if (!isOld
                && tasks.keySet().equals(reportedTasks)
                && !differs(lendable, Revocable.CPUS)
                && !differs(lendable, Revocable.MEM)) {
            return null;
        }
        reported = lendable;
        reportedTasks = tasks.keySet();
        reportedNanos = nowNanos;
        return new FromAgent.Usage(lendable, List.copyOf(tasks.values()));
    }

    private boolean differs(Resources lendable, String name) {
        return lendable.isEmpty() != reported.isEmpty()
                || Math.abs(lendable.amount(name) - reported.amount(name))
                        > NOTABLE * total.amount(Revocable.plainName(name));
    }

    /** Tasks are watched closely only while they could use more memory than there is, and a borrower could give way. */
    private Duration pause(List<Tenant> tenants, MachineMemory machine) {
        if (tenants.stream().noneMatch(Tenant::borrows)) {
            return tenants.stream().anyMatch(one -> one.starting || (one.measured && !one.settled)) ? BRISK : SLOW;
        }
        double entitled = Tenant.sum(tenants, one -> one.bookedMem + one.borrowedMem + one.excessMem());
        double growth = entitled - Tenant.sum(tenants, one -> one.mem);
        return entitled > total.amount(Resources.MEM) || growth > machine.available() - machine.reserve()
                ? FAST
                : BRISK;
    }
}

package io.slipway.simulation;

import io.slipway.agent.lending.Eviction;
import io.slipway.agent.lending.Lender;
import io.slipway.agent.lending.MachineMemory;
import io.slipway.agent.lending.Sample;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The real estimator and evictor of an agent, on simulated usage. Borrowers share the CPUs that the others leave. */
public final class SimulatedLending {
    private final Resources total;
    private final Load load;
    private final Duration period;
    private Map<SimulatedTask, Account> accounts = Map.of();
    private Lender lender;
    private long lastNanos;
    private double cpuSeconds;
    private Use used = new Use(0, 0);

    /** CPUs and MiB. */
    public record Use(double cpus, double mem) {}

    /** What tasks do. */
    public interface Load {
        /** What the task would use now on an empty machine. */
        Use wanted(TaskInfo task);

        /** The task got this much processor time in the last period. Returns whether that has finished it. */
        default boolean worked(TaskInfo task, double cpuSeconds) {
            return false;
        }

        /** The task is evicted, after it got this much processor time in all. */
        default void evicted(TaskInfo task, double cpuSeconds, Eviction.Cause cause) {}
    }

    private static final class Account {
        double cpuSeconds;
        Use wanted = new Use(0, 0);
    }

    SimulatedLending(Resources total, Load load, Duration period, long nowNanos) {
        this.total = total;
        this.load = load;
        this.period = period;
        this.lastNanos = nowNanos;
        this.lender = new Lender(total, Lender.Settings.DEFAULT);
    }

    /** The processor time of all tasks so far, without that of the period in which a task was killed. */
    public double cpuSeconds() {
        return cpuSeconds;
    }

    /** What all tasks used at the last measurement. The memory can be more than the agent has. */
    public Use used() {
        return used;
    }

    Duration period() {
        return period;
    }

    /** A new process of the agent knows no earlier measurements. */
    void restarted() {
        lender = new Lender(total, Lender.Settings.DEFAULT);
    }

    void connected() {
        lender.connected();
    }

    /** @param tasks those with processes */
    void measure(Map<SimulatedTask, FrameworkId> tasks, long nowNanos, Consumer<FromAgent> master) {
        work(tasks.keySet(), nowNanos);
        List<Sample> samples = new ArrayList<>();
        List<SimulatedTask> alive =
                tasks.keySet().stream().filter(SimulatedTask::isAlive).toList();
        for (SimulatedTask task : alive) {
            Account account = Objects.requireNonNull(accounts.get(task));
            samples.add(new Sample(
                    Objects.requireNonNull(tasks.get(task)),
                    task.info(),
                    Duration.ofNanos(nowNanos - task.startNanos()),
                    task.isEnding(),
                    new Sample.Measure(account.cpuSeconds, account.wanted.mem())));
        }
        Lender.Outcome outcome = lender.observe(samples, MachineMemory.UNKNOWN, nowNanos);
        Optional.ofNullable(outcome.report()).ifPresent(master);
        for (Eviction eviction : outcome.evictions()) {
            for (Sample sample : eviction.tasks()) {
                if (!sample.ending()) {
                    load.evicted(
                            sample.task(),
                            Objects.requireNonNull(sample.measure()).cpuSeconds(),
                            eviction.cause());
                    alive.get(samples.indexOf(sample)).evict(eviction.message());
                }
            }
        }
    }

    private void work(Set<SimulatedTask> tasks, long nowNanos) {
        Map<SimulatedTask, Account> present = new LinkedHashMap<>();
        double owners = 0;
        double borrowers = 0;
        double mem = 0;
        for (SimulatedTask task : tasks) {
            Account account = Objects.requireNonNullElseGet(accounts.get(task), Account::new);
            present.put(task, account);
            account.wanted = load.wanted(task.info());
            mem += account.wanted.mem();
            if (Revocable.isIn(task.info().resources())) {
                borrowers += account.wanted.cpus();
            } else {
                owners += account.wanted.cpus();
            }
        }
        accounts = present;
        double cpus = total.amount(Resources.CPUS);
        double ownersShare = share(cpus, owners);
        double borrowersShare = share(Math.max(0, cpus - owners), borrowers);
        present.forEach((task, account) -> {
            double share = Revocable.isIn(task.info().resources()) ? borrowersShare : ownersShare;
            double got = account.wanted.cpus() * share * (nowNanos - Math.max(lastNanos, task.startNanos())) / 1e9;
            account.cpuSeconds += got;
            cpuSeconds += got;
            if (load.worked(task.info(), got) && !task.isEnding()) {
                task.finish();
            }
        });
        used = new Use(Math.min(cpus, owners + borrowers), mem);
        lastNanos = nowNanos;
    }

    private static double share(double there, double wanted) {
        return wanted <= there ? 1 : there / wanted;
    }
}

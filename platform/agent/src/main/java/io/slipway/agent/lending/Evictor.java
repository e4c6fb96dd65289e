package io.slipway.agent.lending;

import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Chooses the borrowers that have to end, because memory is getting short or they get next to no processor time. */
final class Evictor {
    private static final double MEM_FILL = 0.95;

    /** Borrowers starve with less than this share of their CPUs. */
    private static final double STARVING = 0.25;

    /** The share of their CPUs that is left for those that stay. */
    private static final double FED = 0.5;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The lowest priority first, then the least work lost. */
    private static final Comparator<Tenant> CHEAPEST = Comparator.comparingInt(Tenant::priority)
            .thenComparingDouble(one -> (one.borrowedCpus + one.bookedCpus) * one.age.toMillis());

    private final double totalCpus;
    private final double totalMem;
    private @Nullable Long starvingSinceNanos;

    Evictor(Resources total) {
        totalCpus = total.amount(Resources.CPUS);
        totalMem = total.amount(Resources.MEM);
    }

    List<Eviction> choose(List<Tenant> tenants, MachineMemory machine, long nowNanos) {
        List<Tenant> borrowers = tenants.stream().filter(Tenant::borrows).toList();
        if (borrowers.isEmpty()) {
            starvingSinceNanos = null;
            return List.of();
        }
        List<Tenant> owners = tenants.stream().filter(one -> !one.borrows()).toList();
        List<Eviction> forMemory = forMemory(owners, borrowers, machine);
        return forMemory.isEmpty()
                ? forCpus(owners, borrowers.stream().filter(one -> !one.ending).toList(), nowNanos)
                : forMemory;
    }

    /** Borrowers that are ending come first: that costs nothing, and cuts a long grace period short. */
    private List<Eviction> forMemory(List<Tenant> owners, List<Tenant> borrowers, MachineMemory machine) {
        ToDoubleFunction<Tenant> entitled = one -> one.bookedMem + one.borrowedMem + one.excessMem();
        double overbooked = Tenant.sum(owners, entitled) + Tenant.sum(borrowers, entitled) - totalMem;
        double owned = Tenant.sum(owners, Evictor::neededMem);
        double borrowed = Tenant.sum(borrowers, Evictor::neededMem);
        double onAgent = Math.min(overbooked, owned + borrowed - totalMem * MEM_FILL);
        double onMachine = machine.reserve() - machine.available();
        if (Math.max(onAgent, onMachine) < 1) {
            return List.of();
        }
        String why = onAgent >= onMachine
                ? "ordinary tasks need " + Math.round(owned) + " of its " + Math.round(totalMem) + " MiB"
                        + largest(owners, Evictor::neededMem) + ", and borrowers use " + Math.round(borrowed)
                : "its machine has " + Math.round(machine.available()) + " MiB left, and must keep "
                        + Math.round(machine.reserve());
        Comparator<Tenant> order = Comparator.<Tenant, Boolean>comparing(one -> !one.ending)
                .thenComparing(one -> one.excessMem() == 0)
                .thenComparing(CHEAPEST);
        return fewest(borrowers, order, Evictor::neededMem, Math.max(onAgent, onMachine)).stream()
                .map(one -> new Eviction(
                        one.tasks,
                        Eviction.Cause.MEMORY,
                        "Evicted because the agent needs its lent memory back: " + why))
                .toList();
    }

    /** An owner that starts may fill its memory faster than a borrower can end. */
    private static double neededMem(Tenant one) {
        boolean whole = one.borrows() ? !one.measured : one.starting;
        return whole ? Math.max(one.mem, one.bookedMem + one.borrowedMem) : one.mem;
    }

    private List<Eviction> forCpus(List<Tenant> owners, List<Tenant> borrowers, long nowNanos) {
        double borrowed = Tenant.sum(borrowers, one -> one.borrowedCpus);
        double owned = Tenant.sum(owners, one -> one.cpus);
        double left = Math.max(totalCpus - owned, Tenant.sum(borrowers, one -> one.cpus));
        if (left >= borrowed * STARVING) {
            starvingSinceNanos = null;
            return List.of();
        }
        long since = Objects.requireNonNullElse(starvingSinceNanos, nowNanos);
        starvingSinceNanos = since;
        if (nowNanos - since < PATIENCE.toNanos()) {
            return List.of();
        }
        starvingSinceNanos = null;
        String message = "Evicted because the agent has had next to no idle CPUs for " + PATIENCE.toMinutes()
                + " min: ordinary tasks use " + Value.Scalar.of(Math.round(owned * 10) / 10.0) + " of its "
                + Value.Scalar.of(totalCpus) + largest(owners, one -> one.cpus);
        return fewest(borrowers, CHEAPEST, one -> one.borrowedCpus, borrowed - left / FED).stream()
                .map(one -> new Eviction(one.tasks, Eviction.Cause.CPUS, message))
                .toList();
    }

    /** The first ones that free enough, without those that later, larger ones make needless. */
    private static List<Tenant> fewest(
            List<Tenant> borrowers, Comparator<Tenant> order, ToDoubleFunction<Tenant> frees, double needed) {
        List<Tenant> victims = new ArrayList<>();
        double missing = needed;
        for (Tenant one : borrowers.stream().sorted(order).toList()) {
            if (missing > 0) {
                victims.add(one);
                missing -= frees.applyAsDouble(one);
            }
        }
        for (int i = victims.size() - 1; i >= 0; i--) {
            if (missing + frees.applyAsDouble(victims.get(i)) <= 0) {
                missing += frees.applyAsDouble(victims.remove(i));
            }
        }
        return victims;
    }

    private static String largest(List<Tenant> owners, ToDoubleFunction<Tenant> amount) {
        return owners.stream()
                .max(Comparator.comparingDouble(amount))
                .map(one -> " (most: " + one.tasks.get(0).task().name() + ")")
                .orElse("");
    }
}

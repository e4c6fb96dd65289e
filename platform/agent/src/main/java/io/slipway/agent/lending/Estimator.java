package io.slipway.agent.lending;

import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.List;

/** Estimates what an agent can lend: all that it offers, less what its ordinary tasks are expected to use. */
final class Estimator {
    /** Small, because an owner gets its CPUs back at once. */
    private static final double CPU_MARGIN = 1.1;

    private static final double MEM_MARGIN = 1.15;

    /** Memory is overbooked up to this share. It is below that of {@link Evictor}, so the evicted do not return. */
    private static final double MEM_FILL = 0.9;

    private Estimator() {}

    /** Including what is borrowed already. Never more than the agent's settings leave unreserved. */
    static Resources lendable(Resources total, List<Tenant> tenants, MachineMemory machine) {
        double cpus = total.amount(Resources.CPUS) - Tenant.sum(tenants, Estimator::expectedCpus);
        double unbooked = total.amount(Resources.MEM) - Tenant.sum(tenants, one -> one.bookedMem + one.excessMem());
        double idle = total.amount(Resources.MEM) * MEM_FILL - Tenant.sum(tenants, Estimator::expectedMem);
        double onMachine =
                machine.available() - 2 * machine.reserve() + Tenant.sum(tenants, one -> one.borrows() ? one.mem : 0);
        Resources open = total.ofRole(Resources.UNRESERVED);
        double mem = Math.min(Math.max(unbooked, idle), onMachine);
        return of(Math.min(cpus, open.amount(Resources.CPUS)), Math.min(mem, open.amount(Resources.MEM)));
    }

    /** In hundredths of a CPU and whole MiB. */
    private static Resources of(double cpus, double mem) {
        return Resources.scalar(Revocable.CPUS, Math.max(0, Math.round(cpus * 100) / 100.0))
                .plus(Resources.scalar(Revocable.MEM, Math.max(0, Math.floor(mem))));
    }

    private static double expectedCpus(Tenant one) {
        return one.borrows() ? one.bookedCpus : expected(one, one.bookedCpus, one.cpus, CPU_MARGIN);
    }

    private static double expectedMem(Tenant one) {
        return one.borrows()
                ? one.bookedMem + one.excessMem()
                : expected(one, one.bookedMem, one.memRecentPeak, MEM_MARGIN);
    }

    private static double expected(Tenant owner, double booked, double used, double margin) {
        double most = Math.max(booked, used);
        return owner.lends() ? Math.min(most, used * margin) : most;
    }
}

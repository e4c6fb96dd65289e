package io.slipway.master.preemption;

import io.slipway.allocator.Quota;
import io.slipway.allocator.QuotaLedger;
import io.slipway.mesosapi.Demand;
import io.slipway.resources.PortRange;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Roles;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one waiting task needs of an offer to one role. For the search it is a row of numbers: all ports, the fixed
 * ones, and then each scalar three times: on the agent, within the role's limit, and beside the guarantees of other
 * roles.
 */
public final class Need {
    private static final int PORTS = 0;
    private static final int FIXED_PORTS = 1;
    private static final int SCALARS = 2;
    private static final int ON_AGENT = 0;
    private static final int IN_LIMIT = 1;
    private static final int BESIDE_GUARANTEES = 2;
    private static final int PER_SCALAR = 3;

    private final Demand demand;
    private final String role;
    private final List<Resource> scalars;
    private final Value.Ranges fixed;

    /** @param role gets the offer: that of the demand, or another whose reservations it accepts */
    public Need(Demand demand, String role) {
        this.demand = demand;
        this.role = role;
        this.scalars =
                demand.resources().flatten().filter(one -> one.milli() > 0).entries();
        this.fixed = demand.resources().ranges(Resources.PORTS);
    }

    public String role() {
        return role;
    }

    /** Unreserved scalars in an offer to another role would bypass the quota of its own. */
    private boolean accepts(Resource resource) {
        Traits traits = resource.traits();
        if (traits.disk() != null
                || traits.claim() != null
                || traits.volume() != null
                || !(demand.resourceRoles().isEmpty() || demand.resourceRoles().contains(resource.role()))) {
            return false;
        }
        return resource.isOpen()
                ? role.equals(demand.role()) || resource.milli() == 0
                : Roles.isWithin(role, resource.role());
    }

    private long amount(Resources resources, String name, boolean onlyReserved) {
        long sum = 0;
        for (Resource resource : resources.entries()) {
            if (resource.name().equals(name) && accepts(resource) && !(onlyReserved && resource.isOpen())) {
                sum += resource.milli();
            }
        }
        return sum;
    }

    private long[] rowWithPorts(Resources resources) {
        long[] row = new long[SCALARS + PER_SCALAR * scalars.size()];
        if (demand.anyPorts() > 0 || fixed.size() > 0) {
            Value.Ranges ports = resources.filter(this::accepts).ranges(Resources.PORTS);
            row[PORTS] = ports.size();
            row[FIXED_PORTS] = fixed.size() - fixed.minus(ports).size();
        }
        return row;
    }

    /** What is missing where this is free; 0 or less for what is not. */
    long[] missing(Resources free, @Nullable QuotaLedger quotas) {
        long[] row = rowWithPorts(free);
        row[PORTS] = demand.anyPorts() + fixed.size() - row[PORTS];
        row[FIXED_PORTS] = fixed.size() - row[FIXED_PORTS];
        int at = SCALARS;
        for (Resource wanted : scalars) {
            String name = wanted.name();
            row[at + ON_AGENT] = wanted.milli() - amount(free, name, false);
            if (quotas != null) {
                row[at + IN_LIMIT] = quotas.overLimit(role, name, wanted.milli());
                row[at + BESIDE_GUARANTEES] =
                        quotas.keptForOthers(role, name, wanted.milli() - amount(free, name, true));
            }
            at += PER_SCALAR;
        }
        return row;
    }

    /** How much less is missing without the victim. */
    long[] gain(Victim victim) {
        long[] row = rowWithPorts(victim.resources());
        int at = SCALARS;
        for (Resource wanted : scalars) {
            row[at + ON_AGENT] = amount(victim.resources(), wanted.name(), false);
            row[at + IN_LIMIT] = sharesQuotaWith(victim) ? victim.resources().milli(wanted.name()) : 0;
            row[at + BESIDE_GUARANTEES] = row[at + ON_AGENT];
            at += PER_SCALAR;
        }
        return row;
    }

    /** How much less is missing without a victim on another agent, which only frees some of the role's limit. */
    long[] gainElsewhere(Victim victim) {
        long[] row = gain(victim);
        Arrays.setAll(row, at -> at >= SCALARS && (at - SCALARS) % PER_SCALAR == IN_LIMIT ? row[at] : 0);
        return row;
    }

    /** Whether the role's limit leaves too little for the task. */
    public boolean exceedsLimit(QuotaLedger quotas) {
        return scalars.stream().anyMatch(wanted -> quotas.overLimit(role, wanted.name(), wanted.milli()) > 0);
    }

    public boolean sharesQuotaWith(Victim victim) {
        return Quota.owner(role).equals(Quota.owner(victim.role()));
    }

    /** @param quotas null to disregard them */
    public boolean fits(Resources free, @Nullable QuotaLedger quotas) {
        return isMet(missing(free, quotas));
    }

    static boolean isMet(long[] missing) {
        for (long amount : missing) {
            if (amount > 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Selects the task's resources, which must fit into both together. Reserved ones come first. The ports of victims
     * come last, because their clients may still use them.
     *
     * @param portSeed where the search for ports starts, any number
     */
    public Resources take(Resources free, Resources ofVictims, long portSeed) {
        Resources all = free.plus(ofVictims).filter(this::accepts);
        List<Resource> taken = new ArrayList<>();
        List<Resource> sorted = all.entries().stream()
                .sorted(Comparator.comparing(Resource::isOpen))
                .toList();
        for (Resource wanted : scalars) {
            long left = wanted.milli();
            for (Resource resource : sorted) {
                long part = resource.name().equals(wanted.name()) ? Math.min(left, resource.milli()) : 0;
                if (part > 0) {
                    taken.add(resource.with(new Value.Scalar(part)));
                    left -= part;
                }
            }
        }
        Value.Ranges unused = free.filter(this::accepts).ranges(Resources.PORTS).minus(fixed);
        Value.Ranges open = unused.size() >= demand.anyPorts()
                ? unused
                : all.ranges(Resources.PORTS).minus(fixed);
        Value.Ranges ports = fixed.plus(
                slice(open, Math.floorMod(portSeed, open.size() - demand.anyPorts() + 1), demand.anyPorts()));
        for (Resource resource : all) {
            if (resource.name().equals(Resources.PORTS) && resource.value() instanceof Value.Ranges ranges) {
                taken.add(resource.with(ranges.minus(ranges.minus(ports))));
            }
        }
        return Resources.of(taken);
    }

    private static Value.Ranges slice(Value.Ranges all, long skipped, long count) {
        Value.Ranges some = Value.Ranges.EMPTY;
        long before = 0;
        for (PortRange range : all.ranges()) {
            long first = range.begin() + Math.max(0, skipped - before);
            long last = Math.min(range.end(), range.begin() + skipped + count - 1 - before);
            if (first <= last) {
                some = some.plus(Value.Ranges.of(first, last));
            }
            before += range.end() - range.begin() + 1;
        }
        return some;
    }
}

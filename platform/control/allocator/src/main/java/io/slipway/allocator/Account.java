package io.slipway.allocator;

import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/** The resources allocated to a role or to a framework in a role, and their dominant share of the cluster. */
abstract sealed class Account {
    final ResourceQuantities quantities = new ResourceQuantities();
    private final String name;
    private double weight;
    private double share;
    private long grants;

    private Account(String name, double weight) {
        this.name = name;
        this.weight = weight;
    }

    /** Sorts by share, then by number of grants, then by name; the smallest is first. */
    static <A extends Account> Comparator<A> byShare() {
        return Comparator.<A>comparingDouble(account -> account.share())
                .thenComparingLong(account -> account.grants())
                .thenComparing(account -> account.name());
    }

    String name() {
        return name;
    }

    double share() {
        return share;
    }

    long grants() {
        return grants;
    }

    double shareOf(ResourceQuantities total) {
        return quantities.dominantShareOf(total) / weight;
    }

    /** Adds allocated {@code resources}. The account must not be in a sorted set. */
    void charge(Resources resources, ResourceQuantities total) {
        quantities.add(resources);
        grants++;
        share = shareOf(total);
    }

    /** Adds all that another account has had so far. This one must not be in a sorted set. */
    void include(Account other, ResourceQuantities total) {
        quantities.add(other.quantities);
        grants += other.grants;
        share = shareOf(total);
    }

    /** Subtracts released {@code resources}. The account must not be in a sorted set. */
    void credit(Resources resources, ResourceQuantities total) {
        quantities.subtract(resources);
        share = shareOf(total);
    }

    /** Its share is outdated afterwards. */
    void setWeight(double other) {
        weight = other;
    }

    /** Recalculates the share after the cluster has changed. The account must not be in a sorted set. */
    void updateShare(ResourceQuantities total) {
        share = shareOf(total);
    }

    /** A role together with all roles below it. */
    static final class OfBranch extends Account {
        OfBranch(String role, double weight) {
            super(role + "/", weight);
        }
    }

    /** A role, with those of its frameworks that accept offers, sorted. */
    static final class OfRole extends Account {
        private static final Comparator<Account> LEVEL = byShare();

        /** Compares two roles at the level at which their paths part. */
        static final Comparator<OfRole> BY_SHARE = (one, other) -> {
            int level = 0;
            while (level < one.branches.size() && one.at(level) == other.at(level)) {
                level++;
            }
            return LEVEL.compare(one.at(level), other.at(level));
        };

        /** The branches that it is in, from the top. None unless there is a role above or below it. */
        List<OfBranch> branches = List.of();

        /** The roles whose place in the order depends on its resources, including itself. */
        List<OfRole> relatives = List.of(this);

        final TreeSet<OfHolder> waiting = new TreeSet<>(byShare());

        OfRole(String role, double weight) {
            super(role, weight);
        }

        private Account at(int level) {
            return level < branches.size() ? branches.get(level) : this;
        }
    }

    /** A framework in one of its roles. */
    static final class OfHolder extends Account {
        /** Compares the roles first, then the frameworks. */
        static final Comparator<OfHolder> BY_SHARE = Comparator.<OfHolder, OfRole>comparing(
                        holder -> holder.role, OfRole.BY_SHARE)
                .thenComparing(Account.<OfHolder>byShare());

        final Holder holder;
        final OfRole role;
        boolean gpuAware;
        /** The latest offer that it declined as a whole; its task may need more. */
        Resources declined = Resources.EMPTY;

        OfHolder(Holder holder, OfRole role) {
            super(holder.framework(), 1);
            this.holder = holder;
            this.role = role;
        }

        /** Whether it has declined an offer with at least as many CPUs and as much memory. */
        boolean hasDeclined(Resources offered) {
            return hasDeclined(offered, Resources.CPUS)
                    && hasDeclined(offered, Resources.MEM)
                    && hasDeclined(offered, Revocable.CPUS)
                    && hasDeclined(offered, Revocable.MEM);
        }

        private boolean hasDeclined(Resources offered, String name) {
            return offered.milli(name) <= declined.milli(name);
        }

        boolean isWaiting() {
            return role.waiting.contains(this);
        }
    }
}

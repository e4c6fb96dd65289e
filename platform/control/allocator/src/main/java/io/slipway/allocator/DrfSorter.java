package io.slipway.allocator;

import io.slipway.resources.Resources;
import io.slipway.resources.Roles;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Sorts roles and their frameworks by weighted dominant share, smallest first. Those that accept offers are always kept
 * sorted, so an allocation moves only two entries. After a change of the cluster's total all are sorted again before
 * the next use.
 *
 * <p>As in Mesos, roles are a hierarchy: {@code web/shop} and {@code web/blog} divide the share of {@code web}.
 */
final class DrfSorter {
    private final Map<String, Double> weights;
    private final ResourceQuantities total = new ResourceQuantities();
    private final Map<String, Account.OfRole> byRole = new HashMap<>();
    private final Map<Holder, Account.OfHolder> byHolder = new HashMap<>();
    private final TreeSet<Account.OfRole> waiting = new TreeSet<>(Account.OfRole.BY_SHARE);
    private final Map<String, Account.OfBranch> branches = new HashMap<>();
    private boolean outdated;

    DrfSorter(AllocatorConfig config) {
        this.weights = new HashMap<>(config.weights());
    }

    /** Changes the weights of some roles. */
    void setWeights(Map<String, Double> changed) {
        weights.putAll(changed);
        byRole.forEach((name, role) -> role.setWeight(weights.getOrDefault(name, 1.0)));
        branches.forEach((name, branch) -> branch.setWeight(weights.getOrDefault(name, 1.0)));
        outdated = true;
    }

    void grow(Resources resources) {
        total.add(resources);
        outdated = true;
    }

    void shrink(Resources resources) {
        total.subtract(resources);
        outdated = true;
    }

    void charge(Holder holder, Resources resources) {
        Account.OfHolder account = open(holder);
        boolean waits = leave(account);
        account.role.branches.forEach(branch -> branch.charge(resources, total));
        account.role.charge(resources, total);
        account.charge(resources, total);
        rejoin(account, waits);
    }

    void credit(Holder holder, Resources resources) {
        Account.OfHolder account = open(holder);
        boolean waits = leave(account);
        account.role.branches.forEach(branch -> branch.credit(resources, total));
        account.role.credit(resources, total);
        account.credit(resources, total);
        rejoin(account, waits);
    }

    /** Sets whether the holder accepts offers. */
    void setWaiting(Holder holder, boolean waits, boolean gpuAware) {
        Account.OfHolder account = byHolder.get(holder);
        if (account == null && !waits) {
            return;
        }
        account = open(holder);
        leave(account);
        account.gpuAware = gpuAware;
        account.updateShare(total);
        account.role.updateShare(total);
        account.role.branches.forEach(branch -> branch.updateShare(total));
        rejoin(account, waits);
    }

    /** Removes the account of a framework that has left, unless resources are still allocated to it. */
    void close(Holder holder) {
        Account.OfHolder account = byHolder.get(holder);
        if (account != null && account.quantities.isZero()) {
            leave(account);
            rejoin(account, false);
            byHolder.remove(holder);
        }
    }

    /** The resources of all holders that have any. */
    Map<Holder, Map<String, Value.Scalar>> all() {
        Map<Holder, Map<String, Value.Scalar>> all = new HashMap<>();
        byHolder.forEach((holder, account) -> {
            if (!account.quantities.isZero()) {
                all.put(holder, account.quantities.scalars());
            }
        });
        return all;
    }

    double share(String role) {
        Account.OfRole account = byRole.get(role);
        return account == null ? 0 : account.shareOf(total);
    }

    /** The dominant share of {@code resources} in the cluster. */
    double shareOf(Resources resources) {
        ResourceQuantities quantities = new ResourceQuantities();
        quantities.add(resources);
        return quantities.dominantShareOf(total);
    }

    /** The roles with frameworks that accept offers, sorted. */
    Iterable<Account.OfRole> sorted() {
        sortAgain();
        return waiting;
    }

    /** At least those of {@code roles} and the roles below them with frameworks that accept offers, sorted. */
    List<Account.OfRole> sorted(Iterable<String> roles) {
        sortAgain();
        List<Account.OfRole> some = new ArrayList<>();
        for (String role : roles) {
            if (branches.containsKey(role)) {
                return List.copyOf(waiting);
            }
            Account.OfRole account = byRole.get(role);
            if (account != null && !account.waiting.isEmpty()) {
                some.add(account);
            }
        }
        some.sort(Account.OfRole.BY_SHARE);
        return some;
    }

    /** The frameworks of a role that accept offers. */
    List<Holder> waiting(String role) {
        Account.OfRole account = byRole.get(role);
        return account == null
                ? List.of()
                : account.waiting.stream().map(waits -> waits.holder).toList();
    }

    /** The account of a holder that accepts offers; null for others. */
    Account.@Nullable OfHolder waiting(Holder holder) {
        sortAgain();
        Account.OfHolder account = byHolder.get(holder);
        return account != null && account.isWaiting() ? account : null;
    }

    /** Whether {@code other} is sorted before {@code one}. */
    boolean isBehind(Holder one, Account.OfHolder other) {
        Account.OfHolder account = byHolder.get(one);
        return account != null && account != other && Account.OfHolder.BY_SHARE.compare(other, account) < 0;
    }

    private Account.OfHolder open(Holder holder) {
        Account.OfHolder account = byHolder.get(holder);
        if (account == null) {
            account = new Account.OfHolder(holder, open(holder.role()));
            byHolder.put(holder, account);
        }
        return account;
    }

    private Account.OfRole open(String name) {
        Account.OfRole role = byRole.get(name);
        if (role == null) {
            role = new Account.OfRole(name, weights.getOrDefault(name, 1.0));
            byRole.put(name, role);
            if (name.contains("/") || branches.containsKey(name)) {
                arrange(Quota.owner(name));
            }
        }
        return role;
    }

    /** Builds the branches of a top-level role again, after a role was added to it. */
    private void arrange(String top) {
        List<Account.OfRole> relatives = byRole.values().stream()
                .filter(role -> Roles.isWithin(role.name(), top))
                .toList();
        List<Account.OfRole> removed =
                relatives.stream().filter(role -> !role.waiting.isEmpty()).toList();
        removed.forEach(waiting::remove);
        branches.keySet().removeIf(name -> Roles.isWithin(name, top));
        for (Account.OfRole role : relatives) {
            role.relatives = relatives;
            role.branches = Roles.lineage(role.name()).stream()
                    .map(name -> branches.computeIfAbsent(
                            name, unused -> new Account.OfBranch(name, weights.getOrDefault(name, 1.0))))
                    .toList();
            role.branches.forEach(branch -> branch.include(role, total));
        }
        waiting.addAll(removed);
    }

    /** Removes the account and its role from the sorted sets, so that they can change. */
    private boolean leave(Account.OfHolder account) {
        for (Account.OfRole role : account.role.relatives) {
            if (!role.waiting.isEmpty()) {
                waiting.remove(role);
            }
        }
        return account.role.waiting.remove(account);
    }

    private void rejoin(Account.OfHolder account, boolean waits) {
        if (waits) {
            account.role.waiting.add(account);
        }
        for (Account.OfRole role : account.role.relatives) {
            if (!role.waiting.isEmpty()) {
                waiting.add(role);
            }
        }
    }

    private void sortAgain() {
        if (!outdated) {
            return;
        }
        outdated = false;
        List<Account.OfRole> roles = new ArrayList<>(waiting);
        waiting.clear();
        branches.values().forEach(branch -> branch.updateShare(total));
        for (Account.OfRole role : roles) {
            List<Account.OfHolder> holders = new ArrayList<>(role.waiting);
            role.waiting.clear();
            holders.forEach(holder -> holder.updateShare(total));
            role.waiting.addAll(holders);
            role.updateShare(total);
        }
        waiting.addAll(roles);
    }
}

package io.slipway.master;

import io.slipway.allocator.Quota;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.master.offers.OpenOffer;
import io.slipway.master.view.Consumption;
import io.slipway.master.view.ResourceSum;
import io.slipway.mesosapi.AgentId;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The quotas of roles: limits and guarantees, as set by operators.
 *
 * <p>Limits apply to new offers; running tasks continue. A new master does not know which tasks run on agents that have
 * not reregistered yet. For as long as an agent may take to answer, it counts each of them as fully used by the role.
 * So a role cannot exceed its limit because of a failover.
 */
final class RoleQuotas {
    private static final Logger LOG = LoggerFactory.getLogger(RoleQuotas.class);

    private final State state;
    private final Offering offering;
    private boolean expects = true;

    RoleQuotas(State state, Offering offering) {
        this.state = state;
        this.offering = offering;
    }

    /**
     * Changes the quotas of some roles, or of none if there is a problem.
     *
     * @param force accept a limit below the current use, and guarantees above the cluster's resources
     * @return the problem; empty on success
     */
    String change(Map<String, Quota> changes, boolean force) {
        if (changes.values().stream()
                .flatMap(quota -> quota.guarantees().keySet().stream())
                .anyMatch(Revocable::is)) {
            return "revocable resources cannot be guaranteed; guarantee cpus and mem instead";
        }
        Map<String, Quota> all = new TreeMap<>(state.quotas);
        all.putAll(changes);
        all.values().removeIf(Quota::isNone);
        List<String> problems = force ? List.of() : problems(changes, all);
        if (!problems.isEmpty()) {
            return String.join("; ", problems) + ". Nothing was changed; use 'force' to set it anyway";
        }
        state.quotas.clear();
        state.quotas.putAll(all);
        state.out.record(new RegistryRecord.QuotasChanged(changes));
        state.allocator.setQuotas(all);
        changes.forEach((role, quota) -> {
            LOG.info("role {} has the quota {}", role, quota);
            state.out.note(
                    "quota-changed",
                    "role",
                    role,
                    "limits",
                    quota.limits().toString(),
                    "guarantees",
                    quota.guarantees().toString());
            rescindWhile(open -> owner(open).equals(role), () -> state.allocator.isOverLimit(role));
        });
        rescindWhile(
                open -> all.getOrDefault(owner(open), Quota.NONE).guarantees().isEmpty(),
                state.allocator::isShortOfGuarantees);
        return "";
    }

    /** Changes the weights of some roles. Open offers are rescinded, so that the new order applies at once. */
    void changeWeights(Map<String, Double> changes) {
        state.weights.putAll(changes);
        state.out.record(new RegistryRecord.WeightsChanged(changes));
        state.allocator.setWeights(changes);
        changes.forEach(
                (role, weight) -> state.out.note("weight-changed", "role", role, "weight", String.valueOf(weight)));
        rescindWhile(open -> true, () -> true);
    }

    private List<String> problems(Map<String, Quota> changes, Map<String, Quota> all) {
        List<String> problems = new ArrayList<>();
        Consumption used = used();
        changes.forEach((role, quota) -> quota.limits().forEach((name, limit) -> {
            long has = used.of(role).milli(name);
            if (has > limit.milli()) {
                problems.add("role " + role + " uses " + name + ":" + new Value.Scalar(has)
                        + ", which is above the limit of " + limit);
            }
        }));
        Map<String, Long> guaranteed = new TreeMap<>();
        all.values()
                .forEach(quota -> quota.guarantees()
                        .forEach((name, amount) -> guaranteed.merge(name, amount.milli(), Long::sum)));
        boolean more =
                changes.values().stream().anyMatch(quota -> !quota.guarantees().isEmpty());
        Resources there = total();
        guaranteed.forEach((name, sum) -> {
            long total = there.milli(name);
            if (more && sum > total) {
                problems.add("the guarantees of all roles add up to " + name + ":" + new Value.Scalar(sum)
                        + ", but the agents have only " + new Value.Scalar(total));
            }
        });
        return problems;
    }

    private Consumption used() {
        Consumption used = new Consumption();
        state.agents.registered().forEach(agent -> used.addClaims(state.total(agent.info())));
        state.frameworks
                .all()
                .forEach(framework -> state.tasks.present(framework.id()).forEach(used::addTask));
        return used;
    }

    private Resources total() {
        ResourceSum sum = new ResourceSum();
        state.agents.registered().forEach(agent -> sum.add(agent.info().resources()));
        state.agents.awaited().values().forEach(info -> sum.add(info.resources()));
        return sum.total();
    }

    /** Rescinds offers, the newest first, until {@code needed} is false. */
    private void rescindWhile(Predicate<OpenOffer> some, BooleanSupplier needed) {
        List<OpenOffer> open = new ArrayList<>(state.offers.all());
        for (int i = open.size() - 1; i >= 0 && needed.getAsBoolean(); i--) {
            if (some.test(open.get(i))) {
                offering.rescind(open.get(i).offer());
            }
        }
    }

    private static String owner(OpenOffer open) {
        return Quota.owner(open.offer().role());
    }

    /** Called about once per second. */
    void tick(Moment moment) {
        long wait = state.config.silenceMax().plus(state.spread()).toNanos();
        if (expects && moment.nanos() - state.begin.nanos() >= wait) {
            expects = false;
            state.agents.awaited().keySet().stream().map(AgentId::value).forEach(state.allocator::stopExpecting);
        }
    }
}

package io.slipway.master;

import io.slipway.allocator.QuotaLedger;
import io.slipway.master.preemption.Need;
import io.slipway.master.preemption.Victim;
import io.slipway.master.preemption.Victims;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Demand;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A copy of what could be preempted and what quotas leave, to try out what the master would do. Not thread-safe. */
public final class Prospect {
    private final Map<AgentId, List<Victim>> candidates;
    private final QuotaLedger quotas;
    private final Protections protections;

    Prospect(Map<AgentId, List<Victim>> candidates, QuotaLedger quotas, Protections protections) {
        this.candidates = candidates;
        this.quotas = quotas;
        this.protections = protections;
    }

    /** See {@link Victims#choose}; for one task of the demand, in an offer to {@code role}. */
    public Optional<List<Victim>> victims(Demand demand, String role, AgentId agent, Resources free) {
        Need need = new Need(demand, role);
        Predicate<Victim> isLower = victim ->
                victim.priority() < demand.priority() && !victim.workload().equals(demand.workload());
        Predicate<List<Victim>> allowed = some -> protections.allow(need, some);
        return Victims.choose(
                need,
                free,
                quotas,
                candidates.getOrDefault(agent, List.of()).stream()
                        .filter(isLower)
                        .toList(),
                Victims.forLimit(
                        need,
                        quotas,
                        candidates.values().stream().flatMap(List::stream).filter(isLower),
                        allowed),
                allowed);
    }

    /** Whether there are victims for one task of the demand, once its predecessor has freed {@code leaving}. */
    boolean hasVictims(Demand demand, AgentId agent, Resources free, Resources leaving) {
        charge(demand.role(), leaving, -1);
        boolean found = Stream.concat(
                        Stream.of(demand.role()),
                        demand.resourceRoles().stream().filter(role -> !role.equals(Resources.UNRESERVED)))
                .anyMatch(
                        role -> victims(demand, role, agent, free.plus(leaving)).isPresent());
        charge(demand.role(), leaving, 1);
        return found;
    }

    /** These are preempted. */
    public void remove(List<Victim> victims) {
        for (Victim victim : victims) {
            protections.lose(victim);
            candidates.computeIfPresent(
                    victim.agent(),
                    (same, all) ->
                            all.stream().filter(one -> !one.equals(victim)).toList());
        }
    }

    /** A task has started; with {@code sign} -1 it has ended. */
    public void charge(String role, Resources resources, int sign) {
        quotas.charge(role, resources, sign);
        quotas.free(resources, -sign);
    }

    /** An agent with so much free is gone. */
    public void lose(Resources free) {
        quotas.free(free, -1);
    }

    /** Whether the guarantees of other roles need some of these resources. */
    public boolean isKeptForOthers(String role, Resources resources) {
        return resources.entries().stream()
                .anyMatch(one -> one.isOpen() && quotas.keptForOthers(role, one.name(), one.milli()) > 0);
    }
}

package io.slipway.allocator;

import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Explains why free resources are not offered, by the rules of {@link Allocator}. */
final class Explanation {
    /** Limits the size of the answer. */
    static final int MOST = 10_000;

    private final AllocatorConfig config;
    private final Quotas quotas;
    private final Exclusions exclusions;
    private final OfferFilters offerFilters;
    private final BiFunction<Holder, String, @Nullable Holder> keptFor;
    private final long nowNanos;

    /** @param keptFor the holder for whom an agent is kept from another; null if it is not */
    Explanation(
            AllocatorConfig config,
            Quotas quotas,
            OfferFilters offerFilters,
            BiFunction<Holder, String, @Nullable Holder> keptFor,
            Exclusions exclusions,
            long nowNanos) {
        this.keptFor = keptFor;
        this.config = config;
        this.quotas = quotas;
        this.exclusions = exclusions;
        this.offerFilters = offerFilters;
        this.nowNanos = nowNanos;
    }

    /** The rejections, by agent and holder. */
    List<Rejection> of(Collection<AgentEntry> agents, Collection<FrameworkEntry> frameworks) {
        List<Rejection> rejections = new ArrayList<>();
        for (AgentEntry agent : agents) {
            if (rejections.size() >= MOST) {
                break;
            }
            if (!config.isUseful(agent.free())) {
                continue;
            }
            for (FrameworkEntry framework : frameworks) {
                for (String role : framework.roles) {
                    Rejection rejection = check(agent, framework, role);
                    if (rejection != null) {
                        rejections.add(rejection);
                    }
                }
            }
        }
        return rejections;
    }

    private @Nullable Rejection check(AgentEntry agent, FrameworkEntry framework, String role) {
        Holder holder = new Holder(framework.id, role);
        if (!agent.active) {
            return new Rejection(holder, agent.id, Rejection.Reason.AGENT_INACTIVE, "the agent is not connected");
        }
        if (!framework.active) {
            return new Rejection(
                    holder, agent.id, Rejection.Reason.FRAMEWORK_INACTIVE, "the framework is not connected");
        }
        if (framework.suppressed.contains(role)) {
            return new Rejection(
                    holder, agent.id, Rejection.Reason.SUPPRESSED, "the framework suppressed offers for role " + role);
        }
        if (agent.hasGpus() && !framework.gpuAware) {
            return new Rejection(
                    holder,
                    agent.id,
                    Rejection.Reason.GPU_ONLY,
                    "the agent has GPUs, and the framework lacks the capability GPU_RESOURCES");
        }
        Resources free = AgentEntry.unlessClaimed(agent.freeFor(role), framework.id);
        Optional<String> excluded = exclusions.reason(holder, agent.id);
        if (excluded.isPresent() && !config.isUseful(exclusions.cut(holder, agent.id, free))) {
            return new Rejection(holder, agent.id, Rejection.Reason.POOL, "the agent " + excluded.get());
        }
        return checkAmounts(agent, holder, free);
    }

    private @Nullable Rejection checkAmounts(AgentEntry agent, Holder holder, Resources free) {
        String role = holder.role();
        Resources offered = quotas.cut(role, free);
        if (!config.isUseful(offered) && config.isUseful(free)) {
            return new Rejection(holder, agent.id, Rejection.Reason.QUOTA, quotas.why(role));
        }
        if (!config.isUseful(offered)) {
            return new Rejection(
                    holder,
                    agent.id,
                    Rejection.Reason.TOO_LITTLE,
                    "free for role " + role + ": [" + offered + "]; needed: cpus:" + config.minCpusMilli() / 1000.0
                            + " or mem:" + config.minMemMilli() / 1000);
        }
        Holder other = keptFor.apply(holder, agent.id);
        if (other != null && !config.isUseful(offered.filter(one -> !one.isOpen()))) {
            return new Rejection(
                    holder,
                    agent.id,
                    Rejection.Reason.KEPT,
                    "the agent is kept for framework " + other.framework() + ", which waits for a larger task");
        }
        OfferFilters.Filter filter =
                OfferFilters.blocking(offerFilters.on(agent.id).get(holder), offered, nowNanos);
        if (filter != null) {
            long leftMs = (filter.untilNanos() - nowNanos) / 1_000_000;
            return new Rejection(
                    holder,
                    agent.id,
                    Rejection.Reason.FILTERED,
                    "the framework declined this; its filter ends in " + leftMs + " ms");
        }
        return null;
    }
}

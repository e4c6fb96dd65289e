package io.slipway.scheduler;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The offers of a {@link FakeMaster}: each agent to one role at a time, unless the framework declined it or suppressed
 * the role.
 */
final class FakeOffers {
    private final Clock clock;
    private final Map<AgentId, FakeAgent> agents;
    private final FakeTasks tasks;
    private final Map<OfferId, Offered> offers = new LinkedHashMap<>();
    private final Set<String> suppressed = new TreeSet<>();
    private int numbers;

    record Offered(AgentId agent, String role, Resources resources) {}

    record Refused(Resources resources, Instant until) {}

    FakeOffers(Clock clock, Map<AgentId, FakeAgent> agents, FakeTasks tasks) {
        this.clock = clock;
        this.agents = agents;
        this.tasks = tasks;
    }

    /** A framework has subscribed: clears all offers and filters. */
    void begin(Set<String> suppressedRoles) {
        offers.clear();
        agents.values().forEach(agent -> agent.refused.clear());
        suppressed.clear();
        suppressed.addAll(suppressedRoles);
    }

    /** New offers of all free resources that are not filtered. */
    List<Offer> make(FrameworkInfo framework) {
        List<Offer> fresh = new ArrayList<>();
        for (FakeAgent agent : agents.values()) {
            boolean outstanding = offers.values().stream().anyMatch(offer -> offer.agent.equals(agent.id));
            if (!agent.reachable || agent.drained || outstanding) {
                continue;
            }
            framework.roles().stream()
                    .filter(role -> !suppressed.contains(role) && isOfUse(agent, role))
                    .findFirst()
                    .ifPresent(role -> {
                        OfferId id = new OfferId("offer-" + ++numbers);
                        Resources free = free(agent, role);
                        offers.put(id, new Offered(agent.id, role, free));
                        fresh.add(
                                new Offer(id, framework.id(), agent.id, agent.hostname, role, free, agent.attributes));
                    });
        }
        return fresh;
    }

    private boolean isOfUse(FakeAgent agent, String role) {
        Resources free = free(agent, role);
        Refused refused = agent.refused.get(role);
        boolean filtered = refused != null && refused.until.isAfter(clock.now()) && refused.resources.contains(free);
        return !filtered && free.milli("cpus") >= 10;
    }

    Resources free(FakeAgent agent) {
        Resources free = agent.total;
        for (FakeTasks.FakeTask task : tasks.liveOn(agent.id)) {
            free = free.minus(task.info.resources().map(Resource::asConfigured));
        }
        return free;
    }

    private Resources free(FakeAgent agent, String role) {
        return free(agent)
                .filter(one ->
                        one.role().equals(Resources.UNRESERVED) || one.role().equals(role));
    }

    /** Uses an offer, if it is still valid. */
    Optional<Offered> take(OfferId id) {
        return Optional.ofNullable(offers.remove(id));
    }

    /** Filters the offered resources for a while. */
    void refuse(Offered offered, Duration time) {
        agents.get(offered.agent)
                .refused
                .put(offered.role, new Refused(offered.resources, clock.now().plus(time)));
    }

    /** Filters the resources that the tasks left over. */
    void refuseRest(Offered offered, Duration time) {
        Resources rest = free(agents.get(offered.agent), offered.role);
        refuse(new Offered(offered.agent, offered.role, rest), time);
    }

    void revive(Collection<String> roles) {
        suppressed.removeAll(roles);
        agents.values().forEach(agent -> agent.refused.keySet().removeAll(roles));
    }

    void suppress(Collection<String> roles) {
        suppressed.addAll(roles);
    }

    /** The framework has changed its roles. */
    void change(Collection<String> roles, Collection<String> suppressedRoles) {
        suppressed.clear();
        suppressed.addAll(suppressedRoles);
        offers.values().removeIf(offered -> !roles.contains(offered.role));
    }

    void withdraw(AgentId agent) {
        offers.values().removeIf(offer -> offer.agent.equals(agent));
    }

    void withdrawAll() {
        offers.clear();
    }

    int outstanding() {
        return offers.size();
    }

    boolean isSuppressed(Collection<String> roles) {
        return suppressed.containsAll(roles);
    }
}

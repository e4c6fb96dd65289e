package io.slipway.scheduler.offers;

import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.placement.AcceptedRoles;
import io.slipway.resources.Resources;
import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why the master does not offer resources: quotas, other frameworks that hold agents, and agents that are offered to
 * nobody. This complements the reasons why offers were rejected.
 *
 * @param roles for each of the scheduler's roles, why offers are withheld
 * @param agents the agents that are offered to nobody, and why
 * @param publicHosts the agents that are only offered for public apps
 */
public record WithheldOffers(Map<String, WaitReason> roles, Map<AgentId, String> agents, List<String> publicHosts) {
    private static final int AGENTS_SHOWN = 3;

    /** Reads the reasons from {@code master}; without a framework only those of agents. */
    public static WithheldOffers of(SchedulerGateway master, @Nullable FrameworkId framework) {
        Map<String, WaitReason> roles = new HashMap<>();
        if (framework != null) {
            master.waitReasons(framework)
                    .forEach((role, why) -> roles.put(
                            role,
                            new WaitReason(why.byLimit() ? WaitCode.QUOTA : WaitCode.OFFERS_WITHHELD, why.message())));
        }
        return new WithheldOffers(roles, master.agentsNotOffered().orElse(Map.of()), master.publicHosts());
    }

    /** Why the app does not use the public agents, which may look idle. Empty if it accepts them, or there are none. */
    public Optional<String> ofPublicAgents(RunSpec app) {
        if (publicHosts.isEmpty()
                || AcceptedRoles.of(app, Set.of(Resources.UNRESERVED))
                        .resources()
                        .contains(AcceptedRoles.PUBLIC)) {
            return Optional.empty();
        }
        return Optional.of("agent " + publicHosts.get(0)
                + (publicHosts.size() == 1 ? " is" : " and " + (publicHosts.size() - 1) + " more are")
                + " public: reserved for apps that ask for a public agent, such as edge");
    }

    /** The reasons that concern a waiting app. */
    public List<WaitReason> reasons(RunSpec app) {
        return Stream.concat(
                        AcceptedRoles.of(app, Set.of(Resources.UNRESERVED)).offers().stream()
                                .flatMap(role -> Stream.ofNullable(roles.get(role))),
                        ofAgents().stream())
                .distinct()
                .toList();
    }

    /** Those of the {@link #reasons} that are about agents which are offered to nobody. */
    public List<WaitReason> ofAgents() {
        List<String> sentences = new ArrayList<>();
        new TreeSet<>(agents.values()).stream().limit(AGENTS_SHOWN).forEach(sentences::add);
        if (agents.size() > AGENTS_SHOWN) {
            sentences.add((agents.size() - AGENTS_SHOWN)
                    + " other agents do not accept new tasks either: see 'slipway node list'");
        }
        return WaitReason.all(WaitCode.AGENT_CLOSED, sentences);
    }
}

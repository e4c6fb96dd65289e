package io.slipway.master.view;

import io.slipway.master.agents.Finishing;
import io.slipway.master.journal.Deactivation;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent.Usage;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A registered agent in a snapshot.
 *
 * @param info with its id, and with reservations and volumes among its resources
 * @param connected whether it has a session and accepts tasks
 * @param reregisteredAt when it last reregistered; null if it never did
 * @param notOffered why its resources are not offered; null if they are
 * @param wrongAddress whether it does not answer at its address
 * @param deactivation the state that an operator set; null if it is active
 * @param drainWaits why tasks were not killed yet while it drains
 * @param finishing its tasks that end by themselves
 * @param used the resources of its tasks that have not ended
 * @param offered the resources that are offered to frameworks
 * @param free the unused resources; never negative, even if the agent has fewer resources than its tasks use
 * @param usage what its tasks really use; null before its first report, and for releases that send none
 */
public record AgentView(
        AgentId id,
        AgentInfo info,
        boolean connected,
        Instant registeredAt,
        @Nullable Instant reregisteredAt,
        @Nullable String notOffered,
        boolean wrongAddress,
        @Nullable Deactivation deactivation,
        List<String> drainWaits,
        List<Finishing> finishing,
        Resources used,
        Resources offered,
        Resources free,
        @Nullable Usage usage) {
    /** Copies the lists. */
    public AgentView {
        drainWaits = List.copyOf(drainWaits);
        finishing = List.copyOf(finishing);
    }

    /** Whether it has a session, and no operator deactivated or drains it. */
    public boolean active() {
        return connected && deactivation == null;
    }

    /** Its revocable resources, borrowed or not. */
    public Resources lendable() {
        return usage == null ? Resources.EMPTY : usage.lendable();
    }
}

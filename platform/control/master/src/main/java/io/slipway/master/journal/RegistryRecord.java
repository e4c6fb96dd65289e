package io.slipway.master.journal;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.allocator.Quota;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A change of the {@link Registry}. */
public sealed interface RegistryRecord {
    /**
     * An agent registered, returned, or changed its registration.
     *
     * @param info with its id
     */
    record AgentAdmitted(@JsonProperty("agent") AgentInfo info) implements RegistryRecord {}

    /** An agent was marked as unreachable; it may return. */
    record AgentUnreachable(AgentId agentId, Instant since) implements RegistryRecord {}

    /**
     * An operator deactivated, drained or reactivated an agent.
     *
     * @param deactivation null if the agent was reactivated
     */
    record AgentDeactivation(
            AgentId agentId,
            @JsonProperty("standing") @Nullable Deactivation deactivation) implements RegistryRecord {}

    /** An agent was removed permanently. */
    record AgentRemoved(AgentId agentId) implements RegistryRecord {}

    /**
     * A framework registered or changed its registration.
     *
     * @param info with its id
     */
    record FrameworkAdmitted(@JsonProperty("framework") FrameworkInfo info) implements RegistryRecord {}

    /** A framework ended; its id cannot be used again. */
    record FrameworkRemoved(FrameworkId frameworkId) implements RegistryRecord {}

    /**
     * An operator changed the quotas of one or more roles.
     *
     * @param quotas by role; {@link Quota#NONE} if the role's quota was removed
     */
    record QuotasChanged(Map<String, Quota> quotas) implements RegistryRecord {
        /** Copies the map. */
        public QuotasChanged {
            quotas = Collections.unmodifiableMap(new TreeMap<>(quotas));
        }
    }

    /** An operator has set the weights of some roles. */
    record WeightsChanged(Map<String, Double> weights) implements RegistryRecord {
        /** Copies the map. */
        public WeightsChanged {
            weights = Collections.unmodifiableMap(new TreeMap<>(weights));
        }
    }

    /**
     * From now on tasks get a seal when they are launched.
     *
     * @param unsealed the agents that had tasks without one; only releases up to 0.4.0 have named any
     */
    record SealingBegan(String key, List<AgentId> unsealed) implements RegistryRecord {
        /** Copies the list. */
        public SealingBegan {
            unsealed = List.copyOf(unsealed);
        }

        @Override
        public String toString() {
            return "SealingBegan" + unsealed;
        }
    }

    /** The last task without a seal has ended on an agent. */
    record AgentSealed(AgentId agentId) implements RegistryRecord {}

    /** An operator has planned, started or ended maintenance. */
    record MaintenanceChanged(Maintenance maintenance) implements RegistryRecord {}

    /**
     * An operation has changed the resources of an agent.
     *
     * @param converted all its reserved and claimed resources and volumes now
     */
    record ResourcesConverted(
            AgentId agentId, @JsonProperty("resources") Resources converted) implements RegistryRecord {}
}

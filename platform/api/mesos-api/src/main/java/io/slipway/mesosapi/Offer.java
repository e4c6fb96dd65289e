package io.slipway.mesosapi;

import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Resources of one agent, offered to one framework for one role until accepted, declined or rescinded.
 *
 * @param id the offer's id
 * @param frameworkId the framework that gets the offer
 * @param agentId the agent with the resources
 * @param hostname the agent's host name
 * @param role the role it is allocated to
 * @param resources the offered resources, with their reservations
 * @param attributes the agent's attributes
 * @param executors those of the framework that run on the agent
 * @param unavailability null if no maintenance is planned
 * @param claimedVolumes the ids of all volumes that the framework has claimed on the agent, offered here or not
 * @param promisedTo the {@link Demand#workload} for one of whose tasks room was made; null for an ordinary offer
 */
public record Offer(
        OfferId id,
        FrameworkId frameworkId,
        AgentId agentId,
        String hostname,
        String role,
        Resources resources,
        Attributes attributes,
        List<ExecutorId> executors,
        @Nullable Unavailability unavailability,
        Set<String> claimedVolumes,
        @Nullable String promisedTo,
        OfferRound round) {
    /** Copies the list. */
    public Offer {
        executors = List.copyOf(executors);
        claimedVolumes = Set.copyOf(claimedVolumes);
    }

    /** An offer that belongs to no {@link OfferRound}. */
    public Offer(
            OfferId id,
            FrameworkId frameworkId,
            AgentId agentId,
            String hostname,
            String role,
            Resources resources,
            Attributes attributes,
            List<ExecutorId> executors,
            @Nullable Unavailability unavailability,
            Set<String> claimedVolumes,
            @Nullable String promisedTo) {
        this(
                id,
                frameworkId,
                agentId,
                hostname,
                role,
                resources,
                attributes,
                executors,
                unavailability,
                claimedVolumes,
                promisedTo,
                OfferRound.NONE);
    }

    /** Divides offers into those for each promised workload, and last the ordinary ones. No list is empty. */
    public static List<List<Offer>> byPromise(List<Offer> all) {
        Map<String, List<Offer>> groups = new TreeMap<>(Comparator.reverseOrder());
        all.forEach(offer -> groups.computeIfAbsent(
                        Objects.requireNonNullElse(offer.promisedTo, ""), any -> new ArrayList<>())
                .add(offer));
        return List.copyOf(groups.values());
    }

    /** Whether tasks of this workload may use it. */
    public boolean isFor(Object workload) {
        return promisedTo == null || promisedTo.equals(workload.toString());
    }

    /** Of an agent without executors and planned maintenance. */
    public Offer(
            OfferId id,
            FrameworkId frameworkId,
            AgentId agentId,
            String hostname,
            String role,
            Resources resources,
            Attributes attributes) {
        this(id, frameworkId, agentId, hostname, role, resources, attributes, List.of(), null, Set.of(), null);
    }
}

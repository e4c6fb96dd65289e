package io.slipway.placement;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Headroom;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks whether instances with persistent volumes fit on their agents with a new definition, by the rules of their
 * next launch. Each instance that fits leaves less for the following ones. Not thread-safe.
 */
public final class Growth {

    private final Headroom headroom;
    private final Map<AgentId, Resources> taken = new HashMap<>();
    private final Map<String, Resources> charged = new HashMap<>();

    public Growth(Headroom headroom) {
        this.headroom = headroom;
    }

    /**
     * Takes what an instance needs in addition, or returns why that is not possible. An instance on an agent that is
     * not in the headroom passes.
     *
     * @param used the resources of its present task
     */
    public Optional<String> add(Requirements wanted, DataLocation data, Resources used) {
        Resources all = headroom.agents().get(data.agentId());
        if (all == null) {
            return Optional.empty();
        }
        Set<String> ids =
                data.volumes().values().stream().map(DataLocation.Existing::id).collect(Collectors.toSet());
        Traits.Claim claim = all.entries().stream()
                .map(Resource::traits)
                .filter(traits -> traits.volume() != null
                        && traits.claim() != null
                        && ids.contains(traits.volume().id()))
                .findFirst()
                .map(Traits::claim)
                .orElse(null);
        // Tasks of early versions have no claim, and a claim for another role ends with its task.
        Resources own = claim == null
                ? used
                : all.filter(one -> claim.equals(one.traits().claim()));
        boolean kept = claim != null && claim.isNamed(data.claim());
        if (!kept) {
            own = own.map(one -> one.with(one.traits().withClaim(null).withVolume(null)));
        }
        Resources available = all.filter(one -> one.traits().claim() == null)
                .without(taken.getOrDefault(data.agentId(), Resources.EMPTY))
                .plus(own);
        Node node = new Node(data.agentId(), data.hostname(), Attributes.NONE);
        String problem = "";
        for (String role :
                claim != null && kept ? Set.of(claim.role()) : wanted.roles().offers()) {
            Match match = match(wanted, data, new OfferCapacity(node, role, available, kept ? ids : Set.of()));
            if (match instanceof Match.Fit fit) {
                return take(data.agentId(), role, fit.resources().without(own));
            }
            problem = ((Match.NoFit) match)
                    .rejections().stream().map(Rejection::sentence).collect(Collectors.joining("; "));
        }
        return Optional.of(problem);
    }

    private static Match match(Requirements all, DataLocation data, OfferCapacity offer) {
        Requirements resources = new Requirements(
                all.app(), 1, all.scalars(), all.ports(), all.roles(), List.of(), null, null, all.volumes());
        return new Matcher(resources, data, offer, Map.of(), port -> false, new FreePorts(0, Set.of())).match();
    }

    private Optional<String> take(AgentId agent, String role, Resources more) {
        Resources sum = charged.getOrDefault(role, Resources.EMPTY).plus(more.flatten());
        for (Resource resource : sum) {
            long allowed = headroom.quotas().getOrDefault(role, Map.of()).getOrDefault(resource.name(), Long.MAX_VALUE);
            if (resource.milli() > allowed) {
                return Optional.of("quotas allow role " + role + " only " + resource.name() + ":"
                        + new Value.Scalar(allowed) + " more, and it needs " + resource.value());
            }
        }
        charged.put(role, sum);
        taken.merge(agent, more, Resources::plus);
        return Optional.empty();
    }
}

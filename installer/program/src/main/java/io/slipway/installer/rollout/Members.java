package io.slipway.installer.rollout;

import io.slipway.client.ClientException;
import io.slipway.client.Master;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.plan.Node;
import io.slipway.installer.state.StateFolder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Determines the masters of a running cluster, which may have been changed manually. */
public final class Members {
    private Members() {}

    /**
     * Whether the cluster has exactly these masters, with the ids that the installer uses.
     *
     * @param address asks a host for the address by which others reach it
     */
    public static boolean are(
            List<HostSpec> masters, Cluster cluster, StateFolder state, Function<HostSpec, String> address) {
        try {
            Set<String> wanted = masters.stream()
                    .map(spec -> new Node(spec, KnownAddresses.of(state, spec).orElseGet(() -> address.apply(spec)), "")
                            .memberId())
                    .collect(Collectors.toSet());
            return cluster.answering(masters).masters().list().stream()
                    .map(Master::id)
                    .collect(Collectors.toSet())
                    .equals(wanted);
        } catch (HostException | ClientException e) {
            return false;
        }
    }

    /** Why the others have no majority without a master; empty if they have. */
    public static Optional<String> whyNeeded(List<Master> members, String id) {
        return MasterRestarts.needed(members, id);
    }

    /** Why a master does not have the leader's state; empty if it has. */
    public static Optional<String> whyBehind(List<Master> members, String id) {
        return MasterReplacement.missing(members, id, id);
    }
}

package io.slipway.topology.network.leader;

import io.slipway.dns.names.Zone;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.marathonapi.PathId;
import io.slipway.master.view.MasterView;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.topology.network.plan.Party;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What the network reads of the other components of a master. Thread-safe. */
public interface Surroundings {
    /** Returns whether this master leads, with all its components. */
    boolean leads();

    /** Returns the nodes and their addresses. */
    Zone zone();

    /** Returns the apps and pods. */
    PersistentMap<PathId, AppEndpoints> apps();

    /** Returns the top-level paths that have a Unix user. */
    List<Party> parties();

    /** Returns whether the tasks of teams run as those users. */
    boolean confines();

    /** Returns the agents and tasks. */
    CompletableFuture<MasterView> view();
}

package io.slipway.topology.vips;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the apps whose definitions ask for virtual IPs or fixed names. It reads only changed apps. For one thread. */
final class ClaimingApps {
    private final Map<PathId, AppEndpoints> claiming = new TreeMap<>();
    private PersistentMap<PathId, AppEndpoints> known = PersistentMap.of();

    /** Returns them in the order of their ids. */
    List<AppEndpoints> among(PersistentMap<PathId, AppEndpoints> apps) {
        known.changesTo(apps, (id, before, after) -> {
            if (after != null && (Claims.areIn(after.app()) || FixedClaims.areIn(after))) {
                claiming.put(id, after);
            } else {
                claiming.remove(id);
            }
        });
        known = apps;
        return List.copyOf(claiming.values());
    }
}

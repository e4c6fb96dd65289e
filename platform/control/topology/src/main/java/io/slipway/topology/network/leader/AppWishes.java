package io.slipway.topology.network.leader;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the labels of apps and pods mean for the network. It reads only changed ones. Thread-safe. */
final class AppWishes {
    private static final String PACKAGE = "DCOS_PACKAGE_NAME";
    private static final String ALL_PORTS = "SLIPWAY_ALL_PORTS";

    private final Map<PathId, AppEndpoints> wishing = new TreeMap<>();
    private PersistentMap<PathId, AppEndpoints> known = PersistentMap.of();

    synchronized void read(PersistentMap<PathId, AppEndpoints> apps) {
        known.changesTo(apps, (id, before, after) -> {
            if (after != null
                    && !after.definitions(app -> app.labels().containsKey(Share.LABEL)
                                    || app.labels().containsKey(PACKAGE))
                            .isEmpty()) {
                wishing.put(id, after);
            } else {
                wishing.remove(id);
            }
        });
        known = apps;
    }

    /** Returns the apps and pods that have no host ports for their short names. */
    synchronized List<String> dependent() {
        return known.values().stream()
                .map(AppEndpoints::app)
                .filter(app -> "true".equals(app.labels().get(ALL_PORTS)))
                .map(app -> app.id().toString())
                .toList();
    }

    /**
     * Returns the id of operators' containers, and those of the paths with this package. Anybody can set its label, so
     * a developer's path only counts if an admin has named it after the package.
     */
    synchronized List<Integer> running(String name, List<Party> parties) {
        Set<String> tops = wishing.values().stream()
                .map(AppEndpoints::app)
                .filter(app -> name.equals(app.labels().get(PACKAGE)))
                .map(app -> app.id().segments().get(0))
                .collect(Collectors.toSet());
        return Stream.concat(
                        Stream.of(Party.OPERATOR),
                        parties.stream()
                                .filter(party -> tops.contains(party.name())
                                        && (party.name().equals(name) || !(party.team() || party.developed())))
                                .map(Party::id))
                .toList();
    }

    /**
     * Returns the shares that follow from the labels, and the others whose teams still exist. A label keeps the team
     * that it meant at first, so the next team of that name gets nothing.
     */
    synchronized List<Share> shares(Map<String, Share> stored, NetworkPlan plan) {
        List<Share> all = new ArrayList<>();
        stored.values().stream()
                .filter(share -> share.byLabel() ? known.isEmpty() : isAlive(share, plan))
                .forEach(all::add);
        wishing.forEach((id, app) -> app.definitions(one -> one.labels().containsKey(Share.LABEL)).stream()
                .flatMap(one ->
                        Stream.of(one.labels().getOrDefault(Share.LABEL, "").split("[,\\s]+", -1)))
                .distinct()
                .forEach(name -> {
                    int owner = plan.teamOf(id.toString());
                    Share wanted = new Share(
                            id.toString(),
                            owner,
                            name,
                            plan.party(name).map(Party::id).orElse(0),
                            List.of(),
                            true);
                    Share earlier = stored.get(wanted.key());
                    if (earlier != null && earlier.owner() == owner) {
                        all.add(earlier);
                    } else if (isAlive(wanted, plan)) {
                        all.add(wanted);
                    }
                }));
        return all;
    }

    /** Returns whether both of its sides exist. A share outside teams ends when its path becomes a team's. */
    static boolean isAlive(Share share, NetworkPlan plan) {
        if (share.owner() == 0) {
            return share.with().equals(Share.OUTSIDE) && plan.teamOf(share.path()) == 0;
        }
        return plan.party(share.owner()).isPresent()
                && (List.of(Share.ALL, Share.OUTSIDE).contains(share.with())
                        || plan.party(share.guest()).isPresent());
    }
}

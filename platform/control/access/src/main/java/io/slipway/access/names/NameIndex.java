package io.slipway.access.names;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.NameUse;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.NetworkName.Kind;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.collections.PersistentMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which apps and pods have which names. Immutable; an update costs as much as the change.
 *
 * @param holders for each holder, whether it uses the name. Otherwise the name is only its id: the front door serves
 *     its plans there, and clients expect its virtual IP there
 */
record NameIndex(Group root, PersistentMap<NetworkName, PersistentMap<PathId, Boolean>> holders) {
    static final NameIndex EMPTY = new NameIndex(Group.empty(PathId.ROOT, Instant.EPOCH), PersistentMap.of());

    record Holder(PathId id, NetworkName name, boolean uses) {}

    NameIndex to(Group next) {
        PersistentMap<NetworkName, PersistentMap<PathId, Boolean>> all = holders;
        List<GroupChanges.OfApp> changes = GroupChanges.between(root, next).apps();
        for (GroupChanges.OfApp change : changes) {
            for (NetworkName name : held(change.before()).keySet()) {
                PersistentMap<PathId, Boolean> rest =
                        all.getOrDefault(name, PersistentMap.of()).without(change.id());
                all = rest.isEmpty() ? all.without(name) : all.with(name, rest);
            }
        }
        for (GroupChanges.OfApp change : changes) {
            for (Map.Entry<NetworkName, Boolean> name : held(change.after()).entrySet()) {
                all = all.with(
                        name.getKey(),
                        all.getOrDefault(name.getKey(), PersistentMap.of()).with(change.id(), name.getValue()));
            }
        }
        return new NameIndex(next, all);
    }

    private static Map<NetworkName, Boolean> held(@Nullable RunSpec spec) {
        Map<NetworkName, Boolean> names = new HashMap<>();
        if (spec != null) {
            if (spec instanceof AppDefinition) {
                names.put(NetworkName.of(Kind.SERVICE, spec.id().toString()), false);
            }
            if (spec.id().segments().size() > 1) {
                names.put(NetworkName.of(Kind.VIP, spec.id().toString()), false);
            }
            NameUse.of(spec).forEach(use -> names.put(use.name(), true));
        }
        return names;
    }

    /** Who has this name, or one that collides with it. */
    List<Holder> of(NetworkName name) {
        Map<NetworkName, PersistentMap<PathId, Boolean>> near =
                Map.of(name, holders.getOrDefault(name, PersistentMap.of()));
        if (name.kind() == Kind.SERVICE) {
            String first = name.value().split("/", 2)[0];
            near = holders.subMap(
                    new NetworkName(Kind.SERVICE, first), new NetworkName(Kind.SERVICE, first + (char) ('/' + 1)));
        }
        List<Holder> found = new ArrayList<>();
        near.forEach((held, byId) -> {
            if (held.collidesWith(name)) {
                byId.forEach((id, uses) -> found.add(new Holder(id, held, uses)));
            }
        });
        if (name.kind() == Kind.HOST && !name.isWildcard()) { // it would take requests from a wildcard
            holders.getOrDefault(name.wildcard(), PersistentMap.of())
                    .forEach((id, uses) -> found.add(new Holder(id, name.wildcard(), uses)));
        }
        return found;
    }
}

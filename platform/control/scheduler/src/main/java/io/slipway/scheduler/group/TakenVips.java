package io.slipway.scheduler.group;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.NameUse;
import io.slipway.marathonapi.NetworkName;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VipLabel;
import io.slipway.runtime.codes.Warning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Warns about virtual IPs that two apps or pods ask for: only one of them gets the connections. */
final class TakenVips {
    private TakenVips() {}

    private record Place(NetworkName name, int port, String protocol) {}

    /** Searches the whole tree, but only if one of {@code ids} has a virtual IP. */
    static List<Warning> warnings(Collection<PathId> ids, Group before, Group root) {
        List<RunSpec> asking = ids.stream()
                .sorted()
                .flatMap(id -> root.runSpec(id).stream())
                .filter(spec -> !places(spec).isEmpty())
                .toList();
        Map<Place, List<RunSpec>> users = new HashMap<>();
        if (!asking.isEmpty()) {
            root.allRunSpecs()
                    .forEach(spec -> places(spec)
                            .keySet()
                            .forEach(place -> users.computeIfAbsent(place, any -> new ArrayList<>())
                                    .add(spec)));
        }
        Set<Warning> warnings = new LinkedHashSet<>();
        for (RunSpec spec : asking) {
            Map<Place, String> had =
                    before.runSpec(spec.id()).map(TakenVips::places).orElse(Map.of());
            places(spec)
                    .forEach((place, label) -> users.getOrDefault(place, List.of()).stream()
                            .filter(other -> !VipLabel.owner(other.id(), other.labels())
                                    .equals(VipLabel.owner(spec.id(), spec.labels())))
                            .findFirst()
                            .ifPresent(other -> warnings.add(taken(spec, label, other, !had.containsKey(place)))));
        }
        return List.copyOf(warnings);
    }

    /** @param isNew whether it asks for it now; else it may be the one that had it first */
    private static Warning taken(RunSpec spec, String vip, RunSpec other, boolean isNew) {
        String field = spec instanceof AppDefinition app
                ? app.portDefinitions().isEmpty() ? "/container/portMappings" : "/portDefinitions"
                : "/containers";
        return Warning.taken(
                spec.id(),
                isNew ? field : "",
                "the VIP " + vip + " of " + spec.id() + " is also used by " + other.id()
                        + ": only the one that had it first gets connections; choose another, or remove it there");
    }

    private static Map<Place, String> places(RunSpec spec) {
        Map<Place, String> places = new LinkedHashMap<>();
        for (PortRequest port : spec.portRequests()) {
            for (NameUse use : NameUse.vipsOfPort(port.labels())) {
                Stream.of(port.protocol().split(",", -1)).forEach(protocol -> add(use, protocol, places));
            }
        }
        for (NameUse use : NameUse.vipsOfTask(spec.labels())) {
            add(use, spec.labels().getOrDefault(use.field(), "").startsWith("udp:") ? "udp" : "tcp", places);
        }
        return places;
    }

    private static void add(NameUse use, String protocol, Map<Place, String> places) {
        places.put(new Place(use.name(), VipLabel.parse(use.text()).port(), protocol), use.text());
    }
}

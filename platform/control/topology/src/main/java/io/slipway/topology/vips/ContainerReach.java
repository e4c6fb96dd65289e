package io.slipway.topology.vips;

import io.slipway.dns.names.Entry;
import io.slipway.marathonapi.VipLabel;
import io.slipway.topology.network.plan.Peer;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Claim;
import io.slipway.vips.table.Vip;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How virtual IPs reach containers.
 *
 * @param allPorts whether each short name of an app with a network of its own has all ports
 * @param direct whether short names pass by the host ports of containers that have an address
 * @param peers the agents with subnets
 */
public record ContainerReach(boolean allPorts, boolean direct, List<Peer> peers) {
    /** Only by host ports. */
    public static final ContainerReach NONE = new ContainerReach(false, false, List.of());

    private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");

    /** Returns a function from the address of a backend to that of its agent. */
    UnaryOperator<String> agents() {
        Map<String, String> byTunnel = peers.stream().collect(Collectors.toMap(Peer::tunnel, Peer::address));
        return ip -> byTunnel.getOrDefault(ip.substring(0, ip.lastIndexOf('.') + 1) + "0", ip);
    }

    /** Returns the backend in its container, if the label should lead there. A gate is a port of the host. */
    Backend choose(Backend onHost, String label, Optional<Entry.Container> container) {
        return container
                .filter(any -> onHost.gate() == 0 && (onHost.port() == 0 || (direct && VipLabel.isInGroup(label))))
                .flatMap(one -> Optional.ofNullable(one.ports().get(label))
                        .map(port -> new Backend(onHost.task(), one.address(), port, onHost.state(), onHost.weight())))
                .orElse(onHost);
    }

    /** Returns the claim for all ports of a short name. */
    static Claim whole(String owner, String domain, String name, @Nullable Backend backend) {
        return new Claim(owner, domain, VipLabel.IN_GROUP + name + ":*", Vip.ANY, backend);
    }

    /**
     * Returns the claims of containers for the ports that only another version of their app maps. Those virtual IPs
     * come first, so a release that drops a mapping would otherwise send nothing to its new tasks.
     */
    static List<Claim> forOtherVersions(List<Claim> claims) {
        Map<List<String>, List<Backend>> containers = new HashMap<>();
        Map<Claim, Set<String>> served = new LinkedHashMap<>();
        for (Claim claim : claims) {
            Backend backend = claim.backend();
            if (claim.protocol().equals(Vip.ANY) && backend != null) {
                containers
                        .computeIfAbsent(List.of(claim.owner(), claim.label()), any -> new ArrayList<>())
                        .add(backend);
            } else if (VipLabel.isInGroup(claim.label())) {
                served.computeIfAbsent(
                                new Claim(claim.owner(), claim.framework(), claim.label(), claim.protocol(), null),
                                any -> new HashSet<>())
                        .addAll(backend == null ? List.of() : List.of(backend.task(), backend.ip()));
            }
        }
        List<Claim> added = new ArrayList<>();
        served.forEach((claim, present) -> {
            int colon = claim.label().lastIndexOf(':') + 1;
            String port = claim.label().substring(colon);
            containers.getOrDefault(List.of(claim.owner(), claim.label().substring(0, colon) + "*"), List.of()).stream()
                    .filter(one -> !present.contains(one.task())
                            && !present.contains(one.ip())
                            && PORT.matcher(port).matches())
                    .forEach(one -> added.add(new Claim(
                            claim.owner(),
                            claim.framework(),
                            claim.label(),
                            claim.protocol(),
                            new Backend(one.task(), one.ip(), Integer.parseInt(port), one.state(), one.weight()))));
        });
        return added;
    }
}

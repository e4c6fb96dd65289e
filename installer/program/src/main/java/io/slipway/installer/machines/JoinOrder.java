package io.slipway.installer.machines;

import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.inventory.Ports;
import io.slipway.installer.inventory.Proxy;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.plan.Secrets;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All that a machine needs to install itself. Of {@code cluster.yaml} it has only what concerns agents.
 *
 * @param authorities the certificates of the cluster's authorities, without keys
 * @param masters the addresses by which hosts reach them
 * @param tunnel the container network; empty while it is off
 * @param restic whether the cluster backs up volumes
 */
public record JoinOrder(
        String clusterId,
        List<Secrets.TlsFile> authorities,
        List<String> masters,
        Hosts hosts,
        Optional<Tunnel> tunnel,
        boolean restic,
        Grant grant) {
    /** What carries the container network. */
    public enum Tunnel {
        VXLAN,
        WIREGUARD
    }

    /** The token, and what the masters will register its agents with. */
    public record Grant(String token, Map<String, String> attributes, boolean isPublic) {
        @Override
        public String toString() {
            return "a join token for " + attributes;
        }
    }

    /** The parts of {@link Inventory} with the same names. */
    public record Hosts(
            Ports ports,
            Proxy proxy,
            Optional<String> ipDetect,
            Optional<String> javaHome,
            Map<String, String> agentSettings,
            List<String> resolvers,
            Optional<Inventory.Docker> docker,
            boolean buildah,
            boolean postgresql,
            Optional<Inventory.Names> names) {
        /** The token decides these. */
        private static final Set<String> FIXED = Set.of("attributes", "public");

        /** Those of the cluster's agents. */
        public static Hosts of(Inventory inventory) {
            Map<String, String> settings = new TreeMap<>(inventory.agentSettings());
            settings.keySet().removeAll(FIXED);
            Proxy proxy = inventory.proxy();
            List<String> direct = Stream.concat(
                            proxy.none().stream(), inventory.hosts().stream().map(HostSpec::address))
                    .toList();
            return new Hosts(
                    inventory.ports(),
                    proxy.isSet() ? new Proxy(proxy.http(), proxy.https(), direct) : Proxy.NONE,
                    inventory.ipDetect(),
                    inventory.javaHome(),
                    settings,
                    inventory.resolvers(),
                    inventory.docker(),
                    inventory.buildah(),
                    inventory.postgresql(),
                    inventory.names());
        }
    }

    /** @throws io.slipway.json.JsonException if the text is not an order */
    public static JoinOrder read(String text) {
        return JsonCodec.PLAIN.read(Json.parse(text.getBytes(StandardCharsets.UTF_8)), JoinOrder.class);
    }

    String text() {
        return new String(JsonCodec.PLAIN.bytes(this), StandardCharsets.UTF_8);
    }

    /** A cluster of the masters and these agents. */
    Inventory inventory(List<HostSpec> agents) {
        Inventory usual =
                InventoryReader.read("masters: [127.0.0.1]").inventory().orElseThrow();
        return new Inventory(
                usual.clusterName(),
                Stream.concat(masters.stream().map(master -> HostSpec.of(master, Role.MASTER)), agents.stream())
                        .toList(),
                usual.ssh(),
                hosts.ports(),
                hosts.proxy(),
                hosts.ipDetect(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                hosts.javaHome(),
                Map.of(),
                hosts.agentSettings(),
                Optional.of(true),
                usual.adminUser(),
                Optional.empty(),
                hosts.resolvers(),
                hosts.docker(),
                hosts.buildah(),
                false, // a registry needs a machine that stays
                false,
                hosts.postgresql(),
                Optional.empty(),
                hosts.names(),
                usual.network(),
                false,
                Optional.empty());
    }
}

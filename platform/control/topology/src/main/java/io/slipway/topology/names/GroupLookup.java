package io.slipway.topology.names;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.dns.source.Found;
import io.slipway.dns.source.Names;
import io.slipway.marathonapi.VipLabel;
import io.slipway.runtime.text.ShortNames;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Looks names up in the group of a client, where they precede those outside the cluster. Domains are without their
 * zone. Thread-safe.
 *
 * @param names those in the zone of virtual IPs
 */
public record GroupLookup(Supplier<VipTable> table, Names names) {
    /** The domain of the group that has a short name. */
    public static String domain(Vip vip) {
        String path = VipLabel.path(vip.owner());
        return ShortNames.domain(path.equals(vip.owner()) ? ShortNames.groupOf(path) : path)
                .orElse("");
    }

    /**
     * The name with which it precedes those outside. An app whose id is the name of a host has none, because it is
     * often a proxy for that host, and would then reach itself.
     */
    public static Optional<String> preferredName(Vip vip) {
        String end = "." + domain(vip);
        return Optional.of(vip.name())
                .filter(name -> name.endsWith(end))
                .map(name -> name.substring(0, name.length() - end.length()))
                .filter(name -> !name.contains(".") || !vip.owner().endsWith("/" + name));
    }

    /**
     * Whether a name exists because there are others below it. The end of a short name does not: musl would end its
     * search there, so that {@code api.example.com} would hide {@code example.com}.
     */
    public static boolean hasNamesBelow(VipTable table, String name) {
        String end = "." + name;
        return table.vips().values().stream()
                .anyMatch(vip -> vip.name().endsWith(end)
                        && (!vip.isShortName() || domain(vip).length() >= name.length()));
    }

    /** The short names of one group, without those of its subgroups. */
    public Names in(String domain) {
        return name -> !name.equals("localhost")
                        && (!name.contains(".") || domainsWith(name).contains(domain))
                ? names.find(name + "." + domain).exceptionally(noTable -> Found.NOTHING)
                : Names.NONE.find(name);
    }

    /** The same by the path of a group, if the client has one. */
    public Names inGroup(Optional<String> path) {
        return path.flatMap(ShortNames::domain).map(this::in).orElse(Names.NONE);
    }

    /**
     * For a master, which containers ask while their agent is down. Those of other machines come from their agent's
     * address, so it fails for the dotted names of that agent's groups instead of giving the address of a host outside.
     *
     * @param self the master's host, whose processes always ask it
     */
    public Names atMaster(String client, String self, Zone zone) {
        return name -> {
            Set<String> domains = domainsWith(name);
            for (Entry.Backend task : domains.isEmpty() ? List.<Entry.Backend>of() : zone.backends()) {
                boolean asks = task.container()
                        .filter(own -> own.address().equals(client))
                        .isPresent();
                boolean mayAsk = task.container().isPresent()
                        && name.contains(".")
                        && runsAt(client, task, zone)
                        && !zone.addresses(self).contains(client);
                Optional<String> domain = asks || mayAsk
                        ? ShortNames.domain(ShortNames.groupOf(task.app())).filter(domains::contains)
                        : Optional.empty();
                if (domain.isPresent()) {
                    return asks
                            ? in(domain.get()).find(name)
                            : CompletableFuture.failedFuture(
                                    new IOException("only the agent knows the client's group"));
                }
            }
            return Names.NONE.find(name);
        };
    }

    private static boolean runsAt(String address, Entry.Backend task, Zone zone) {
        return zone.entries().get(Entry.Agent.key(task.agentId())) instanceof Entry.Agent agent
                && zone.addresses(agent.host()).contains(address);
    }

    private Set<String> domainsWith(String name) {
        return table.get().vips().subMap(name + ".", name + "." + Character.MAX_VALUE).values().stream()
                .filter(vip -> preferredName(vip).equals(Optional.of(name)))
                .map(GroupLookup::domain)
                .collect(Collectors.toSet());
    }
}

package io.slipway.simulation;

import io.slipway.dns.Directory;
import io.slipway.dns.copy.ZoneChanges;
import io.slipway.dns.copy.ZoneCopy;
import io.slipway.dns.names.Zone;
import io.slipway.http.FeedFollower;
import io.slipway.json.Json;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.scheduler.Scheduler;
import io.slipway.topology.names.DirectoryWriter;
import io.slipway.topology.vips.ClusterVips;
import io.slipway.topology.vips.ContainerReach;
import io.slipway.vips.copy.VipCopy;
import io.slipway.vips.table.VipTable;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * The real directories of names and tables of virtual IPs on all masters, and the copies of the table on all nodes.
 * Nodes poll instead of waiting for changes. A node's table outlives its process, as in its file.
 */
final class NetworkNodes {
    private static final Duration PLAN = Duration.ofMillis(200);
    private static final Duration POLL = Duration.ofMillis(250);

    private final World world;
    private final Map<MasterNode, Parts> parts = new LinkedHashMap<>();
    private final Map<String, VipTable> tables = new TreeMap<>();
    private final BiConsumer<String, VipTable> check;

    private record Parts(Directory directory, ZoneChanges zone, ClusterVips vips) {}

    /** @param check gets each table that reaches a node, with the node's name */
    NetworkNodes(World world, BiConsumer<String, VipTable> check) {
        this.world = world;
        this.check = check;
        world.masters()
                .nodes()
                .forEach(node -> node.restartWith((context, log, marathon, scheduler) ->
                        context.loop().execute(() -> start(node, context, scheduler))));
        for (SimulatedAgent agent : world.agents()) {
            VipCopy copy = copy(agent.hostname());
            var unused = world.time().newLoop("copy of " + agent).every(POLL, () -> {
                if (agent.isUp()) {
                    pollVips(copy);
                }
            });
        }
    }

    static String address(String host) {
        return host.replace("agent-", "10.0.1.").replace("master-", "10.0.0.");
    }

    Collection<VipTable> tables() {
        return tables.values();
    }

    /** The zones of the masters that answer queries. */
    List<Zone> zones() {
        return parts.entrySet().stream()
                .filter(one -> one.getKey().isUp())
                .map(one -> one.getValue().directory())
                .filter(Directory::isComplete)
                .map(Directory::zone)
                .toList();
    }

    private void start(MasterNode node, ComponentContext context, Scheduler scheduler) {
        EventLoop loop = context.loop();
        String name = "master-" + node.number();
        Directory directory = new Directory(host -> List.of(address(host)), loop);
        DirectoryWriter writer =
                new DirectoryWriter(directory, node.master(), scheduler.endpoints(), context.clock(), loop::schedule);
        ClusterVips vips = new ClusterVips(context, directory, scheduler, List.of(), () -> ContainerReach.NONE);
        parts.put(
                node,
                new Parts(directory, new ZoneChanges(directory, context.ids().hex(4)), vips));
        ZoneCopy zoneCopy = new ZoneCopy(directory, () -> !leads(node));
        VipCopy vipCopy = copy(name);
        var unused = loop.every(PLAN, () -> vips.tick(leads(node), Optional.ofNullable(tables.get(name))));
        unused = loop.every(POLL, () -> {
            if (leads(node)) {
                writer.tick();
            } else {
                poll(
                        zoneCopy,
                        (leader, since) -> Optional.of(Json.bytes(leader.zone().since(since))));
            }
            pollVips(vipCopy);
        });
    }

    /** As for the front door, a master leads once its scheduler does. */
    private static boolean leads(MasterNode node) {
        return node.leads() && node.schedulerLeads();
    }

    private VipCopy copy(String node) {
        tables.putIfAbsent(node, VipTable.EMPTY);
        return new VipCopy(table -> {
            tables.put(node, table);
            check.accept(node, table);
        });
    }

    private void pollVips(VipCopy copy) {
        poll(copy, (leader, since) -> leader.vips().changes().now(since));
    }

    /** Asks any master that takes itself for the leader. The answer can be lost. */
    private void poll(FeedFollower.Copy copy, BiFunction<Parts, String, Optional<byte[]>> page) {
        List<MasterNode> leaders =
                parts.keySet().stream().filter(NetworkNodes::leads).toList();
        if (!leaders.isEmpty()) {
            Parts leader = parts.get(leaders.get(world.faults().below(leaders.size())));
            page.apply(leader, copy.request().query().first("since").orElse(""))
                    .filter(any -> !world.faults().loses())
                    .ifPresent(copy::accept);
        }
    }
}

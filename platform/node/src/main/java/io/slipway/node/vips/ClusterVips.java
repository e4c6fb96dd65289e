package io.slipway.node.vips;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Labels;
import io.slipway.dns.names.Zone;
import io.slipway.dns.source.VipNames;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PersistentMap;
import io.slipway.node.names.ClusterNames;
import io.slipway.node.process.Home;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.VipSettings;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.scheduler.Scheduler;
import io.slipway.vips.NodeVips;
import io.slipway.vips.VipsApi;
import io.slipway.vips.copy.VipChanges;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.VipPlanner;
import io.slipway.vips.table.VipTable;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The virtual IPs of a master: the table, while it leads, and its own data path. Thread-safe. */
public final class ClusterVips {
    private static final Duration TICK = Duration.ofMillis(200);

    private final ClusterNames names;
    private final EndpointFeed feed;
    private final Proxies proxies;
    private final EventLog events;
    private final String host;
    private final VipChanges changes;
    private final VipsApi api;
    private volatile @Nullable NodeVips node;
    private volatile @Nullable HttpTransport frontDoor;

    /** Owned by the loop. */
    private Optional<Input> planned = Optional.empty();

    /** @param heard the agents that were known a tick earlier: the master reports an agent before its tasks */
    private record Input(
            Zone zone,
            PersistentMap<PathId, AppEndpoints> apps,
            Set<String> draining,
            boolean complete,
            Set<String> heard) {}

    /** Does nothing before {@link #serve}. */
    public ClusterVips(
            ComponentContext context, ClusterNames names, Scheduler scheduler, EventLog events, String host) {
        this.host = host;
        this.names = names;
        this.feed = scheduler.endpoints();
        this.proxies = scheduler.proxies();
        this.events = events;
        this.changes = new VipChanges(context.ids().hex(4));
        this.api = new VipsApi(changes, () -> Optional.ofNullable(node));
    }

    /** Its paths at the front door. */
    public HttpHandler api() {
        return api;
    }

    /** Where it gets the table, and where its reports go. */
    public void copyFrom(HttpTransport leader) {
        frontDoor = leader;
    }

    /** Starts it, and returns the names for this master's DNS server. */
    public VipNames serve(ProcessContext process, Home home, int port, VipSettings settings) {
        HttpTransport own = new LoopbackTransport(api);
        NodeVips vips = VipWiring.start(
                process, home, host, port, settings, () -> List.of(() -> Objects.requireNonNullElse(frontDoor, own)));
        node = vips;
        process.closers().onClose("requests that wait for virtual IPs", changes::withdraw);
        VipPlanner planner = new VipPlanner(settings.networks(), Labels::framework);
        process.closers()
                .onClose(
                        "the table of virtual IPs",
                        process.loop("vips").every(TICK, () -> tick(planner, vips))::cancel);
        return VipWiring.names(vips);
    }

    @SuppressWarnings("ReferenceEquality") // both are replaced when they change
    private void tick(VipPlanner planner, NodeVips vips) {
        if (!names.leads()) {
            changes.withdraw();
            planned = Optional.empty();
            return;
        }
        boolean complete = names.isComplete();
        Input input = new Input(
                names.zone(),
                feed.apps(),
                proxies.draining(ProxyKind.VIP),
                complete,
                complete
                        ? Set.of()
                        : planned.map(last -> addresses(last.zone(), last.zone().agents()))
                                .orElse(Set.of()));
        if (planned.filter(last -> last.complete()
                        && last.zone() == input.zone()
                        && last.apps() == input.apps()
                        && last.draining().equals(input.draining()))
                .isPresent()) {
            return;
        }
        planned = Optional.of(input);
        VipTable before = changes.table().or(vips::table).orElse(VipTable.EMPTY);
        Set<String> nodes = addresses(input.zone(), input.zone().agents());
        nodes.addAll(addresses(input.zone(), input.zone().masters()));
        VipTable next = planner.plan(
                before,
                Claims.of(input.zone(), input.apps(), stopping(before, input.draining())),
                nodes,
                backend -> !complete && !input.heard().contains(backend.ip()));
        changes.publish(next);
        next.problems().stream()
                .filter(problem -> !before.problems().contains(problem))
                .forEach(problem -> events.log(
                        "vip-refused",
                        "service",
                        problem.owner(),
                        "label",
                        problem.label(),
                        "reason",
                        problem.reason()));
    }

    /** A task stays so between its kill and the master's report of that. */
    private static Set<String> stopping(VipTable before, Set<String> draining) {
        Set<String> tasks = new HashSet<>(draining);
        before.vips()
                .values()
                .forEach(vip -> vip.backends().stream()
                        .filter(backend -> backend.state() == Backend.State.STOPPING)
                        .forEach(backend -> tasks.add(backend.task())));
        return tasks;
    }

    private static Set<String> addresses(Zone zone, List<? extends Entry.Located> nodes) {
        return nodes.stream()
                .flatMap(one -> zone.addresses(one.host()).stream())
                .collect(Collectors.toCollection(HashSet::new));
    }
}

package io.slipway.topology.vips;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Labels;
import io.slipway.dns.names.Zone;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.http.paths.Started;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.VipLabel;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.scheduler.Scheduler;
import io.slipway.topology.names.ClusterNames;
import io.slipway.vips.NodeVips;
import io.slipway.vips.VipsApi;
import io.slipway.vips.copy.VipChanges;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipPlanner;
import io.slipway.vips.table.VipTable;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The virtual IPs of a master: the table, while it leads, and its own data path. Thread-safe. */
public final class ClusterVips {
    private static final Duration TICK = Duration.ofMillis(200);

    private final Directory names;
    private final VipPlanner planner;
    private final Supplier<ContainerReach> reach;
    private final EndpointFeed feed;
    private final Proxies proxies;
    private final EventLog events;
    private final VipChanges changes;
    private final ClaimingApps claimingApps = new ClaimingApps();

    /** Owned by the loop. */
    private Optional<Input> planned = Optional.empty();

    /** @param heard the agents that were known a tick earlier: the master reports an agent before its tasks */
    private record Input(
            Zone zone,
            PersistentMap<PathId, AppEndpoints> apps,
            Set<String> draining,
            ContainerReach reach,
            boolean complete,
            Set<String> heard) {}

    /** Without a timer and a data path: the caller calls {@link #tick}. */
    public ClusterVips(
            ComponentContext context,
            Directory names,
            Scheduler scheduler,
            List<String> networks,
            Supplier<ContainerReach> reach) {
        this.reach = reach;
        this.planner = new VipPlanner(networks, Labels::framework);
        this.names = names;
        this.feed = scheduler.endpoints();
        this.proxies = scheduler.proxies();
        this.events = context.events();
        this.changes = new VipChanges(context.ids().hex(4));
    }

    /**
     * Starts to plan the table.
     *
     * @param own the data path of this master
     * @param networks where labels with an address may have it
     */
    public static Started start(
            ComponentContext context,
            ClusterNames names,
            Scheduler scheduler,
            NodeVips own,
            List<String> networks,
            Supplier<ContainerReach> reach) {
        ClusterVips vips = new ClusterVips(context, names.directory(), scheduler, networks, reach);
        EventLoop.Timer timer = context.loop().every(TICK, () -> vips.tick(names.leads(), own.table()));
        return Started.serving(new VipsApi(vips.changes, () -> Optional.of(own), vips::shown))
                .withHealth(() -> vips.withRefusals(own.health()))
                .withClose(() -> {
                    timer.cancel();
                    vips.changes.withdraw();
                });
    }

    /** Nobody has switched all ports on for {@code slipway up}, so it lists them only for apps that ask for them. */
    private VipTable shown(VipTable table) {
        ContainerReach present = reach.get();
        if (present.direct() || !present.allPorts()) {
            return table;
        }
        Set<String> asking = feed.apps().values().stream()
                .map(AppEndpoints::app)
                .filter(app -> "true".equals(app.labels().get("SLIPWAY_ALL_PORTS")))
                .map(app -> VipLabel.owner(app.id(), app.labels()))
                .collect(Collectors.toSet());
        return new VipTable(
                PersistentMap.copyOf(table.vips().values().stream()
                        .filter(vip -> !vip.isWhole() || asking.contains(vip.owner()))
                        .collect(Collectors.toMap(Vip::key, vip -> vip))),
                table.problems().stream()
                        .filter(problem -> !problem.label().endsWith(":*") || asking.contains(problem.owner()))
                        .toList());
    }

    /** Refused labels are problems of their apps, and leave the node healthy. */
    private UnitHealth withRefusals(UnitHealth own) {
        return own.withProblems(changes.table().map(this::shown).orElse(VipTable.EMPTY).problems().stream()
                .map(one -> Problem.warning(
                                "vip-refused",
                                one.owner(),
                                "its virtual IP '" + one.label() + "' has no effect: " + one.reason(),
                                "slipway vip list")
                        .withPart(one.label())
                        .withPath(VipLabel.path(one.owner())))
                .toList());
    }

    /** The table for the nodes. */
    public VipChanges changes() {
        return changes;
    }

    /**
     * Plans the next table if something has changed. For one thread.
     *
     * @param copy this master's copy of the table, from which it goes on when it begins to lead
     */
    @SuppressWarnings("ReferenceEquality") // both are replaced when they change
    public void tick(boolean leads, Optional<VipTable> copy) {
        if (!leads) {
            changes.withdraw();
            planned = Optional.empty();
            return;
        }
        boolean complete = names.isComplete();
        Input input = new Input(
                names.zone(),
                feed.apps(),
                proxies.draining(ProxyKind.VIP),
                reach.get(),
                complete,
                complete
                        ? Set.of()
                        : planned.map(last -> addresses(last.zone(), last.zone().agents()))
                                .orElse(Set.of()));
        if (planned.filter(last -> last.complete()
                        && last.zone() == input.zone()
                        && last.apps() == input.apps()
                        && last.reach().equals(input.reach())
                        && last.draining().equals(input.draining()))
                .isPresent()) {
            return;
        }
        planned = Optional.of(input);
        VipTable before = changes.table().or(() -> copy).orElse(VipTable.EMPTY);
        Set<String> nodes = addresses(input.zone(), input.zone().agents());
        nodes.addAll(addresses(input.zone(), input.zone().masters()));
        Set<Backend> outOfSight = Claims.outOfSight(before, input.zone(), input.apps());
        List<AppEndpoints> claiming = claimingApps.among(input.apps());
        UnaryOperator<String> agentOf = input.reach().agents();
        VipTable next = planner.plan(
                before,
                Claims.of(input.zone(), input.apps(), claiming, stopping(before, input.draining()), input.reach()),
                nodes,
                backend -> outOfSight.contains(backend)
                        || (!complete && !input.heard().contains(agentOf.apply(backend.ip()))));
        next = new VipTable(
                next.vips(),
                Stream.concat(
                                next.problems().stream(),
                                claiming.stream().flatMap(app -> FixedClaims.problems(app.app())))
                        .toList());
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

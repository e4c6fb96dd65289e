package io.slipway.topology.vips;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VipLabel;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.text.ShortNames;
import io.slipway.topology.names.TaskLabels;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Claim;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Who asks for virtual IPs. Tasks come from the master, which knows those of all frameworks. The scheduler adds what
 * only it knows: its own checks, readiness, and that a task is about to be stopped. Pure.
 */
final class Claims {
    private static final String GATE = "SLIPWAY_VIP_GATE";

    private Claims() {}

    /**
     * @param claiming the {@link ClaimingApps} among {@code apps}
     * @param stopping tasks that are about to be stopped; for removed apps, which have no endpoints
     */
    static List<Claim> of(
            Zone zone,
            PersistentMap<PathId, AppEndpoints> apps,
            List<AppEndpoints> claiming,
            Set<String> stopping,
            ContainerReach reach) {
        List<Claim> claims = new ArrayList<>();
        claiming.forEach(app -> addDefinition(app.app(), reach, claims));
        Map<String, String> domains = new HashMap<>();
        Map<String, Optional<Map<String, Endpoint>>> endpoints = new HashMap<>();
        Map<String, String> addresses = new HashMap<>();
        for (Entry.Agent agent : zone.agents()) {
            addresses.put(
                    agent.id(),
                    zone.addresses(agent.host()).stream()
                            .filter(ip -> !ip.contains(":"))
                            .findFirst()
                            .orElse(""));
        }
        for (Entry.Backend task : zone.backends()) {
            Backend.State own = Backend.State.valueOf(task.state());
            Optional<Map<String, Endpoint>> ofApp = endpoints.computeIfAbsent(task.app(), app -> byTask(app, apps));
            Optional<Endpoint> endpoint = ofApp.map(known -> known.get(task.id()));
            Backend.State state = ofApp.isEmpty()
                    ? combined(own, stopping.contains(task.id()) ? Endpoint.State.STOPPING : Endpoint.State.READY)
                    : ofApp(own, endpoint.map(Endpoint::state).orElse(Endpoint.State.UNCHECKED));
            int weight = endpoint.map(Endpoint::weight).orElse(Endpoint.WEIGHT);
            for (Entry.Port label : task.labels()) {
                int gate = endpoint.map(one -> gate(apps.get(PathId.absolute(task.app())), one, label.name()))
                        .orElse(0);
                Backend backend = new Backend(
                        task.id(), addresses.getOrDefault(task.agentId(), ""), label.number(), state, weight, gate);
                claims.add(new Claim(
                        task.owner(),
                        domain(label.name(), task.app(), task.framework()),
                        label.name(),
                        label.protocol(),
                        reach.choose(backend, label.name(), task.container())));
            }
            // The tasks of a pod share one address, so one of them stands for all.
            task.container()
                    .filter(any ->
                            endpoint.map(one -> one.taskId().equals(task.id())).orElse(true))
                    .ifPresent(container -> container
                            .names()
                            .forEach(name -> claims.add(ContainerReach.whole(
                                    task.owner(),
                                    domains.computeIfAbsent(task.app(), Claims::groupDomain),
                                    name,
                                    new Backend(task.id(), container.address(), 0, state, weight)))));
        }
        claiming.forEach(app -> claims.addAll(FixedClaims.of(app, zone::addresses)));
        claims.addAll(domains.isEmpty() ? List.of() : ContainerReach.forOtherVersions(claims));
        return outsideSubgroups(claims, apps.keySet());
    }

    /** The name {@code db.b} in {@code /org} would be {@code db} in {@code /org/b}, which may be another team's. */
    static List<Claim> outsideSubgroups(List<Claim> claims, Set<PathId> apps) {
        if (claims.stream()
                .noneMatch(claim ->
                        VipLabel.isInGroup(claim.label()) && claim.label().contains("."))) {
            return claims;
        }
        Set<String> domains = apps.stream()
                .map(id -> ShortNames.groupOf(id.toString()))
                .distinct()
                .flatMap(group -> ShortNames.domain(group).stream())
                .collect(Collectors.toSet());
        return claims.stream()
                .map(claim -> VipLabel.isInGroup(claim.label()) && endsWithSubgroup(claim, domains)
                        ? new Claim(claim.owner(), "", claim.label(), claim.protocol(), claim.backend())
                        : claim)
                .toList();
    }

    private static boolean endsWithSubgroup(Claim claim, Set<String> domains) {
        String name = claim.label().substring(0, claim.label().lastIndexOf(':'));
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            if (domains.contains(name.substring(dot + 1) + "." + claim.framework())) {
                return true;
            }
        }
        return false;
    }

    /** The task's port whose label {@value #GATE} has the port of this virtual IP; 0 if there is none. */
    private static int gate(@Nullable AppEndpoints app, Endpoint task, String vip) {
        if (app == null || app.definitions(Claims::hasGate).isEmpty()) {
            return 0;
        }
        List<PortRequest> ports = app.versions().stream()
                .filter(version -> version.endpoints().contains(task))
                .flatMap(version -> version.app().portRequests().stream())
                .toList();
        for (int i = 0; i < Math.min(ports.size(), task.ports().size()); i++) {
            String guarded = ports.get(i).labels().get(GATE);
            if (guarded != null && vip.strip().endsWith(":" + guarded)) {
                return Math.max(0, task.ports().get(i));
            }
        }
        return 0;
    }

    private static boolean hasGate(RunSpec app) {
        return app.portRequests().stream().anyMatch(port -> port.labels().containsKey(GATE));
    }

    /**
     * The backends with gates that the masters have lost sight of, until they are replaced. A database does not choose
     * another primary because an agent is down. Only with persistent volumes, where no other task gets the ports.
     */
    static Set<Backend> outOfSight(VipTable before, Zone zone, PersistentMap<PathId, AppEndpoints> apps) {
        Set<Backend> kept = new HashSet<>();
        Map<String, Long> seen =
                zone.backends().stream().collect(Collectors.groupingBy(Entry.Backend::app, Collectors.counting()));
        for (Vip vip : before.vips().values()) {
            List<Backend> gated = vip.backends().stream()
                    .filter(one -> one.gate() > 0 && one.state() == Backend.State.READY)
                    .toList();
            AppEndpoints app =
                    gated.isEmpty() || !vip.owner().startsWith("/") ? null : apps.get(PathId.absolute(vip.owner()));
            if (app != null
                    && app.app().isResident()
                    && seen.getOrDefault(vip.owner(), 0L) < app.app().instances()) {
                gated.stream()
                        .filter(one -> vip.backends().stream()
                                .noneMatch(other -> other.place().equals(one.place())
                                        && !other.task().equals(one.task())))
                        .forEach(kept::add);
            }
        }
        return kept;
    }

    /** Whether the definition asks for a virtual IP. */
    static boolean areIn(RunSpec app) {
        return !VipLabel.wholeNames(app).isEmpty()
                || app.portRequests().stream()
                        .anyMatch(port -> !VipLabel.of(app, port).isEmpty());
    }

    /** So an app keeps its virtual IP while no task runs. */
    private static void addDefinition(RunSpec app, ContainerReach reach, List<Claim> claims) {
        for (String name : reach.allPorts() ? VipLabel.wholeNames(app) : List.<String>of()) {
            claims.add(ContainerReach.whole(
                    VipLabel.owner(app.id(), app.labels()), groupDomain(app.id().toString()), name, null));
        }
        for (PortRequest port : app.portRequests()) {
            for (String label : VipLabel.of(app, port)) {
                for (String protocol : port.protocol().split(",", -1)) {
                    claims.add(new Claim(
                            VipLabel.owner(app.id(), app.labels()),
                            domain(label, app.id().toString(), TaskLabels.MARATHON),
                            label,
                            protocol,
                            null));
                }
            }
        }
    }

    private static Optional<Map<String, Endpoint>> byTask(String app, PersistentMap<PathId, AppEndpoints> apps) {
        return Optional.ofNullable(app.isEmpty() ? null : apps.get(PathId.absolute(app)))
                .map(known -> known.endpoints().stream()
                        .flatMap(one -> one.tasks().stream().map(task -> Map.entry(task, one)))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** The group of a short name comes from the id alone, so no label can claim a name in another group. */
    private static String domain(String label, String app, String framework) {
        return VipLabel.isInGroup(label) ? groupDomain(app) : framework;
    }

    private static String groupDomain(String app) {
        return ShortNames.domain(ShortNames.groupOf(app)).orElse("");
    }

    /** The master has the last result of a check. Only the scheduler knows how many failures the app allows. */
    private static Backend.State ofApp(Backend.State ofMaster, Endpoint.State ofScheduler) {
        boolean tolerated = ofMaster == Backend.State.UNHEALTHY && ofScheduler == Endpoint.State.READY;
        return tolerated ? Backend.State.READY : combined(ofMaster, ofScheduler);
    }

    /** A task that fails or has not passed its checks does not begin to serve because it is to be stopped. */
    private static Backend.State combined(Backend.State ofMaster, Endpoint.State ofScheduler) {
        return ofMaster == Backend.State.READY || ofScheduler == Endpoint.State.STANDBY
                ? Backend.State.valueOf(ofScheduler.name())
                : ofMaster;
    }
}

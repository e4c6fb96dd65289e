package io.slipway.scheduler.volume;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.placement.Constraints;
import io.slipway.placement.Node;
import io.slipway.placement.PendingInstance;
import io.slipway.placement.Relocation;
import io.slipway.placement.Requirements;
import io.slipway.placement.Room;
import io.slipway.placement.Strategy;
import io.slipway.resources.Resources;
import io.slipway.scheduler.deployment.KillOrder;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.launch.UniqueHosts;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Chooses the node for volumes that are new, move or are restored. It reserves nothing.
 *
 * @param defaultRoles the resource roles accepted by apps that list none
 */
public record NodeChoice(SchedulerCore core, Fleet fleet, Set<String> defaultRoles, Strategy strategy) {
    /**
     * The node with the most free memory among those that have room for the disk and for all users.
     *
     * @param whole whether all their instances have to fit at once, rather than any one of them
     * @throws ApiError 409 with the reasons if there is none
     */
    Node forUsers(List<RunSpec> users, long diskMb, List<Node> among, boolean whole) {
        Room empty = new Room(fleet, strategy);
        List<String> reasons = new ArrayList<>();
        List<Node> nodes = among.stream()
                .filter(empty.nodes()::contains)
                .sorted(Comparator.comparingLong(
                        node -> -empty.free(node.agentId()).milli(Resources.MEM)))
                .toList();
        for (Node node : nodes) {
            Optional<String> obstacle = obstacle(users, diskMb, node, whole);
            if (obstacle.isEmpty()) {
                return node;
            }
            reasons.add(obstacle.get());
        }
        throw new ApiError(
                409,
                reasons.isEmpty()
                        ? "no node for it takes tasks"
                        : reasons.stream().distinct().limit(3).collect(Collectors.joining("; ")));
    }

    /** A further volume has to join the data that its users have, also if that is outside their pool. */
    NodeChoice besideData() {
        return new NodeChoice(core, new Fleet(fleet.agents(), fleet.room(), fleet.complete()), defaultRoles, strategy);
    }

    private Optional<String> obstacle(List<RunSpec> users, long diskMb, Node node, boolean whole) {
        Room room = new Room(fleet, strategy);
        users.stream()
                .map(RunSpec::id)
                .distinct()
                .flatMap(id -> core.instances(id).stream())
                .filter(Instance::isActive)
                .forEach(one -> room.release(one.placed().seat()));
        List<Requirements> needs = new ArrayList<>(
                users.stream().map(user -> Requirements.of(user, defaultRoles)).toList());
        if (diskMb > 0 && !needs.isEmpty()) {
            Requirements first = needs.get(0);
            needs.add(
                    0,
                    new Requirements(
                            first.app(),
                            1,
                            Resources.scalar(Resources.DISK, (double) diskMb),
                            List.of(),
                            first.roles(),
                            List.of(),
                            null,
                            null,
                            List.of()));
        }
        for (Requirements wanted : needs) {
            Room.Result result = room.place(
                    new PendingInstance(wanted, 0, null), whole ? wanted.instances() : 1, List.of(), List.of(node));
            if (!result.reasons().isEmpty()) {
                return Optional.of(wanted.app() + " does not fit there: "
                        + result.reasons().get(0));
            }
            if (!whole) {
                result.seats().forEach(room::release);
            }
        }
        return Optional.empty();
    }

    /**
     * Where these volumes of a household would be on one of the nodes, in their order. They get new ids, so that no
     * call to destroy one copy can hit the other. Quotas do not count, because as much is given up as is taken.
     *
     * @throws ApiError 409 with the reasons if they fit on none
     */
    public List<VolumeLocation> relocate(
            Household household, List<VolumeLocation> volumes, List<Node> among, String unique) {
        VolumeLocation first = volumes.get(0);
        List<Node> nodes = admitted(fleet, first.app(), among);
        if (first.isOfImage()
                && core.runSpec(first.app()).filter(RunSpec::isOnEveryNode).isPresent()) {
            throw new ApiError(
                    409,
                    first.app() + " runs on every node, and each has a volume of its own. To read this one's backup,"
                            + " deploy another app with a volume, and run: slipway backup volume restore APP --from '"
                            + first.origin() + "'. Then give it up with 'slipway volume remove'");
        }
        if (household.users().isEmpty() && volumes.stream().noneMatch(this::hasOwner)) {
            nodes = ordinary(first, nodes);
        }
        // Lost volumes return before their users take any room. Placement spreads the instances of one app by itself.
        if (first.lost()
                && core.volumes(first.app()).stream()
                        .noneMatch(one -> hasOwner(one) && !one.lost() && one.index() != first.index())) {
            for (List<Node> equal : byVolumes(nodes)) {
                try {
                    return copies(household, volumes, equal, unique);
                } catch (ApiError unfit) {
                    // the last attempt has the reasons of all nodes
                }
            }
        }
        return copies(household, volumes, nodes, unique);
    }

    /** Groups nodes by the number of volumes that they have, fewest first. */
    private Collection<List<Node>> byVolumes(List<Node> nodes) {
        Map<AgentId, Long> counts = new HashMap<>();
        core.volumes().forEach(one -> counts.merge(one.agentId(), 1L, Long::sum));
        return nodes.stream()
                .collect(Collectors.groupingBy(
                        node -> counts.getOrDefault(node.agentId(), 0L), TreeMap::new, Collectors.toList()))
                .values();
    }

    /**
     * For a volume that no definition has, the nodes that an app gets without asking for a role, so no public agent. A
     * move may still take it to another one that is the only choice, for an app that will ask.
     */
    private List<Node> ordinary(VolumeLocation volume, List<Node> among) {
        String team = volume.app().isRoot() ? "" : volume.app().segments().get(0);
        Set<AgentId> usable = fleet.agents().stream()
                .filter(one -> one.total()
                                .filter(part -> part.role().equals(Resources.UNRESERVED)
                                        || part.role().equals(team))
                                .milli(Resources.MEM)
                        > 0)
                .map(Fleet.Member::id)
                .collect(Collectors.toSet());
        List<Node> nodes =
                among.stream().filter(node -> usable.contains(node.agentId())).toList();
        if (nodes.isEmpty() && volume.lost() && !among.isEmpty()) {
            throw new ApiError(
                    409,
                    "agent " + among.get(0).hostname()
                            + " is public or reserved for a role, and no user of the volume asks for that");
        }
        return nodes.isEmpty() ? among : nodes;
    }

    private List<VolumeLocation> copies(
            Household household, List<VolumeLocation> volumes, List<Node> among, String unique) {
        List<Node> chosen = among;
        if (!household.users().isEmpty() || volumes.stream().anyMatch(one -> !hasOwner(one))) {
            chosen = List.of(new NodeChoice(core, fleet.withoutQuotas(), defaultRoles, strategy)
                    .forUsers(
                            household.users(),
                            volumes.stream().mapToLong(VolumeLocation::sizeMb).sum(),
                            chosen,
                            !volumes.get(0).lost()));
        }
        List<VolumeLocation> copies = new ArrayList<>();
        for (VolumeLocation one : volumes) {
            String id = one.nextId(unique);
            if (hasOwner(one)) {
                Relocation found = forInstance(one, chosen);
                chosen = List.of(found.node());
                copies.add(one.copiedTo(
                        id,
                        found.node(),
                        found.hasFree(one.ports()) ? one.ports() : List.of(),
                        found.disks().get(one.containerPath())));
            } else {
                copies.add(one.copiedTo(id, chosen.get(0), List.of(), null));
            }
        }
        return copies;
    }

    private boolean hasOwner(VolumeLocation volume) {
        return volume.index() != VolumeLocation.NO_INSTANCE
                && core.runSpec(volume.app()).filter(core::isStationary).isPresent();
    }

    private Relocation forInstance(VolumeLocation volume, List<Node> among) {
        RunSpec app = core.runSpec(volume.app()).orElseThrow();
        List<VolumeLocation> all = core.volumes(app.id());
        Requirements wanted = Requirements.of(app, defaultRoles);
        if (UniqueHosts.applies(
                app,
                all.stream().filter(one -> !one.lost()).toList(),
                () -> fleet.agents().stream().map(Fleet.Member::hostname))) {
            wanted = wanted.with(Constraints.OWN_HOST);
        }
        List<Node> siblings = UniqueHosts.taken(
                app,
                all.stream()
                        .filter(one -> one.index() != volume.index() && !one.lost())
                        .toList(),
                KillOrder.nodes(core.instances(app.id()).stream()
                        .filter(one -> one.isActive() && one.index() != volume.index())
                        .toList()));
        return Relocation.find(wanted, fleet, strategy, siblings, among);
    }

    /**
     * Returns the nodes that pools allow for a volume at this path. Tasks follow their data, so even a volume without
     * users must stay within them.
     *
     * @throws ApiError 409 if pools exclude all of them
     */
    public static List<Node> admitted(Fleet fleet, PathId owner, List<Node> among) {
        String team = owner.isRoot() ? "" : owner.segments().get(0);
        List<Node> nodes = among.stream()
                .filter(node -> fleet.pools().admits(team, node.attributes()))
                .toList();
        if (nodes.isEmpty() && !among.isEmpty()) {
            throw new ApiError(
                    409,
                    "agent " + among.get(0).hostname() + " "
                            + fleet.pools().refusal(team, among.get(0).attributes()));
        }
        return nodes;
    }
}

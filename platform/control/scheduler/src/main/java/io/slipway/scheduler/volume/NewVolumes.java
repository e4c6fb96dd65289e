package io.slipway.scheduler.volume;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.placement.Node;
import io.slipway.placement.VolumeGuests;
import io.slipway.resources.Value;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the named volumes that definitions mount, on a node for all who are bound to them. Used for one decision. */
record NewVolumes(DecisionBuilder builder, NodeChoice nodes, Ids ids) {
    /** The apps, pods and jobs that wait for a volume to exist. */
    static List<RunSpec> waiting(SchedulerCore core, VolumeUsers users) {
        return Stream.concat(
                        users.all().stream(),
                        users.jobs().stream().filter(VolumeGuests.Guest::waits).map(VolumeGuests.Guest::spec))
                .filter(spec -> DataUse.of(spec).named().keySet().stream()
                        .anyMatch(name -> core.volumeTable().named(name).isEmpty()))
                .toList();
    }

    void create() {
        VolumeUsers users = builder.data().users();
        Map<String, String> reasons = new HashMap<>();
        users.all().stream()
                .filter(app -> app.instances() > 0)
                .forEach(app -> DataUse.of(app)
                        .ownNames()
                        .values()
                        .forEach(name -> reasons.put(name, "is created when " + app.id() + " starts")));
        List<RunSpec> done = new ArrayList<>();
        for (RunSpec user : waiting(builder.core(), users)) {
            if (done.contains(user)) {
                continue;
            }
            Household household = Household.of(builder.core(), users, user);
            done.addAll(household.users());
            try {
                if (Collections.disjoint(household.missing().keySet(), reasons.keySet())) {
                    Node node = node(household);
                    household.missing().forEach((name, size) -> create(name, size, node, household.users()));
                }
            } catch (ApiError e) {
                household.missing().keySet().forEach(name -> reasons.put(name, "has no node yet: " + e.getMessage()));
            }
        }
        builder.data().explainUnplaced(reasons);
    }

    private Node node(Household household) {
        long disk =
                household.missing().values().stream().mapToLong(size -> size).sum();
        Optional<VolumeLocation> anchor = household
                .anchor()
                .or(() -> household.users().stream()
                        .flatMap(user -> builder.core().volumeTable().hostPaths(user.id()).stream())
                        .filter(seat -> !seat.lost())
                        .findFirst());
        List<Node> among = nodes.fleet().agents().stream()
                .filter(one -> anchor.isEmpty() || anchor.get().agentId().equals(one.id()))
                .map(Node::of)
                .toList();
        NodeChoice choice = anchor.isPresent() ? nodes.besideData() : nodes;
        // Where a user runs, the next image can be pulled before that user stops.
        List<Node> occupied = among.stream()
                .filter(node -> household.users().stream()
                        .flatMap(user -> builder.core().instances(user.id()).stream())
                        .anyMatch(
                                one -> one.isActive() && one.placed().agentId().equals(node.agentId())))
                .toList();
        for (List<Node> candidates : List.of(occupied, among)) {
            try {
                return choice.forUsers(household.users(), disk, candidates, true);
            } catch (ApiError full) {
                // the last attempt has the reasons of all nodes
            }
        }
        return choice.forUsers(household.users(), disk, among, false);
    }

    /** In the folders that Lima shares with its machine, the {@code chown} of a database's image can fail. */
    private void create(String name, long size, Node node, List<RunSpec> users) {
        PathId group = NamedVolume.groupOf(name);
        String label = NamedVolume.shortName(name);
        String id = VolumeNames.id(group, label, VolumeLocation.NO_INSTANCE, ids.hex(4));
        boolean inEngine =
                new Value.Text("lima").equals(node.attributes().values().get("container-vm"))
                        && users.stream().noneMatch(user -> user.images().isEmpty());
        builder.record(new Entry.VolumePut(
                VolumeLocation.ofGroup(id, group, label, node, inEngine ? "slipway_" + id.replace('#', '_') : null)
                        .named(List.of(name))
                        .sized(size)));
    }
}

package io.slipway.placement;

import io.slipway.marathonapi.ApiError;
import io.slipway.mesosapi.Fleet;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Another node for an instance and its persistent volumes.
 *
 * @param disks by container path, the roots of the further disks that its volumes get
 * @param ports those that are free there
 */
public record Relocation(Node node, Map<String, String> disks, Value.Ranges ports) {
    /**
     * Quotas do not count, because the instance gives up as much as it takes.
     *
     * @param siblings the nodes of the app's other instances
     * @throws ApiError 409 with the reasons if it fits on none of these nodes
     */
    public static Relocation find(
            Requirements wanted, Fleet fleet, Strategy strategy, List<Node> siblings, List<Node> among) {

        PendingInstance instance = new PendingInstance(wanted, 0, null);
        Room.Result result = new Room(fleet.withoutQuotas(), strategy).place(instance, 1, siblings, among);
        if (result.seats().isEmpty()) {
            throw new ApiError(409, wanted.app() + " does not fit there: " + String.join("; ", result.reasons()));
        }
        Room.Seat seat = result.seats().get(0);
        OfferCapacity offer = OfferCapacity.visible(
                seat.node(),
                seat.role(),
                fleet.room().agents().getOrDefault(seat.node().agentId(), Resources.EMPTY));
        List<Resource> chosen = Placement.plan(
                        new PlacementInput(List.of(offer), Map.of(wanted.app(), siblings), Map.of(), strategy, 0),
                        List.of(instance))
                .assignments()
                .get(0)
                .fit()
                .disks();
        Map<String, String> disks = new HashMap<>();
        for (int i = 0; i < chosen.size(); i++) {
            Traits.Disk disk = chosen.get(i).traits().disk();
            if (disk != null) {
                disks.put(wanted.volumes().get(i).containerPath(), disk.root());
            }
        }
        return new Relocation(
                seat.node(),
                disks,
                offer.free()
                        .filter(one -> one.traits().claim() == null
                                && wanted.roles().resources().contains(one.role()))
                        .ranges(Resources.PORTS));
    }

    /** Whether the instance can keep these host ports. */
    public boolean hasFree(List<Integer> hostPorts) {
        return hostPorts.stream().allMatch(port -> port <= 0 || ports.contains(port));
    }
}

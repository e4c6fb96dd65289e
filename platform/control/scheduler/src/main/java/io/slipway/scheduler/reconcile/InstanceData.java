package io.slipway.scheduler.reconcile;

import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How the volumes of an app's images decide which indexes its instances get, and how they are replaced. */
record InstanceData(SchedulerCore core, RunSpec app) {
    /**
     * Returns the indexes for new instances. An image's volume has the index of the instance that happened to create
     * it, so those come first. Further ones are higher, which keeps the oldest data when the app is scaled down.
     */
    List<Integer> freeIndexes(int count) {
        SortedSet<Integer> withData = (count > 0 && !app.isOnEveryNode()
                        ? core.volumes(app.id())
                        : List.<VolumeLocation>of())
                .stream()
                        .filter(volume -> volume.isOfImage() && VolumeUsers.uses(app, volume))
                        .map(VolumeLocation::index)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (withData.isEmpty()) {
            return core.instances().freeIndexes(app.id(), count);
        }
        if (app.isResident()) { // its persistent volumes can have further indexes
            core.volumes(app.id()).forEach(volume -> withData.add(volume.index()));
        }
        Set<Integer> taken =
                core.instances(app.id()).stream().map(Instance::index).collect(Collectors.toSet());
        return Stream.concat(
                        withData.stream(),
                        IntStream.iterate(withData.last() + 1, index -> index + 1)
                                .limit((long) count + taken.size())
                                .boxed())
                .filter(index -> !taken.contains(index))
                .limit(count)
                .toList();
    }

    /**
     * Returns whether its instances are restarted on their data rather than replaced. If only the new image has a
     * {@code VOLUME}, the old instances have no data, and serve until the new ones do.
     */
    boolean restartsInPlace() {
        if (app.isResident()) {
            return true;
        }
        Set<Integer> withData =
                core.imageVolumes(app).stream().map(VolumeLocation::index).collect(Collectors.toSet());
        if (withData.isEmpty()) {
            return false;
        }
        List<Integer> outdated = core.instances(app.id()).stream()
                .filter(one -> !one.configVersion().equals(app.versionInfo().lastConfigChangeAt()))
                .map(Instance::index)
                .toList();
        return outdated.isEmpty() || outdated.stream().anyMatch(withData::contains);
    }
}

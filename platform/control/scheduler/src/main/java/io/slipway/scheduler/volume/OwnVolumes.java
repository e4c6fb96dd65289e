package io.slipway.scheduler.volume;

import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.instance.Claims;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.List;
import java.util.stream.Stream;

/** The volumes that the instances of an app or pod have to return to. */
final class OwnVolumes {
    private OwnVolumes() {}

    /** Leaves out those that are only kept for a time when it is scaled up again. */
    static Stream<VolumeLocation> needed(SchedulerCore core, RunSpec app) {
        if (app.isOnEveryNode()) {
            return Stream.empty();
        }
        List<VolumeLocation> all = Stream.concat(
                        app.isResident() ? Claims.claimed(app, core.volumes(app.id())).stream() : Stream.empty(),
                        core.imageVolumes(app).stream())
                .toList();
        if (all.stream().noneMatch(VolumeLocation::isOfImage)) {
            return all.stream().filter(own -> own.index() < app.instances());
        }
        List<Integer> indexes = all.stream()
                .map(VolumeLocation::index)
                .distinct()
                .sorted()
                .limit(app.instances())
                .toList();
        return all.stream().filter(own -> indexes.contains(own.index()));
    }
}

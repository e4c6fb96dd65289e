package io.slipway.problems;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.Group;
import io.slipway.runtime.health.Problem;
import io.slipway.scheduler.instance.VolumeLocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the volumes that were lost with their nodes, until a person restores or removes them. Pure. */
final class LostVolumes {
    static final String ONE = "volume-lost";
    static final String SEVERAL = "volumes-lost";

    private static final String RECOVER = "slipway backup volume restore --lost";

    private LostVolumes() {}

    /**
     * One problem for each, which its team gets. Several have a common cause, which belongs to the cluster and names no
     * workload. It lasts until the last one is back, so that this one gives no new alert.
     */
    static List<Finding> find(List<VolumeLocation> volumes, Group root, Predicate<Problem> open) {
        List<VolumeLocation> lost =
                volumes.stream().filter(VolumeLocation::lost).toList();
        if (lost.isEmpty()) {
            return List.of();
        }
        Map<String, List<String>> mounts = new HashMap<>();
        root.allRunSpecs()
                .forEach(app -> DataUse.of(app)
                        .named()
                        .keySet()
                        .forEach(name -> mounts.computeIfAbsent(name, any -> new ArrayList<>())
                                .add(app.id().toString())));
        List<Finding> found = new ArrayList<>();
        for (VolumeLocation volume : lost) {
            Stream<String> users =
                    volume.names().stream().flatMap(name -> mounts.getOrDefault(name, List.of()).stream());
            found.add(finding(problem(volume))
                    .blocking(Stream.concat(Stream.of(volume.app().toString()), users)
                            .toList()));
        }
        long count = lost.stream().filter(one -> !one.isHostPath()).count();
        Problem all = Problem.critical(
                SEVERAL,
                "volumes",
                (count == 1 ? "1 volume is" : count + " volumes are")
                        + " lost with removed nodes, and their users wait; one command restores the newest backups",
                RECOVER);
        if (count > 1 || (count == 1 && open.test(all))) {
            found.add(finding(all));
        }
        return List.copyOf(found);
    }

    private static Problem problem(VolumeLocation volume) {
        String app = volume.app().toString();
        String name = volume.name();
        String next = (volume.isHostPath() ? "slipway volume list" : RECOVER) + " " + app;
        Problem problem = Problem.critical(ONE, name == null ? app : name, volume.loss(), next)
                .withPath(app);
        return name != null
                ? problem
                : problem.withPart(volume.containerPath() + ":"
                        + (volume.index() == VolumeLocation.NO_INSTANCE ? volume.hostname() : volume.index()));
    }

    private static Finding finding(Problem problem) {
        return new Finding(problem, AppProblems.SOURCE, Duration.ZERO);
    }
}

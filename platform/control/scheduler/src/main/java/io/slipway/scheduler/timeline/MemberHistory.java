package io.slipway.scheduler.timeline;

import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.MountTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.scheduler.instance.Endings;
import io.slipway.scheduler.instance.ImageVolumes;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The past of one app or pod.
 *
 * @param versions all that are stored, newest first
 * @param instances the number of those that exist
 * @param revisions newest first; at least one
 * @param ended whether its instances have run to their end
 */
record MemberHistory(
        List<RunSpec> versions, List<Revision> revisions, boolean ended, int instances, List<VolumeLocation> volumes) {
    static MemberHistory of(SchedulerCore core, RunSpec present) {
        List<RunSpec> stored = core.trees().versions(present.id());
        List<RunSpec> versions = stored.isEmpty() ? List.of(present) : stored;
        List<Revision> revisions = new ArrayList<>();
        int newest = 0;
        for (int i = 0; i < versions.size(); i++) {
            Instant configured = versions.get(i).versionInfo().lastConfigChangeAt();
            RunSpec before = i + 1 < versions.size() ? versions.get(i + 1) : null;
            if (before == null || !before.versionInfo().lastConfigChangeAt().equals(configured)) {
                // A release that was rolled back has brought back the time of an earlier configuration.
                boolean reverted = before != null && !configured.isAfter(before.version());
                revisions.add(new Revision(
                        reverted ? versions.get(i).version() : configured,
                        Optional.ofNullable(versions.get(i).labels().get("SLIPWAY_GIT_COMMIT")),
                        versions.get(newest),
                        core.images().digests(versions.get(newest))));
                newest = i + 1;
            }
        }
        return new MemberHistory(
                versions,
                revisions,
                Endings.count(present, core.instances(present.id())) > 0,
                core.instances(present.id()).size(),
                core.volumes(present.id()));
    }

    String id() {
        return present().spec().id().toString();
    }

    Revision present() {
        return revisions.get(0);
    }

    /** Empty if it did not exist yet, or that version is no longer stored. */
    Optional<Revision> at(Instant time) {
        return revisions.stream().filter(one -> !one.since().isAfter(time)).findFirst();
    }

    Revision atOrOldest(Instant time) {
        return at(time).orElse(revisions.get(revisions.size() - 1));
    }

    /** Whether a rollback would replace what it runs by this revision. */
    boolean returnsTo(Revision earlier, boolean withoutData) {
        return !earlier.runsSameAs(present()) && obstacle(earlier, withoutData).isEmpty();
    }

    /** Why it keeps its present version in a rollback. */
    Optional<String> obstacle(Revision earlier, boolean withoutData) {
        if (ended) {
            return Optional.of("it has ended, and its earlier version would run again");
        }
        return lostData(earlier).filter(any -> !withoutData);
    }

    /** Returns an earlier version with the paths of the volumes that it lacks as scratch space. */
    RunSpec withoutData(RunSpec earlier) {
        Set<String> kept = Stream.concat(
                        mounts(earlier).filter(MemberHistory::isVolume).map(MountTemplate::path),
                        ImageVolumes.of(earlier, volumes).stream().map(ImageVolumes::path))
                .collect(Collectors.toSet());
        List<String> dropped = mounts(present().spec())
                .filter(mount -> isVolume(mount) && !mount.readOnly() && !kept.contains(mount.path()))
                .map(MountTemplate::path)
                .distinct()
                .toList();
        if (dropped.isEmpty()) {
            return earlier;
        }
        String paths = Stream.concat(
                        Stream.ofNullable(earlier.labels().get(ImageVolume.SCRATCH_LABEL)), dropped.stream())
                .collect(Collectors.joining(","));
        return ReleaseLabels.with(earlier, ImageVolume.SCRATCH_LABEL, paths);
    }

    private static Stream<MountTemplate> mounts(RunSpec spec) {
        return TaskTemplate.of(spec).containers().stream().flatMap(container -> container.mounts().stream());
    }

    private static boolean isVolume(MountTemplate mount) {
        return switch (mount.source()) {
            case MountTemplate.Host _, MountTemplate.Secret _ -> false;
            case MountTemplate.Shared shared -> shared.persistent();
            default -> true;
        };
    }

    /** In words, the first volume that it has and this revision lacks. */
    Optional<String> lostData(Revision earlier) {
        Set<String> kept = new HashSet<>(earlier.data());
        // A version that does not declare the volume of its image gets it all the same.
        ImageVolumes.of(earlier.spec(), volumes).forEach(volume -> kept.addAll(volume.names()));
        return present().data().stream()
                .filter(one -> !kept.contains(one))
                .findFirst()
                .map(one -> "its earlier version would run without the data in " + one);
    }
}

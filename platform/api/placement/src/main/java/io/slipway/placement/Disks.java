package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.marathonapi.Volume;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds disk for the persistent volumes of one instance in one offer.
 *
 * @param chosen see {@link Match.Fit#disks}; incomplete if there is a problem
 * @param growth the disk to add to volumes that are smaller than their definition
 * @param problem null if all were found
 * @see <a href="https://mesosphere.github.io/marathon/docs/persistent-volumes.html">Marathon: persistent volumes</a>
 */
record Disks(
        List<Resource> chosen, Resources growth, @Nullable Problem problem) {
    static final Disks NONE = new Disks(List.of(), Resources.EMPTY, null);

    /** @param words completes a sentence about the agent */
    record Problem(RejectReason rule, long wantedMb, double offeredMb, String words) {}

    /** @param available what the instance may use: its own claim, and what nobody has claimed */
    static Disks choose(
            List<Volume.Persistent> volumes, @Nullable DataLocation data, Resources available, Set<String> claimed) {
        List<Resource> chosen = new ArrayList<>();
        Resources growth = Resources.EMPTY;
        Resources left = available.filter(resource -> resource.name().equals(Resources.DISK));
        for (Volume.Persistent volume : volumes) {
            DataLocation.Existing known = data == null ? null : data.volumes().get(volume.containerPath());
            boolean exists = known != null && claimed.contains(known.id());
            List<Resource> candidates = left.entries().stream()
                    .filter(disk -> (known != null && exists) ? is(disk, known.id()) : isFor(disk, volume, known))
                    .toList();
            Resource found = candidates.stream()
                    .filter(disk -> exists || fits(disk, volume))
                    .min(Comparator.comparing(Resource::isOpen).thenComparingLong(Disks::preference))
                    .map(disk ->
                            disk.traits().isIndivisible() ? disk : disk.with(Value.Scalar.of((double) volume.size())))
                    .orElse(null);
            if (found == null) {
                return new Disks(chosen, growth, problem(volume, known, exists, candidates));
            }
            chosen.add(found);
            left = left.minus(Resources.of(found));
            long missing = volume.size() * 1000 - found.milli();
            Resources more = addition(found, missing, left);
            if (more.milli(Resources.DISK) < missing) {
                return new Disks(chosen, growth, cannotGrow(volume, found.milli() + more.milli(Resources.DISK)));
            }
            growth = growth.plus(more);
            left = left.minus(more);
        }
        return new Disks(chosen, growth, null);
    }

    /** Up to {@code milli} of the disk that a volume is on, reserved in the same way. */
    private static Resources addition(Resource volume, long milli, Resources left) {
        Traits kind = volume.traits().withVolume(null).withClaim(null);
        Resources more = Resources.EMPTY;
        for (Resource disk : left) {
            long part = Math.min(disk.milli(), milli - more.milli(Resources.DISK));
            if (part > 0
                    && disk.role().equals(volume.role())
                    && disk.traits().withClaim(null).equals(kind)) {
                more = more.plus(Resources.of(disk.with(new Value.Scalar(part))));
            }
        }
        return more;
    }

    private static Problem cannotGrow(Volume.Persistent volume, long possibleMilli) {
        Value.Scalar possible = new Value.Scalar(possibleMilli);
        return new Problem(
                RejectReason.InsufficientDisk,
                volume.size(),
                possible.amount(),
                "has at most " + possible + " MiB for volume '" + volume.containerPath() + "' on its disk, not "
                        + volume.size());
    }

    /** The smallest mount disk leaves larger ones for others; of other disks the emptiest is best. */
    private static long preference(Resource disk) {
        return disk.traits().isIndivisible() ? disk.milli() : -disk.milli();
    }

    private static boolean is(Resource disk, String id) {
        Traits.Volume volume = disk.traits().volume();
        return volume != null && volume.id().equals(id);
    }

    /** A volume that has data stays on its disk, whatever the definition says now. */
    private static boolean isFor(Resource resource, Volume.Persistent volume, DataLocation.@Nullable Existing known) {
        Traits.Disk disk = resource.traits().disk();
        if (resource.traits().volume() != null) {
            return false;
        }
        if (known != null) {
            return Objects.equals(known.disk(), disk == null ? null : disk.root());
        }
        if (disk == null) {
            return volume.type() == Volume.DiskType.ROOT;
        }
        return disk.type().name().equals(volume.type().name())
                && volume.constraints().stream()
                        .allMatch(constraint -> (constraint.operator() == Constraint.Operator.LIKE)
                                == disk.root().matches(Objects.requireNonNullElse(constraint.value(), "")));
    }

    private static boolean fits(Resource disk, Volume.Persistent volume) {
        Long most = volume.maxSize();
        return disk.milli() >= volume.size() * 1000
                && (most == null || !disk.traits().isIndivisible() || disk.milli() <= most * 1000);
    }

    private static Problem problem(
            Volume.Persistent volume, DataLocation.@Nullable Existing known, boolean exists, List<Resource> disks) {
        String named = "volume '" + volume.containerPath() + "'";
        if (exists) {
            return new Problem(
                    RejectReason.NoCorrespondingReservationFound,
                    volume.size(),
                    0,
                    "has " + named + ", but does not offer it yet: its last task may still run");
        }
        Value.Scalar largest =
                new Value.Scalar(disks.stream().mapToLong(Resource::milli).max().orElse(0));
        String words;
        if (known != null && known.disk() != null) {
            words = "has " + largest + " MiB free on the disk " + known.disk() + ", which has the data of " + named
                    + " of " + volume.size() + " MiB; check the agent's setting resources";
        } else if (known != null || volume.type() == Volume.DiskType.ROOT) {
            words = "has " + largest + " MiB of disk free for " + named + ", which needs " + volume.size();
        } else {
            words = "has no free " + volume.type().text() + " disk of " + volume.size()
                    + (volume.maxSize() == null ? " MiB or more" : " to " + volume.maxSize() + " MiB")
                    + (volume.constraints().isEmpty() ? "" : " that meets the constraints") + " for " + named
                    + "; add one to the agent's setting resources, such as disk[" + volume.type() + ":/mnt/a]:"
                    + volume.size();
        }
        return new Problem(RejectReason.InsufficientDisk, volume.size(), largest.amount(), words);
    }
}

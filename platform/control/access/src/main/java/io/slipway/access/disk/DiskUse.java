package io.slipway.access.disk;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Volume;
import io.slipway.resources.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The disk of one team. A volume counts with its size or with what it holds, whichever is more. Amounts are MiB. Pure.
 *
 * @param limit that of the team's quota
 * @param volumes all that exist, also those of removed workloads
 */
public record DiskUse(double limit, List<Stored> volumes) {
    /**
     * A volume on a node.
     *
     * @param keys how definitions ask for it: its full names, and the {@link #key} of a persistent one
     */
    public record Stored(List<String> keys, long used) {}

    /** So many volumes of one size. */
    private record Wanted(long count, long size) {}

    /** Returns the key of the persistent volumes that an app or pod has at a path. */
    public static String key(PathId app, String containerPath) {
        return app + "#" + containerPath;
    }

    /** Returns what the volumes hold. */
    public long used() {
        return volumes.stream().mapToLong(Stored::used).sum();
    }

    /** Returns what counts for the volumes that exist, and for the sandboxes that these definitions book. */
    public long counted(List<RunSpec> specs) {
        Map<String, Wanted> wanted = wanted(specs);
        long sum = 0;
        for (Stored volume : volumes) {
            sum += volume.keys().stream()
                    .flatMap(key -> Stream.ofNullable(wanted.get(key)))
                    .mapToLong(Wanted::size)
                    .reduce(volume.used(), Math::max);
        }
        for (RunSpec spec : specs) {
            long ofVolumes = spec.persistentVolumes().stream()
                    .mapToLong(Volume.Persistent::size)
                    .sum();
            sum += spec.instances() * Math.max(0, (long) spec.resources().amount(Resources.DISK) - ofVolumes);
        }
        return sum;
    }

    /**
     * Returns what would count after a change, if that is above the limit and the change adds or enlarges a volume. A
     * definition that only returns to volumes which exist is never in excess.
     */
    Optional<Long> excess(List<RunSpec> before, List<RunSpec> after) {
        Map<String, Wanted> was = wanted(before);
        Map<String, Wanted> is = wanted(after);
        boolean enlarges = counted(after) > counted(before)
                && is.entrySet().stream()
                        .anyMatch(one -> one.getValue().size()
                                > was.getOrDefault(one.getKey(), one.getValue()).size());
        return Optional.of(counted(after) + missing(is))
                .filter(total -> total > limit && (enlarges || missing(is) > missing(was)));
    }

    /** The sizes of the volumes that are still to be created. One without a size counts a little. */
    private long missing(Map<String, Wanted> wanted) {
        Map<String, Long> existing = volumes.stream()
                .flatMap(one -> one.keys().stream())
                .collect(Collectors.groupingBy(key -> key, Collectors.counting()));
        return wanted.entrySet().stream()
                .mapToLong(one -> Math.max(0, one.getValue().count() - existing.getOrDefault(one.getKey(), 0L))
                        * Math.max(1, one.getValue().size()))
                .sum();
    }

    private static Map<String, Wanted> wanted(List<RunSpec> specs) {
        Map<String, Wanted> all = new HashMap<>();
        for (RunSpec spec : specs) {
            DataUse use = DataUse.of(spec);
            spec.persistentVolumes()
                    .forEach(volume -> all.put(
                            key(spec.id(), volume.containerPath()), new Wanted(spec.instances(), volume.size())));
            use.named()
                    .forEach((name, size) -> all.merge(
                            name, new Wanted(1, size), (one, other) -> one.size() > other.size() ? one : other));
        }
        return all;
    }
}

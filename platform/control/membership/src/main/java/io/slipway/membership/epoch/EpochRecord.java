package io.slipway.membership.epoch;

import io.slipway.runtime.files.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the log has about its epoch. Each record replaces the one before. Pure.
 *
 * @param owner the name of the cluster; under another name the log is a trial copy
 * @param key signs the epochs of this lineage
 * @param former the front doors of the masters of earlier epochs, the latest first
 */
record EpochRecord(String owner, String key, Epoch epoch, List<String> former) {
    private static final int FORMER_MAX = 16;

    /** Begins a lineage. */
    static EpochRecord first(String owner, String key, Instant began) {
        Epoch epoch = new Epoch(Sha256.of(key).substring(0, 16), 0, began, List.of(), "");
        return new EpochRecord(owner, key, epoch.signed(key), List.of());
    }

    /** The epoch of a restore, which replaces {@code earlier} and has a number above {@code floor}. */
    EpochRecord after(Epoch earlier, long floor, Instant began) {
        Epoch next = new Epoch(epoch.lineage(), Math.max(earlier.number(), floor) + 1, began, List.of(), "");
        return new EpochRecord(
                owner,
                key,
                next.signed(key),
                Stream.concat(earlier.masters().stream(), former.stream())
                        .distinct()
                        .limit(FORMER_MAX)
                        .toList());
    }

    EpochRecord withMasters(List<String> doors) {
        return doors.equals(epoch.masters())
                ? this
                : new EpochRecord(
                        owner,
                        key,
                        new Epoch(epoch.lineage(), epoch.number(), epoch.began(), doors, "").signed(key),
                        former.stream().filter(door -> !doors.contains(door)).toList());
    }

    @Override
    public String toString() {
        return "epoch " + epoch.number() + " of " + owner;
    }
}

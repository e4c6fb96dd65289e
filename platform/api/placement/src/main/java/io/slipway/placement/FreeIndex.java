package io.slipway.placement;

import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.resources.Resources;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The usable resources of each offer for apps with the same accepted roles. Offers are in buckets by free CPUs, to find
 * the ones with the most or just enough CPUs without checking all.
 */
final class FreeIndex {
    private static final int BUCKETS = 1024;
    private static final List<String> SCALARS = List.of(Resources.CPUS, Resources.MEM, Resources.DISK, Resources.GPUS);

    private static final List<RejectReason> RULES = List.of(
            RejectReason.InsufficientCpus,
            RejectReason.InsufficientMemory,
            RejectReason.InsufficientDisk,
            RejectReason.InsufficientGpus);

    private final AcceptedRoles roles;
    private final List<OfferCapacity> offers;
    private final long[][] free;
    private final int[] bucketOf;
    private final @Nullable Bits[] buckets = new Bits[BUCKETS];
    private final Bits filled = new Bits(BUCKETS);
    private final long width;

    /** @param left the remaining free resources of each offer */
    FreeIndex(AcceptedRoles roles, List<OfferCapacity> offers, List<Resources> left) {
        this.roles = roles;
        this.offers = offers;
        this.free = new long[offers.size()][];
        this.bucketOf = new int[offers.size()];
        long most = 0;
        for (int offer = 0; offer < free.length; offer++) {
            free[offer] = scalars(usable(offer, left.get(offer)));
            most = Math.max(most, free[offer][0]);
        }
        width = most / BUCKETS + 1;
        for (int offer = 0; offer < free.length; offer++) {
            enter(offer);
        }
    }

    /** cpus, mem, disk and gpus in thousandths. */
    static long[] scalars(Resources resources) {
        long[] scalars = new long[SCALARS.size()];
        for (int i = 0; i < scalars.length; i++) {
            scalars[i] = resources.milli(SCALARS.get(i));
        }
        return scalars;
    }

    /** Updates an offer after resources were used. */
    void update(int offer, Resources left) {
        free[offer] = scalars(usable(offer, left));
        int bucket = bucket(free[offer][0]);
        if (bucket != bucketOf[offer]) {
            Bits old = bits(bucketOf[offer]);
            old.remove(offer);
            if (old.isEmpty()) {
                filled.remove(bucketOf[offer]);
            }
            enter(offer);
        }
    }

    private Resources usable(int offer, Resources left) {
        return roles.on(offers.get(offer).node()).usable(offers.get(offer).role(), left);
    }

    long cpus(int offer) {
        return free[offer][0];
    }

    boolean fits(int offer, long[] wanted) {
        long[] have = free[offer];
        return have[0] >= wanted[0] && have[1] >= wanted[1] && have[2] >= wanted[2] && have[3] >= wanted[3];
    }

    /** Whether the offer has neither CPU nor memory for these apps. */
    boolean isBare(int offer) {
        return free[offer][0] == 0 && free[offer][1] == 0;
    }

    /** The first scalar of which the offer has too little; null if it has enough. */
    @Nullable
    RejectReason tooLittle(int offer, long[] wanted) {
        for (int i = 0; i < wanted.length; i++) {
            if (free[offer][i] < wanted[i]) {
                return RULES.get(i);
            }
        }
        return null;
    }

    int bucket(long cpus) {
        return (int) Math.min(cpus / width, BUCKETS - 1L);
    }

    /** The offers in a bucket. */
    Bits bits(int bucket) {
        Bits bits = buckets[bucket];
        if (bits == null) {
            bits = new Bits(bucketOf.length);
            buckets[bucket] = bits;
        }
        return bits;
    }

    /** The next bucket with offers from {@code from} on, upwards or downwards; -1 after the last. */
    int filled(int from, boolean upwards) {
        return upwards ? filled.atLeast(from) : filled.atMost(from);
    }

    int last() {
        return BUCKETS - 1;
    }

    private void enter(int offer) {
        int bucket = bucket(free[offer][0]);
        bucketOf[offer] = bucket;
        bits(bucket).add(offer);
        filled.add(bucket);
    }
}

package io.slipway.allocator;

import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sums of the resources that count for fairness, reserved or not: cpus, mem, disk, gpus, and the number of ports. */
final class ResourceQuantities {
    private static final List<String> NAMES = List.of(
            Resources.CPUS,
            Resources.MEM,
            Resources.DISK,
            Resources.GPUS,
            Resources.PORTS,
            Revocable.CPUS,
            Revocable.MEM);

    /** Borrowed CPUs and memory start here. They are shares of the ordinary totals, which estimates do not change. */
    private static final int BORROWED = NAMES.indexOf(Revocable.CPUS);

    private final long[] sums = new long[NAMES.size()];

    void add(Resources resources) {
        change(resources, 1);
    }

    void add(ResourceQuantities others) {
        Arrays.setAll(sums, index -> sums[index] + others.sums[index]);
    }

    void subtract(Resources resources) {
        change(resources, -1);
    }

    /** The dominant share, from 0 to 1: the largest of the shares in {@code total}. */
    double dominantShareOf(ResourceQuantities total) {
        double share = 0;
        for (int i = 0; i < BORROWED; i++) {
            if (total.sums[i] > 0) {
                long most = BORROWED + i < sums.length ? Math.max(sums[i], sums[BORROWED + i]) : sums[i];
                share = Math.max(share, (double) most / total.sums[i]);
            }
        }
        return share;
    }

    /** The amounts above 0 by the name of the resource, without ports. */
    Map<String, Value.Scalar> scalars() {
        Map<String, Value.Scalar> scalars = new TreeMap<>();
        for (int i = 0; i < sums.length; i++) {
            if (sums[i] != 0 && !NAMES.get(i).equals(Resources.PORTS)) {
                scalars.put(NAMES.get(i), new Value.Scalar(sums[i]));
            }
        }
        return scalars;
    }

    /** Whether more of the CPUs are borrowed than booked. */
    boolean isMostlyBorrowed() {
        return sums[BORROWED] > sums[0];
    }

    boolean isZero() {
        return Arrays.stream(sums).allMatch(sum -> sum == 0);
    }

    private void change(Resources resources, int sign) {
        for (Resource resource : resources) {
            int index = NAMES.indexOf(resource.name());
            if (index >= 0) {
                sums[index] += sign * size(resource.value());
            }
        }
    }

    private static long size(Value value) {
        if (value instanceof Value.Scalar scalar) {
            return scalar.milli();
        }
        return value instanceof Value.Ranges ranges ? ranges.size() : 0;
    }
}

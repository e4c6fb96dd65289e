package io.slipway.placement;

import io.slipway.resources.PortRange;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Selects ports of an offer. It starts at a different one each time, because a port that was released a moment ago may
 * still be in use by closing connections.
 *
 * @param seed where the search starts, any number
 * @param resting ports that are only taken if there are too few others
 */
record FreePorts(int seed, Set<Integer> resting) {
    /** Up to {@code wanted} ports of {@code free} that are not kept for others. */
    List<Integer> find(Value.Ranges free, int wanted, IntPredicate promised) {
        List<Integer> found = new ArrayList<>();
        List<Integer> last = new ArrayList<>();
        long size = free.size();
        for (long step = 0; step < size && found.size() < wanted; step++) {
            int port = (int) nth(free, Math.floorMod(seed + step, size));
            if (!promised.test(port)) {
                (resting.contains(port) ? last : found).add(port);
            }
        }
        found.addAll(last.subList(0, Math.min(last.size(), wanted - found.size())));
        return found;
    }

    private static long nth(Value.Ranges free, long index) {
        long left = index;
        for (PortRange range : free.ranges()) {
            if (left < range.size()) {
                return range.begin() + left;
            }
            left -= range.size();
        }
        throw new IllegalArgumentException("index " + index + " of " + free);
    }
}

package io.slipway.master.preemption;

import java.util.Comparator;
import java.util.List;

/**
 * What preempting some victims costs. Compared in the order of the components.
 *
 * @param priority the highest among them
 * @param lost their booked CPUs in thousandths, times the seconds that they have worked
 */
public record Cost(int priority, int busy, int victims, long lost) implements Comparable<Cost> {
    /** Of no victims. */
    public static final Cost NONE = new Cost(-1, 0, 0, 0);

    private static final Comparator<Cost> ORDER = Comparator.comparingInt(Cost::priority)
            .thenComparingInt(Cost::busy)
            .thenComparingInt(Cost::victims)
            .thenComparingLong(Cost::lost);

    /** Of all these. */
    public static Cost of(List<Victim> all) {
        return all.stream().map(Victim::cost).reduce(NONE, Cost::plus);
    }

    Cost plus(Cost other) {
        return new Cost(
                Math.max(priority, other.priority), busy + other.busy, victims + other.victims, lost + other.lost);
    }

    @Override
    public int compareTo(Cost other) {
        return ORDER.compare(this, other);
    }
}

package io.slipway.placement;

import io.slipway.marathonapi.Preference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The offers in tiers, by the sum of each {@link PreferenceCost} for the next instance of one app. */
final class Ranking {
    private final long[] sums;
    private final TreeMap<Long, Bits> tiers = new TreeMap<>();
    private final List<Part> parts = new ArrayList<>();

    Ranking(List<Preference> preferences, List<Node> placed, int offers, Function<String, ConstraintColumn> columns) {
        sums = new long[offers];
        tiers.put(0L, Bits.full(offers));
        for (Preference preference : preferences) {
            String field = preference.constraint().field();
            Part part = new Part(preference, columns.apply(field), new ValueCounts(field, placed));
            part.refreshAll();
            if (!Constraints.looksAtNodeAlone(preference.constraint())) {
                parts.add(part);
            }
        }
    }

    /** The cheapest first. */
    Collection<Bits> tiers() {
        return tiers.values();
    }

    /** Adds an instance. */
    void add(Node node) {
        parts.forEach(part -> part.add(node));
    }

    private void move(int offer, long more) {
        Bits old = Objects.requireNonNull(tiers.get(sums[offer]));
        old.remove(offer);
        if (old.isEmpty()) {
            tiers.remove(sums[offer]);
        }
        sums[offer] += more;
        tiers.computeIfAbsent(sums[offer], any -> new Bits(sums.length)).add(offer);
    }

    /** What one preference adds to the sums. */
    private final class Part {
        private final ConstraintColumn column;
        private final ValueCounts others;
        private final Map<@Nullable String, Long> added = new HashMap<>();
        private PreferenceCost cost;

        Part(Preference preference, ConstraintColumn column, ValueCounts others) {
            this.column = column;
            this.others = others;
            this.cost = PreferenceCost.of(preference, others);
        }

        void add(Node node) {
            others.add(node);
            PreferenceCost before = cost;
            cost = PreferenceCost.of(before.preference(), others);
            if (cost.equals(before)) {
                Constraints.value(cost.preference().constraint().field(), node).ifPresent(this::refresh);
            } else {
                refreshAll();
            }
        }

        void refreshAll() {
            column.values().forEach(this::refresh);
            refresh(null);
        }

        private void refresh(@Nullable String value) {
            long now = cost.at(value, value == null ? 0 : others.count(value));
            long more = now - Objects.requireNonNullElse(added.put(value, now), 0L);
            if (more != 0) {
                for (int offer : column.offers(value)) {
                    move(offer, more);
                }
            }
        }
    }
}

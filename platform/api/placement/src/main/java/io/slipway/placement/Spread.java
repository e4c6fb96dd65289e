package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.Preference;
import io.slipway.mesosapi.AgentId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The distribution of an app's instances, and the offers that its constraints therefore allow. */
final class Spread {
    private static final List<Preference> OVER_ZONES =
            List.of(new Preference(new Constraint(Constraints.ANY_ZONE, Constraint.Operator.UNIQUE, null), 1));

    private final Requirements requirements;
    private final int offers;
    private final Map<String, ValueCounts> valueCounts;
    private final Map<AgentId, Integer> siblings = new HashMap<>();
    private final List<Bits> levels = new ArrayList<>();
    private final List<Mask> masks = new ArrayList<>();
    private final List<Ranking> rankings = new ArrayList<>(0);

    private static final class Mask {
        private final Constraint constraint;
        private final ConstraintColumn column;
        private Bits allowed;
        private Object ground;

        Mask(Constraint constraint, ConstraintColumn column, ValueCounts others, int instances) {
            this.constraint = constraint;
            this.column = column;
            this.allowed = column.allowed(constraint, others, instances);
            this.ground = Constraints.commonGround(constraint, others, instances);
        }

        void added(Node node, ValueCounts others, int instances) {
            Object now = Constraints.commonGround(constraint, others, instances);
            if (now.equals(ground)) {
                Constraints.value(constraint.field(), node)
                        .ifPresent(value -> column.refresh(allowed, constraint, value, others, instances));
            } else {
                ground = now;
                allowed = column.allowed(constraint, others, instances);
            }
        }
    }

    /**
     * @param offers the number of offers
     * @param byAgent the offers of each agent
     * @param columns returns the index of a constraint field
     */
    Spread(
            Requirements requirements,
            List<Node> placed,
            int offers,
            Map<AgentId, int[]> byAgent,
            Function<String, ConstraintColumn> columns) {
        this.requirements = requirements;
        this.offers = offers;
        this.valueCounts = ValueCounts.of(requirements.constraints(), placed);
        if (!requirements.preferences().isEmpty()) {
            rankings.add(new Ranking(requirements.preferences(), placed, offers, columns));
        }
        levels.add(Bits.full(offers));
        placed.forEach(node -> raise(node.agentId(), byAgent));
        for (Constraint constraint : requirements.constraints()) {
            if (!Constraints.looksAtNodeAlone(constraint)) {
                masks.add(new Mask(
                        constraint, columns.apply(constraint.field()), counts(constraint), requirements.instances()));
            }
        }
    }

    Map<String, ValueCounts> valueCounts() {
        return valueCounts;
    }

    /** The offers of agents with this number of the app's instances. */
    Bits level(int siblings) {
        return levels.get(siblings);
    }

    int levels() {
        return levels.size();
    }

    /** The offers that each constraint allows, for the constraints that depend on other instances. */
    List<Bits> allowed() {
        List<Bits> allowed = new ArrayList<>(masks.size());
        masks.forEach(mask -> allowed.add(mask.allowed));
        return allowed;
    }

    /** Favours the zones with the fewest instances, after the app's own preferences. */
    void overZones(List<Node> placed, Function<String, ConstraintColumn> columns) {
        rankings.add(new Ranking(OVER_ZONES, placed, offers, columns));
    }

    /** The most important comes first. */
    List<Ranking> rankings() {
        return rankings;
    }

    /** Adds an instance. */
    void add(Node node, Map<AgentId, int[]> byAgent) {
        valueCounts.values().forEach(counts -> counts.add(node));
        masks.forEach(mask -> mask.added(node, counts(mask.constraint), requirements.instances()));
        raise(node.agentId(), byAgent);
        rankings.forEach(ranking -> ranking.add(node));
    }

    private void raise(AgentId agent, Map<AgentId, int[]> byAgent) {
        int before = siblings.getOrDefault(agent, 0);
        siblings.put(agent, before + 1);
        int[] there = byAgent.get(agent);
        if (there == null) {
            return;
        }
        while (levels.size() < before + 2) {
            levels.add(new Bits(offers));
        }
        for (int offer : there) {
            if (levels.get(before).contains(offer)) {
                levels.get(before).remove(offer);
                levels.get(before + 1).add(offer);
            }
        }
    }

    private ValueCounts counts(Constraint constraint) {
        return Objects.requireNonNull(valueCounts.get(constraint.field()));
    }
}

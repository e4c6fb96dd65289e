package io.slipway.master.preemption;

import io.slipway.allocator.QuotaLedger;
import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the victims for one task with the least {@link Cost}. That is a knapsack problem, so it starts with two
 * greedy answers, the cheapest first and the largest first, and improves on them for a limited number of steps. The
 * answer is the best one for up to 8 candidates, and never has a victim that it could do without.
 */
public final class Victims {
    private static final int STEPS_MAX = 256;
    private static final int ELSEWHERE_MAX = 64;

    private final long[] missing;
    private final List<Candidate> candidates = new ArrayList<>();
    private final Predicate<List<Victim>> allowed;
    private @Nullable List<Candidate> best;
    private Cost bestCost = new Cost(Integer.MAX_VALUE, 0, 0, 0);
    private int steps;

    private static final class Candidate {
        final Victim victim;
        final Cost cost;
        final long[] gain;

        Candidate(Victim victim, long[] gain) {
            this.victim = victim;
            this.cost = victim.cost();
            this.gain = gain;
        }

        /** The sum of the parts of each missing amount that it frees. */
        double coverage(long[] lacking) {
            double sum = 0;
            for (int i = 0; i < lacking.length; i++) {
                sum += lacking[i] > 0 ? Math.min(1, (double) gain[i] / lacking[i]) : 0;
            }
            return sum;
        }
    }

    private Victims(long[] missing, Predicate<List<Victim>> allowed) {
        this.missing = missing;
        this.allowed = allowed;
    }

    /**
     * Returns the victims; no list if they cannot make room, and an empty one if there is room already.
     *
     * @param quotas null to disregard them
     * @param lower the agent's tasks of a lower priority
     * @param allowed whether these may go together; if so, fewer of them may too
     */
    public static Optional<List<Victim>> choose(
            Need need,
            Resources free,
            @Nullable QuotaLedger quotas,
            List<Victim> lower,
            Predicate<List<Victim>> allowed) {
        return choose(need, free, quotas, lower, List.of(), allowed);
    }

    /** @param ofRole the result of {@link #forLimit}; those that are not in {@code lower} are on other agents */
    public static Optional<List<Victim>> choose(
            Need need,
            Resources free,
            @Nullable QuotaLedger quotas,
            List<Victim> lower,
            List<Victim> ofRole,
            Predicate<List<Victim>> allowed) {
        Victims search = new Victims(need.missing(free, quotas), allowed);
        lower.forEach(victim -> search.add(new Candidate(victim, need.gain(victim))));
        ofRole.stream()
                .filter(victim ->
                        lower.isEmpty() || !victim.agent().equals(lower.get(0).agent()))
                .forEach(victim -> search.add(new Candidate(victim, need.gainElsewhere(victim))));
        if (!Need.isMet(search.missingWithout(search.candidates))) {
            return Optional.empty();
        }
        search.candidates.sort(Comparator.comparing(candidate -> candidate.cost));
        search.greedy(false);
        search.greedy(true);
        search.improve(new ArrayList<>(), Cost.NONE, 0);
        return Optional.ofNullable(search.best).map(Victims::victims);
    }

    /** The cheapest tasks on any agent whose end makes room in the role's limit; none if that has enough. */
    public static List<Victim> forLimit(
            Need need, QuotaLedger quotas, Stream<Victim> lower, Predicate<List<Victim>> allowed) {
        return need.exceedsLimit(quotas)
                ? lower.filter(victim -> need.sharesQuotaWith(victim) && allowed.test(List.of(victim)))
                        .sorted(Comparator.comparing(Victim::cost))
                        .limit(ELSEWHERE_MAX)
                        .toList()
                : List.of();
    }

    private void add(Candidate candidate) {
        if (candidate.coverage(missing) > 0 && allowed.test(List.of(candidate.victim))) {
            candidates.add(candidate);
        }
    }

    private void greedy(boolean largestFirst) {
        List<Candidate> rest = new ArrayList<>(candidates);
        rest.removeIf(candidate -> candidate.cost.priority() > bestCost.priority());
        List<Candidate> chosen = new ArrayList<>();
        for (long[] lacking = missing; !Need.isMet(lacking); lacking = missingWithout(chosen)) {
            if (rest.isEmpty()) {
                return;
            }
            int next = 0;
            for (int i = 1; largestFirst && i < rest.size(); i++) {
                next = rest.get(i).coverage(lacking) > rest.get(next).coverage(lacking) ? i : next;
            }
            Candidate candidate = rest.remove(next);
            chosen.add(candidate);
            if (candidate.coverage(lacking) == 0 || !allowed.test(victims(chosen))) {
                chosen.remove(candidate);
            }
        }
        consider(chosen);
    }

    /** A further victim never lowers the cost, so a choice that costs as much as the best is not continued. */
    private void improve(List<Candidate> chosen, Cost cost, int from) {
        for (int i = from; i < candidates.size() && steps++ < STEPS_MAX; i++) {
            Cost more = cost.plus(candidates.get(i).cost);
            if (more.compareTo(bestCost) < 0) {
                chosen.add(candidates.get(i));
                if (!Need.isMet(missingWithout(chosen))) {
                    improve(chosen, more, i + 1);
                } else if (allowed.test(victims(chosen))) {
                    consider(chosen);
                }
                chosen.remove(chosen.size() - 1);
            }
        }
    }

    /** Spares those that later ones have made unnecessary. */
    private void consider(List<Candidate> enough) {
        List<Candidate> needed = new ArrayList<>(enough);
        for (int i = needed.size() - 1; i >= 0; i--) {
            Candidate spared = needed.remove(i);
            if (!Need.isMet(missingWithout(needed))) {
                needed.add(i, spared);
            }
        }
        Cost cost = Cost.of(victims(needed));
        if (cost.compareTo(bestCost) < 0) {
            best = needed;
            bestCost = cost;
        }
    }

    private long[] missingWithout(List<Candidate> some) {
        long[] rest = missing.clone();
        for (Candidate candidate : some) {
            for (int i = 0; i < rest.length; i++) {
                rest[i] -= candidate.gain[i];
            }
        }
        return rest;
    }

    private static List<Victim> victims(List<Candidate> some) {
        return some.stream().map(candidate -> candidate.victim).toList();
    }
}

package io.slipway.autoscale.rule;

import io.slipway.marathonapi.Autoscale;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What decisions about an app depend on besides the present. It only changes when the metrics ask for another number
 * than before, or the app is scaled.
 *
 * @param instances the number that the app had at the last decision
 * @param proposals oldest first
 * @param changes those that the autoscaler has made, oldest first
 */
public record History(int instances, List<Proposal> proposals, List<Change> changes) {
    /** Before the first decision. */
    public static final History NONE = new History(-1, List.of(), List.of());

    /** How many changes are kept for users when no rule needs them any more. */
    private static final int CHANGES_SHOWN = 10;

    /** A number that the metrics have asked for, from then until the next proposal. */
    public record Proposal(Instant since, int instances) {}

    /** A change of the number of instances. */
    public record Change(Instant at, int from, int to, String reason) {}

    /** Copies the lists. */
    public History {
        proposals = List.copyOf(proposals);
        changes = List.copyOf(changes);
    }

    /** The same after a change. */
    public History with(Change change) {
        return new History(
                change.to(),
                proposals,
                Stream.concat(changes.stream(), Stream.of(change)).toList());
    }

    /**
     * A number that somebody else has set counts as a proposal, so that it lasts for a window. Times in the future,
     * from a leader whose clock was ahead, become the present.
     */
    History seeing(int present, Instant now) {
        History seen = new History(
                present,
                proposals.stream()
                        .map(one -> one.since().isAfter(now) ? new Proposal(now, one.instances()) : one)
                        .toList(),
                changes.stream()
                        .map(one -> one.at().isAfter(now) ? new Change(now, one.from(), one.to(), one.reason()) : one)
                        .toList());
        return present == instances ? seen : seen.plus(new Proposal(now, present));
    }

    private History plus(Proposal proposal) {
        return new History(
                instances,
                Stream.concat(proposals.stream(), Stream.of(proposal)).toList(),
                changes);
    }

    /** Adds a proposal, and drops what is older than the policy looks back. */
    History proposing(int wanted, Autoscale policy, Instant now) {
        if (!proposals.isEmpty() && proposals.get(proposals.size() - 1).instances() == wanted) {
            return this;
        }
        int window = Math.max(policy.up().windowSeconds(), policy.down().windowSeconds());
        Instant oldest = now.minusSeconds(
                Math.max(policy.up().periodSeconds(), policy.down().periodSeconds()));
        int dropped = 0;
        while (changes.size() - dropped > CHANGES_SHOWN
                && !changes.get(dropped).at().isAfter(oldest)) {
            dropped++;
        }
        return new History(
                instances,
                plus(new Proposal(now, wanted)).within(window, now),
                changes.subList(dropped, changes.size()));
    }

    /** The proposals that have held at some time in the last seconds. */
    List<Proposal> within(int seconds, Instant now) {
        int first = proposals.size() - 1;
        while (first > 0 && proposals.get(first).since().isAfter(now.minusSeconds(seconds))) {
            first--;
        }
        return proposals.subList(Math.max(0, first), proposals.size());
    }

    /** The number of instances before the changes of the last seconds. */
    int before(int seconds, Instant now) {
        return Math.max(
                0,
                instances
                        - changes.stream()
                                .filter(change -> change.at().isAfter(now.minusSeconds(seconds)))
                                .mapToInt(change -> change.to() - change.from())
                                .sum());
    }

    /** The last change. */
    public Optional<Change> last() {
        return changes.isEmpty() ? Optional.empty() : Optional.of(changes.get(changes.size() - 1));
    }
}

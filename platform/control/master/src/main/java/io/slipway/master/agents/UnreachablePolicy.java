package io.slipway.master.agents;

import io.slipway.mesosapi.AgentId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which unresponsive agents are marked as unreachable, and when the master's own network is the likely cause instead.
 * All times are monotonic.
 *
 * <p>An agent is overdue after its limit, and suspect after half of it. Agents that were marked in the last
 * {@link Settings#memory} and have not returned also count as suspect. The first matching rule applies:
 *
 * <ol>
 *   <li>After a pause of the master itself (suspended, swapped out), no agent is marked until all had time to answer.
 *   <li>If there are at least two suspects and no other agent answers, the master is disconnected from the network: no
 *       agent is marked, however long this lasts.
 *   <li>If more than half are suspect, a part of the network that the master needs may be down: one agent is marked
 *       every {@link Settings#slow}, the first after that time. Afterwards the others have the same time to return.
 *   <li>Otherwise, at most {@link Settings#share} of all agents, but at least one, can be marked within
 *       {@link Settings#interval}.
 * </ol>
 *
 * <p>The agents that are silent for longest are marked first. The only agent of a cluster is marked when it is overdue:
 * its failure cannot be distinguished from a network failure, and its tasks cannot be started elsewhere. Owned by the
 * master's loop.
 */
public final class UnreachablePolicy {
    private final Settings settings;
    private final Deque<Marked> marked = new ArrayDeque<>();
    private long evaluatedNanos;
    private long quietUntilNanos;
    private long normalFromNanos;
    private @Nullable Long mostSilentSinceNanos;

    private record Marked(AgentId id, long nanos) {}

    /**
     * The limits for marking agents as unreachable.
     *
     * @param stall a longer pause of the master is abnormal; afterwards agents have twice this time to answer
     * @param share the largest share of all agents, from 0 to 1
     * @param interval the time in which at most {@code share} are marked
     * @param slow the time between two agents while more than half are silent
     * @param memory how long a marked agent counts as suspect
     */
    public record Settings(Duration stall, double share, Duration interval, Duration slow, Duration memory) {
        /** 15 s; 5 % per minute; one agent per 5 min while more than half are silent; 30 min. */
        public static final Settings DEFAULT = new Settings(
                Duration.ofSeconds(15), 0.05, Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofMinutes(30));

        /** Checks the ranges. */
        public Settings {
            if (share <= 0 || share > 1) {
                throw new IllegalArgumentException(
                        "share of agents marked as unreachable: " + share + "; expected above 0, up to 1");
            }
        }
    }

    /**
     * How long an agent has not answered.
     *
     * @param silentNanos the time since its last message, or since it is awaited
     * @param limitNanos the time after which it is overdue
     * @param everHeard false for an agent of an earlier master that has not reregistered yet
     */
    public record Silence(AgentId id, long silentNanos, long limitNanos, boolean everHeard) {
        boolean isOverdue() {
            return silentNanos >= limitNanos;
        }

        boolean isSuspect() {
            return silentNanos >= limitNanos / 2;
        }
    }

    /**
     * The agents to mark as unreachable.
     *
     * @param toMark the agents to mark now
     * @param heldBack why other overdue agents are not marked; null if there are none
     */
    public record Verdict(List<AgentId> toMark, @Nullable String heldBack) {
        /** Copies the list. */
        public Verdict {
            toMark = List.copyOf(toMark);
        }
    }

    /** @param nowNanos the start of leadership */
    public UnreachablePolicy(Settings settings, long nowNanos) {
        this.settings = settings;
        this.evaluatedNanos = nowNanos;
        this.quietUntilNanos = nowNanos;
        this.normalFromNanos = nowNanos;
    }

    /**
     * Evaluates all agents. Called about once per second; a longer interval counts as a pause of the master.
     *
     * @param fleet every registered or awaited agent
     */
    public Verdict evaluate(List<Silence> fleet, long nowNanos) {
        if (nowNanos - evaluatedNanos > settings.stall().toNanos()) {
            quietUntilNanos = nowNanos + 2 * settings.stall().toNanos();
        }
        evaluatedNanos = nowNanos;
        while (!marked.isEmpty()
                && nowNanos - marked.peek().nanos() > settings.memory().toNanos()) {
            marked.remove();
        }
        List<Silence> overdue = fleet.stream()
                .filter(Silence::isOverdue)
                .sorted(Comparator.comparingLong(Silence::silentNanos).reversed())
                .toList();
        Counts counts = count(fleet);
        boolean disconnected = counts.suspects > 1 && counts.heard == 0;
        boolean mostSilent = counts.suspects > 1 && counts.suspects * 2 > counts.all;
        if (mostSilent && (disconnected || mostSilentSinceNanos == null)) {
            mostSilentSinceNanos = nowNanos;
        } else if (!mostSilent && mostSilentSinceNanos != null) {
            mostSilentSinceNanos = null;
            normalFromNanos = nowNanos + settings.slow().toNanos();
        }
        if (overdue.isEmpty()) {
            return new Verdict(List.of(), null);
        }
        if (nowNanos < quietUntilNanos) {
            return new Verdict(List.of(), "the master itself was paused, and waits for the agents to answer");
        }
        if (disconnected) {
            return new Verdict(
                    List.of(),
                    "none of " + counts.all + " agents answers: the master seems to be disconnected from the network");
        }
        return choose(overdue, counts, nowNanos);
    }

    /** Some agents are overdue, and some answer. */
    private Verdict choose(List<Silence> overdue, Counts counts, long nowNanos) {
        Long mostSilentSince = mostSilentSinceNanos;
        int allowed;
        String rule;
        if (mostSilentSince != null) {
            long waited = nowNanos - mostSilentSince;
            allowed = waited >= settings.slow().toNanos() && markedWithin(settings.slow(), nowNanos) == 0 ? 1 : 0;
            rule = counts.suspects + " of " + counts.all + " agents do not answer: one is marked as unreachable every "
                    + settings.slow();
        } else if (nowNanos < normalFromNanos) {
            allowed = 0;
            rule = "more than half did not answer until recently: the others have time to return";
        } else {
            int most = Math.max(1, (int) (counts.all * settings.share()));
            allowed = Math.max(0, most - markedWithin(settings.interval(), nowNanos));
            rule = "no more than " + most + " of " + counts.all + " agents are marked as unreachable within "
                    + settings.interval();
        }
        List<AgentId> chosen = new ArrayList<>();
        for (Silence silence : overdue.subList(0, Math.min(allowed, overdue.size()))) {
            chosen.add(silence.id());
            marked.add(new Marked(silence.id(), nowNanos));
        }
        return new Verdict(chosen, chosen.size() < overdue.size() ? rule : null);
    }

    private int markedWithin(Duration time, long nowNanos) {
        return (int) marked.stream()
                .filter(one -> nowNanos - one.nanos() < time.toNanos())
                .count();
    }

    private record Counts(int all, int suspects, int heard) {}

    private Counts count(List<Silence> fleet) {
        Set<AgentId> missing = new HashSet<>();
        marked.forEach(one -> missing.add(one.id()));
        int suspects = 0;
        int heard = 0;
        for (Silence silence : fleet) {
            missing.remove(silence.id());
            suspects += silence.isSuspect() ? 1 : 0;
            heard += silence.everHeard() && !silence.isSuspect() ? 1 : 0;
        }
        return new Counts(fleet.size() + missing.size(), suspects + missing.size(), heard);
    }
}

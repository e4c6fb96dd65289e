package io.slipway.admission;

import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which machines are forgotten. It has no clock and no IO, and is used by one thread.
 *
 * <p>A machine is away while the master has declared it unreachable, while it is drained and silent, or while the
 * master does not know it. Its time
 *
 * <ul>
 *   <li>starts anew when it answers, and with each leadership;
 *   <li>starts anew while no agent outside the masters' hosts answers, because the masters may be cut off;
 *   <li>stands still while the master doubts its own network.
 * </ul>
 *
 * The last two do not hold for a drained machine, which is expected to go. One that holds data is never forgotten.
 */
final class Absences {
    /** A machine that has just got its certificate needs some time to start. */
    static final Duration FIRST_REGISTRATION = Duration.ofMinutes(5);

    private static final Absence NONE = new Absence(Duration.ZERO, Duration.ZERO);

    private Map<Machine, Absence> absences = Map.of();

    /** @param counted the part of the total that counts */
    private record Absence(Duration total, Duration counted) {}

    /** The machines to forget now, and those that stay although they have been away for too long. */
    record Verdict(List<Machine> forget, List<Problem> problems) {}

    /** @param passed since the previous call */
    Verdict judge(List<Machine> machines, Census census, Duration passed) {
        Map<Machine, Absence> next = new HashMap<>();
        List<Machine> forget = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        boolean witnessed = census.hasWitness();
        for (Machine machine : machines) {
            List<Census.Agent> agents = census.at(machine.name());
            if (!agents.stream().allMatch(Absences::isAway)) {
                continue;
            }
            boolean drained = !agents.isEmpty()
                    && agents.stream().allMatch(agent -> agent.presence() == Census.Presence.SWITCHED_OFF);
            Absence before = absences.get(machine);
            Absence now = before == null
                    ? NONE
                    : extended(before, passed, drained || witnessed, drained || !census.doubtful());
            next.put(machine, now);

            Duration limit = limit(machine, agents);
            if (now.total().compareTo(limit) < 0) {
                continue;
            }
            if (census.holdsData(machine.name())) {
                problems.add(holdsData(machine.name()));
            } else if (now.counted().compareTo(limit) >= 0) {
                forget.add(machine);
            } else if (!witnessed) {
                problems.add(unwitnessed(machine.name()));
            }
        }
        absences = next;
        return new Verdict(forget, problems);
    }

    private static boolean isAway(Census.Agent agent) {
        return agent.presence() == Census.Presence.UNREACHABLE || agent.presence() == Census.Presence.SWITCHED_OFF;
    }

    private static Absence extended(Absence before, Duration passed, boolean witnessed, boolean counts) {
        Duration counted = counts ? before.counted().plus(passed) : before.counted();
        return new Absence(before.total().plus(passed), witnessed ? counted : Duration.ZERO);
    }

    private static Duration limit(Machine machine, List<Census.Agent> agents) {
        Duration limit = machine.terms().forgetAfter();
        return agents.isEmpty() && limit.compareTo(FIRST_REGISTRATION) < 0 ? FIRST_REGISTRATION : limit;
    }

    private static Problem holdsData(String name) {
        return Problem.warning(
                "machine-kept",
                name,
                "it is away, but is not forgotten because it holds volumes. Start it again; or, if it is lost, remove"
                        + " it with 'slipway node remove " + name + " --force' and restore its volumes",
                "slipway volume list");
    }

    private static Problem unwitnessed(String name) {
        return Problem.warning(
                "machine-kept",
                name,
                "it is away, but is not forgotten because no agent outside the masters' hosts answers, so the masters"
                        + " may be cut off. Check their network, or remove it if it is gone",
                "slipway node remove " + name + " --force");
    }
}

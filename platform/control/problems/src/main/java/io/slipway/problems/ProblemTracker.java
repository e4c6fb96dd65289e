package io.slipway.problems;

import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Turns the findings of repeated checks into a list that does not flap. Pure; for one leadership.
 *
 * <ul>
 *   <li>A problem starts when all checks have found it for its delay.
 *   <li>It becomes critical at once, and a warning again when it has not been critical for {@link #SETTLING}.
 *   <li>It ends when no check has found it for its delay, at most {@link #LINGER_MAX}.
 *   <li>It stays while its source cannot be checked. After that, and after a failover, the source has {@link #SETTLING}
 *       to find it again.
 * </ul>
 */
final class ProblemTracker {
    private static final Duration SETTLING = Duration.ofSeconds(30);
    private static final Duration LINGER_MAX = Duration.ofSeconds(10);
    /** A new leader's autoscaler tries for five minutes before it reports an app. */
    private static final Map<String, Duration> SLOW_KINDS = Map.of("autoscale-failing", Duration.ofMinutes(6));

    private final Map<String, Listed> listed = new HashMap<>();
    private final Map<String, FirstSeen> pending = new HashMap<>();

    private record Listed(Problem problem, String source, long endNanos, long criticalNanos) {
        Listed settling(long nanos) {
            return new Listed(
                    problem,
                    source,
                    nanos + SLOW_KINDS.getOrDefault(problem.kind(), SETTLING).toNanos(),
                    nanos);
        }
    }

    private record FirstSeen(Instant time, long nanos) {}

    /** What one update has changed. */
    record Changes(List<Problem> started, List<Problem> ended) {}

    /** @param inherited from earlier leaders */
    ProblemTracker(List<OpenProblems.Open> inherited, long nanos) {
        inherited.forEach(one ->
                listed.put(one.problem().id(), new Listed(one.problem(), one.source(), nanos, nanos).settling(nanos)));
    }

    /** Whether a problem with the id of this one is listed. */
    boolean isOpen(Problem problem) {
        return listed.containsKey(problem.id());
    }

    List<OpenProblems.Open> all() {
        return listed.values().stream()
                .map(one -> new OpenProblems.Open(one.problem, one.source))
                .toList();
    }

    /** @param findings of all sources; of several with one id the first critical one counts */
    Changes update(List<Finding> findings, Predicate<String> unchecked, Instant now, long nanos) {
        Map<String, Finding> found = new TreeMap<>();
        for (Finding finding : findings) {
            found.merge(
                    finding.problem().id(),
                    finding,
                    (first, next) ->
                            next.problem().isCritical() && !first.problem().isCritical() ? next : first);
        }
        pending.keySet().retainAll(found.keySet());
        List<Problem> started = new ArrayList<>();
        found.forEach((id, finding) -> {
            Listed before = listed.get(id);
            if (before == null) {
                start(finding, now, nanos).ifPresent(started::add);
            } else {
                renew(before, finding, nanos);
            }
        });
        List<Problem> ended = new ArrayList<>();
        for (Listed one : List.copyOf(listed.values())) {
            String id = one.problem.id();
            if (unchecked.test(one.source)) {
                listed.put(id, one.settling(nanos));
            } else if (!found.containsKey(id) && nanos - one.endNanos >= 0) {
                listed.remove(id);
                ended.add(one.problem);
            }
        }
        return new Changes(started, ended);
    }

    private Optional<Problem> start(Finding finding, Instant now, long nanos) {
        Problem found = finding.problem();
        FirstSeen first = pending.computeIfAbsent(found.id(), id -> new FirstSeen(now, nanos));
        if (nanos - first.nanos < finding.delay().toNanos()) {
            return Optional.empty();
        }
        pending.remove(found.id());
        boolean known = found.since().isAfter(Instant.EPOCH) && found.since().isBefore(first.time);
        Problem problem = found.withSince((known ? found.since() : first.time).truncatedTo(ChronoUnit.MILLIS));
        list(problem, finding, nanos, nanos);
        return Optional.of(problem);
    }

    private void renew(Listed before, Finding finding, long nanos) {
        Problem found = finding.problem();
        boolean held = before.problem.isCritical() && nanos - before.criticalNanos < SETTLING.toNanos();
        list(
                found.withSince(before.problem.since()).criticalIf(found.isCritical() || held),
                finding,
                nanos,
                found.isCritical() ? nanos : before.criticalNanos);
    }

    private void list(Problem problem, Finding finding, long nanos, long criticalNanos) {
        long linger = Math.min(finding.delay().toNanos(), LINGER_MAX.toNanos());
        listed.put(problem.id(), new Listed(problem, finding.source(), nanos + linger, criticalNanos));
    }
}

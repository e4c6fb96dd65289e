package io.slipway.problems;

import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Links effects to their causes, so that both give one alert. An effect can be listed before its cause, and takes a
 * while to end after it, so a link begins when the cause is first found, and outlasts it. Pure; for one leadership.
 */
final class Causes {
    private static final Duration RECOVERY = Duration.ofSeconds(60);

    private final Map<String, Link> links = new HashMap<>();

    /** @param critical whether the effect was critical; one that gets worse afterwards is not recovering */
    private record Link(Problem cause, boolean critical, long nanos) {}

    /** Returns the causes by the ids of their effects. */
    Map<String, Problem> update(List<Finding> found, List<Problem> listed, long nanos) {
        Map<String, Problem> present = new LinkedHashMap<>();
        listed.stream()
                .sorted(Comparator.comparing(Problem::since).thenComparing(Problem::id))
                .forEach(one -> present.put(one.id(), one));
        Set<String> open = Set.copyOf(present.keySet());
        links.entrySet().removeIf(link -> !lasts(link.getValue(), present.get(link.getKey()), nanos));
        found.forEach(one -> present.putIfAbsent(one.problem().id(), one.problem()));
        Map<String, Problem> causes = new HashMap<>();
        links.forEach((effect, link) -> causes.put(effect, present.getOrDefault(link.cause.id(), link.cause)));
        CauseRules rules = new CauseRules(present.values(), found);
        for (Finding finding : found) {
            Problem effect = present.getOrDefault(finding.problem().id(), finding.problem());
            rules.causeOf(finding).ifPresent(cause -> {
                causes.put(effect.id(), cause);
                if (open.contains(cause.id())) {
                    links.put(effect.id(), new Link(cause, effect.isCritical(), nanos));
                }
            });
        }
        return causes;
    }

    private static boolean lasts(Link link, @Nullable Problem effect, long nanos) {
        return effect != null && (link.critical || !effect.isCritical()) && nanos - link.nanos < RECOVERY.toNanos();
    }
}

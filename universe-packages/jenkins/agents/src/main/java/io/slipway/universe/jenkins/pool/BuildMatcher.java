package io.slipway.universe.jenkins.pool;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Assigns waiting builds to agents: to one that is free or starting, or to a new one. Used for one plan of one
 * controller, with the longest waiting build first.
 */
final class BuildMatcher {
    private static final Comparator<Template> HEAVIEST =
            Comparator.comparingInt(Template::weight).reversed().thenComparing(Template::name);

    private final List<Template> templates;
    private final Set<String> oversized;
    private final Limit limit;
    private final List<Slot> slots = new ArrayList<>();
    private final Map<String, Integer> newCounts = new HashMap<>();

    /** The agents that are assigned to builds. */
    final Set<String> needed = new HashSet<>();
    /** By build: the assigned agent, free or starting. */
    final Map<Long, String> assigned = new HashMap<>();
    /** The templates of the agents to start, one entry for each agent. */
    final List<Template> newAgents = new ArrayList<>();
    /** By build: the template that serves it. */
    final Map<Long, String> served = new HashMap<>();
    /** By template: how many builds need an agent of it and get none. */
    final Map<String, Integer> unserved = new HashMap<>();
    /** By build: why it gets no agent. */
    final Map<Long, String> reasons = new HashMap<>();

    /**
     * An executor for one build.
     *
     * @param agent the agent's name; null for a new one
     */
    private record Slot(@Nullable String agent, Template template, Availability availability) {}

    /** When an agent can run a build. */
    enum Availability {
        /** At once. */
        CONNECTED,
        /** When it has started and connected. */
        STARTING,
        /** Never, because no machine is large enough. Only assigned to builds that no other template matches. */
        UNPLACEABLE;

        static Availability of(boolean online) {
            return online ? CONNECTED : STARTING;
        }
    }

    /** Limits new agents. */
    interface Limit {
        /** How many more agents of a template may be started. */
        int of(Template template);

        /** Why it is not more, for messages. */
        String reason(Template template);
    }

    /** @param oversized templates for which no machine is large enough: they are used last */
    BuildMatcher(List<Template> templates, Set<String> oversized, Limit limit) {
        this.oversized = Set.copyOf(oversized);
        this.templates = templates.stream()
                .sorted(Comparator.comparing((Template template) -> oversized.contains(template.name()))
                        .thenComparing(HEAVIEST))
                .toList();
        this.limit = limit;
    }

    /**
     * Adds an agent that can run {@code free} builds.
     *
     * @param availability when it can run them
     */
    void addAgent(String agent, Template template, int free, Availability availability) {
        for (int i = 0; i < free; i++) {
            slots.add(new Slot(agent, template, availability));
        }
    }

    /** Assigns an agent to a build. Must be called for builds that have waited longer first. */
    void assign(QueueItem item, @Nullable LabelExpression label) {
        if (label == null) {
            reasons.put(item.id(), "its controller does not report its label yet");
            return;
        }
        boolean apart = item.isPullRequest() && templates.stream().anyMatch(Template::isForPullRequests);
        List<Template> suitable = templates.stream()
                .filter(template -> template.isForPullRequests() == apart && template.matches(label))
                .toList();
        if (suitable.isEmpty()) {
            reasons.put(
                    item.id(),
                    label.isAny()
                            ? "no template accepts builds without a label"
                            : "no template has the label '" + label + "'");
            return;
        }
        Slot findSlot = findSlot(suitable);
        if (findSlot == null) {
            Template first = suitable.get(0);
            reasons.put(item.id(), limit.reason(first));
            served.put(item.id(), first.name());
            suitable.forEach(template -> unserved.merge(template.name(), 1, Integer::sum));
            return;
        }
        served.put(item.id(), findSlot.template.name());
        if (findSlot.agent != null) {
            needed.add(findSlot.agent);
            assigned.put(item.id(), findSlot.agent);
        }
    }

    private @Nullable Slot findSlot(List<Template> suitable) {
        boolean onlyOversized = suitable.stream().allMatch(template -> oversized.contains(template.name()));
        Slot best = null;
        for (Slot findSlot : slots) {
            int rank = suitable.indexOf(findSlot.template);
            boolean counts = rank >= 0 && (onlyOversized || findSlot.availability != Availability.UNPLACEABLE);
            if (counts && (best == null || isBetter(findSlot, best, suitable))) {
                best = findSlot;
            }
        }
        if (best != null) {
            slots.remove(best);
            return best;
        }
        for (Template template : suitable) {
            if (!onlyOversized && oversized.contains(template.name())) {
                continue;
            }
            int before = newCounts.getOrDefault(template.name(), 0);
            if (before < limit.of(template)) {
                newCounts.put(template.name(), before + 1);
                newAgents.add(template);
                for (int i = 1; i < template.executors(); i++) {
                    slots.add(new Slot(null, template, Availability.STARTING));
                }
                return new Slot(null, template, Availability.STARTING);
            }
        }
        return null;
    }

    private static boolean isBetter(Slot findSlot, Slot than, List<Template> suitable) {
        if (findSlot.availability != than.availability) {
            return findSlot.availability.compareTo(than.availability) < 0;
        }
        return suitable.indexOf(findSlot.template) < suitable.indexOf(than.template);
    }
}

package io.slipway.universe.jenkins.pool;

import io.slipway.universe.jenkins.pool.Agent.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides how many agents are needed: adds agents for waiting builds and removes those that no build needs. It only
 * considers controllers with recent data, so that agents of the others are not changed.
 */
final class AgentPlanner {
    /** After this time without resources for a waiting build, idle agents are removed to free theirs. */
    private static final Duration RELEASE_DELAY = Duration.ofSeconds(5);

    /** A controller gives a build to a suitable idle agent well within this time. */
    private static final Duration TAKE_TIMEOUT = Duration.ofSeconds(30);

    private final Map<String, Template> templates;
    private final Map<String, Agent> agents;
    private final Function<String, LaunchBackoff> retries;
    private final UnaryOperator<String> names;
    private final Set<String> oversized;
    private final Map<String, BuildMatcher> matchers = new HashMap<>();

    /**
     * Works on the pool's own collections.
     *
     * @param names returns a new name for an agent of a template
     * @param oversized templates for which no machine is large enough
     */
    AgentPlanner(
            Map<String, Template> templates,
            Map<String, Agent> agents,
            Function<String, LaunchBackoff> retries,
            UnaryOperator<String> names,
            Set<String> oversized) {
        this.templates = templates;
        this.agents = agents;
        this.retries = retries;
        this.names = names;
        this.oversized = oversized;
    }

    /** By controller: the result of the last plan. */
    Map<String, BuildMatcher> matchers() {
        return matchers;
    }

    /** Adds and removes agents, starting with the controller that has the longest waiting build. */
    void plan(List<Controller> fresh, Instant now) {
        matchers.clear();
        fresh.stream()
                .sorted(Comparator.comparing(AgentPlanner::longestWait))
                .forEach(controller -> match(controller, now));
        removeUnneeded(now);
    }

    private static Instant longestWait(Controller controller) {
        return controller.queue.stream()
                .map(QueueItem::since)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private void match(Controller controller, Instant now) {
        BuildMatcher matcher = new BuildMatcher(List.copyOf(templates.values()), oversized, limit(now));
        for (Agent agent : agents.values()) {
            Template template = templates.get(agent.template);
            if (template != null && agent.controller.equals(controller.name)) {
                boolean hopeless = agent.task == Task.WANTED && oversized.contains(agent.template);
                matcher.addAgent(
                        agent.name,
                        template,
                        slots(agent, template, controller.queueAt),
                        hopeless ? BuildMatcher.Availability.UNPLACEABLE : BuildMatcher.Availability.of(agent.online));
            }
        }
        controller.queue.stream()
                .filter(QueueItem::needsNode)
                .sorted(Comparator.comparing(QueueItem::since).thenComparing(QueueItem::id))
                .forEach(item -> assign(controller, matcher, item, now));
        matcher.newAgents.forEach(template -> matcher.needed.add(add(controller, template, now)));
        for (Template template : templates.values()) {
            long present = kept(controller.name, template.name());
            for (long i = present; i < template.minimum() && limit(now).of(template) > 0; i++) {
                matcher.needed.add(add(controller, template, now));
            }
        }
        matchers.put(controller.name, matcher);
    }

    private void assign(Controller controller, BuildMatcher matcher, QueueItem item, Instant now) {
        LabelExpression label = controller.label(item);
        String tied = label == null ? null : tiedToNode(label.text());
        if (tied != null) {
            matcher.reasons.put(item.id(), tied);
            return;
        }
        matcher.assign(item, label);
        Agent agent = agents.get(matcher.assigned.getOrDefault(item.id(), ""));
        boolean idle = agent != null
                && agent.online
                && agent.builds.isEmpty()
                && agent.buildsSince.plus(TAKE_TIMEOUT).isBefore(controller.nodesAt);
        if (agent != null && idle && controller.hasWaited(item, TAKE_TIMEOUT)) {
            matcher.reasons.put(
                    item.id(), "the controller does not give it to the idle agent " + agent.name + ": " + item.why());
            if (controller.retried.add(item.id())) { // once: if a new agent does not help, the job is the cause
                agent.remove("it did not take the waiting build of " + item.job(), true, false, now);
            }
        }
    }

    /** Why no new agent helps a build that waits for one certain node; null for other labels. */
    private @Nullable String tiedToNode(String label) {
        if (agents.containsKey(label)) {
            return "it waits for its agent " + label;
        }
        if (PlaceholderNodes.isPlaceholder(label)) {
            return "only the node " + label + " of another pool has its label; if that pool is gone, delete the node";
        }
        boolean isLabel = templates.values().stream()
                .anyMatch(template -> template.labels().contains(label));
        return isLabel || NodeNames.template(label).isEmpty()
                ? null
                : "it waits for the agent " + label + ", which has ended or belongs to another pool";
    }

    /**
     * How many builds of a queue an agent covers: those that it can run, and those that it started after the queue was
     * requested, which are still listed in it.
     */
    private static int slots(Agent agent, Template template, Instant queueAsked) {
        boolean startedSince = agent.buildsSince.isAfter(queueAsked);
        if (!agent.isUsable() || agent.resuming.isAwaited()) {
            return startedSince ? agent.builds.size() : 0;
        }
        return Math.max(0, template.executors() - (startedSince ? 0 : agent.builds.size()));
    }

    private String add(Controller controller, Template template, Instant now) {
        String name = names.apply(template.name());
        agents.put(name, new Agent(name, controller.name, template.name(), now));
        return name;
    }

    private BuildMatcher.Limit limit(Instant now) {
        return new BuildMatcher.Limit() {
            @Override
            public int of(Template template) {
                int trying =
                        (int) live(template).filter(agent -> !agent.wasOnline).count();
                return Math.min(
                        template.maximum() - (int) live(template).count(),
                        retries.apply(template.name()).allowed(trying, now));
            }

            @Override
            public String reason(Template template) {
                return live(template).count() >= template.maximum()
                        ? "template '" + template.name() + "' has reached its maximum of " + template.maximum()
                        : "template '" + template.name() + "': "
                                + retries.apply(template.name()).message(now);
            }
        };
    }

    private java.util.stream.Stream<Agent> live(Template template) {
        return agents.values().stream().filter(agent -> agent.isLive() && agent.template.equals(template.name()));
    }

    private long kept(String controller, String template) {
        return agents.values().stream()
                .filter(agent -> agent.isKept()
                        && agent.isLive()
                        && agent.controller.equals(controller)
                        && agent.template.equals(template))
                .count();
    }

    /** Removes agents that no build needs: those without a task at once, the others after their idle time. */
    private void removeUnneeded(Instant now) {
        long waiting = agents.values().stream()
                .filter(agent -> agent.task == Task.WANTED && agent.isKept() && !oversized.contains(agent.template))
                .filter(agent -> agent.created.plus(RELEASE_DELAY).isBefore(now))
                .count();
        Map<String, Integer> unserved = new HashMap<>();
        for (BuildMatcher matcher : matchers.values()) {
            matcher.unserved.forEach((template, builds) -> unserved.merge(template, builds, Integer::sum));
        }
        for (Agent agent : unneeded(now)) {
            Duration idle = Duration.between(agent.buildsSince, now);
            Template template = templates.get(agent.template);
            if (template != null && kept(agent.controller, agent.template) <= template.minimum()) {
                continue;
            }
            if (template == null) {
                agent.remove("template '" + agent.template + "' no longer exists", true, false, now);
            } else if (agent.task == Task.WANTED) {
                agent.remove("no build needs it", false, false, now);
            } else if (agent.online && idle.compareTo(template.idle()) >= 0) {
                agent.remove("idle for " + idle.toSeconds() + " s", true, false, now);
            } else if (agent.online && idle.compareTo(RELEASE_DELAY) >= 0) {
                int others = unserved.getOrDefault(agent.template, 0);
                if (others > 0 || waiting > 0) {
                    unserved.put(agent.template, others - 1);
                    waiting -= others > 0 ? 0 : 1;
                    agent.remove("idle while other builds wait for resources", true, false, now);
                }
            }
        }
    }

    /** The agents that no build needs, the longest idle first. */
    private List<Agent> unneeded(Instant now) {
        return agents.values().stream()
                .filter(agent -> agent.isKept() && agent.isLive() && !agent.hasWork(now))
                .filter(agent -> {
                    BuildMatcher matcher = matchers.get(agent.controller);
                    return matcher != null && !matcher.needed.contains(agent.name);
                })
                .sorted(Comparator.comparing(agent -> agent.buildsSince))
                .toList();
    }
}

package io.slipway.universe.jenkins.pool;

import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the {@link PoolStatus} of a pool. */
record StatusReporter(
        Map<String, Controller> controllers,
        Map<String, Template> templates,
        Map<String, Agent> agents,
        Map<String, BuildMatcher> matchers,
        Function<String, LaunchBackoff> retries,
        Map<String, String> oversized,
        Map<String, String> limited,
        Map<String, String> explained,
        BuildStats stats) {
    private static final Duration SHORTAGE_DELAY = Duration.ofSeconds(5);

    PoolStatus status(Instant now) {
        return new PoolStatus(
                controllers.values().stream()
                        .map(controller -> controller(controller, now))
                        .toList(),
                templates.values().stream()
                        .map(template -> template(template, now))
                        .toList(),
                agents.values().stream().map(this::agent).toList(),
                stats.waits(),
                Map.copyOf(stats.jobs()),
                stats.broken());
    }

    private PoolStatus.ControllerStatus controller(Controller controller, Instant now) {
        @Nullable BuildMatcher matcher = matchers.get(controller.name);
        List<PoolStatus.Waiting> queue = controller.queue.stream()
                .map(item -> waiting(controller, matcher, item, now))
                .toList();
        return new PoolStatus.ControllerStatus(controller.name, controller.contacted, controller.problem, queue);
    }

    private PoolStatus.Waiting waiting(
            Controller controller, @Nullable BuildMatcher matcher, QueueItem item, Instant now) {
        LabelExpression label = controller.label(item);
        String served = matcher == null ? null : matcher.served.get(item.id());
        String own = matcher == null ? null : matcher.reasons.get(item.id());
        WaitReason why = own == null ? null : new WaitReason(WaitCode.OTHER, own);
        if (matcher != null && why == null) {
            why = shortage(agents.get(matcher.assigned.getOrDefault(item.id(), "")), now);
        }
        return new PoolStatus.Waiting(item, label == null ? null : label.text(), served, why);
    }

    private @Nullable WaitReason shortage(@Nullable Agent agent, Instant now) {
        if (agent == null || agent.task != Agent.Task.WANTED) {
            return null;
        }
        String size = oversized.get(agent.template);
        if (size != null) {
            return new WaitReason(WaitCode.OTHER, "template '" + agent.template + "' " + size);
        }
        if (explained.containsKey(agent.name)) {
            return new WaitReason(WaitCode.OTHER, explained.get(agent.name));
        }
        Template template = templates.get(agent.template);
        if (template == null || agent.created.plus(SHORTAGE_DELAY).isAfter(now)) {
            return null;
        }
        String quota = limited.get(agent.template);
        return quota != null
                ? new WaitReason(WaitCode.QUOTA, quota)
                : new WaitReason(WaitCode.NO_OFFERS, "the cluster has no free resources for " + template.size());
    }

    private PoolStatus.TemplateStatus template(Template template, Instant now) {
        int running = (int) agents.values().stream()
                .filter(agent ->
                        agent.template.equals(template.name()) && agent.isLive() && agent.task != Agent.Task.WANTED)
                .count();
        LaunchBackoff backoff = retries.apply(template.name());
        String size = oversized.get(template.name());
        return new PoolStatus.TemplateStatus(
                template, running, size != null ? size : backoff.isFailing() ? backoff.message(now) : null);
    }

    private PoolStatus.AgentStatus agent(Agent agent) {
        Agent.Location location = agent.location;
        Agent.Removal removal = agent.removal;
        String problem = removal != null ? removal.why() : explained.getOrDefault(agent.name, agent.callProblem);
        return new PoolStatus.AgentStatus(
                agent.name,
                agent.controller,
                agent.template,
                agent.state(),
                agent.since(),
                location == null ? null : location.agentId(),
                location == null ? null : location.host(),
                problem.isEmpty() ? null : problem,
                agent.unfinishedBuilds().isEmpty() ? null : String.join(", ", agent.unfinishedBuilds()),
                agent.taskId);
    }
}

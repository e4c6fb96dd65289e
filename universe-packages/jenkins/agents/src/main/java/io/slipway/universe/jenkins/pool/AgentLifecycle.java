package io.slipway.universe.jenkins.pool;

import io.slipway.universe.jenkins.pool.Agent.NodeState;
import io.slipway.universe.jenkins.pool.Agent.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides for a single agent whether it has to be removed, and which call to its controller or to the cluster is due.
 *
 * @param timeouts for starting and connecting
 */
record AgentLifecycle(Timeouts timeouts) {
    private static final Duration KILL_INTERVAL = Duration.ofSeconds(10);
    private static final Duration IMAGE_BUILDER_LIFE = Duration.ofHours(1);

    /**
     * Starts the removal of an agent if it has to be removed.
     *
     * @param controller null if it no longer exists
     * @param template null if it no longer exists
     */
    void review(Agent agent, @Nullable Controller controller, @Nullable Template template, Instant now) {
        if (controller == null) {
            agent.remove("controller '" + agent.controller + "' no longer exists", false, false, now);
            agent.node(NodeState.GONE, now);
        } else if (!agent.isKept()) {
            return;
        } else if (agent.task == Task.ENDED) {
            agent.remove(agent.endReason(), false, !agent.wasOnline, now);
        } else if (agent.node == NodeState.GONE) {
            agent.remove("its node was deleted at the controller", false, false, now);
        } else if (!agent.offlineReason.isEmpty()) {
            agent.remove("its controller took it offline: " + agent.offlineReason, true, agent.builds.isEmpty(), now);
        } else if (agent.task == Task.LAUNCHED
                && !agent.wasOnline
                && isElapsed(agent.taskSince, timeouts.start(), now)) {
            agent.remove("it did not start within " + text(timeouts.start()), true, true, now);
        } else if (agent.outdated && agent.node != NodeState.UNKNOWN && !agent.temporarilyOffline) {
            agent.remove(
                    "template '" + agent.template + (template == null ? "' no longer exists" : "' has changed"),
                    true,
                    false,
                    now);
        } else if (template != null && template.oneShot() && !agent.builds.isEmpty()) {
            agent.remove("it has run its only build", true, false, now);
        } else if (template != null && isDueForTrimming(agent, template, now)) {
            agent.remove("a new agent checks the size of its images", true, false, now);
        } else if (!agent.online
                && !agent.temporarilyOffline
                && agent.task != Task.WANTED
                && !agent.hasWork(now)
                && isFresh(controller, now)) {
            reviewOffline(agent, latest(agent.taskSince, controller.reachableSince), now);
        }
    }

    /** Images are only deleted when a task starts, because no build needs them then. */
    private static boolean isDueForTrimming(Agent agent, Template template, Instant now) {
        return template.setup().buildImages()
                && agent.online
                && !agent.temporarilyOffline
                && isElapsed(agent.taskSince, IMAGE_BUILDER_LIFE, now);
    }

    private boolean isFresh(@Nullable Controller controller, Instant now) {
        return controller != null && controller.isFresh(now, timeouts.fresh());
    }

    private void reviewOffline(Agent agent, Instant since, Instant now) {
        if (agent.task == Task.UNREACHABLE
                && isElapsed(latest(since, agent.onlineChanged), timeouts.unreachable(), now)) {
            agent.remove("its machine is unreachable", true, false, now);
        } else if (!agent.wasOnline && agent.task == Task.RUNNING && isElapsed(since, timeouts.connect(), now)) {
            String why = agent.callProblem.isEmpty() ? "" : " (" + agent.callProblem + ")";
            agent.remove("it did not connect within " + text(timeouts.connect()) + why, true, true, now);
        } else if (agent.wasOnline && isElapsed(latest(since, agent.onlineChanged), timeouts.reconnect(), now)) {
            agent.remove(
                    "it lost the connection to its controller " + text(timeouts.reconnect()) + " ago",
                    true,
                    false,
                    now);
        }
    }

    /** Adds the actions that are due. Must be called after {@link #review}, with the same parameters. */
    void addActions(
            Agent agent,
            @Nullable Controller controller,
            @Nullable Template template,
            Instant now,
            List<Action> actions) {
        boolean mayCall = isFresh(controller, now) && agent.mayCall(now);
        Agent.Removal removal = agent.removal;
        if (removal == null) {
            // Only after its task was launched, so that a controller never has nodes without resources.
            boolean due = agent.node == NodeState.NONE && agent.task != Task.WANTED;
            if (due && template != null && mayCall) {
                agent.calling = true;
                actions.add(new Action.CreateNode(agent.controller, agent.name, template));
            }
            return;
        }
        if (agent.task == Task.WANTED) {
            agent.task(Task.ENDED, now);
        }
        Action call = agent.node == NodeState.PRESENT && mayCall ? removalCall(agent, removal, now) : null;
        if (call != null) {
            agent.calling = true;
            actions.add(call);
        }
        boolean mayKill = !removal.graceful() || (agent.node != NodeState.PRESENT && agent.node != NodeState.UNKNOWN);
        if (mayKill && agent.isLive() && !agent.calling && agent.mayKill(now, KILL_INTERVAL)) {
            actions.add(new Action.KillTask(agent.name));
        }
    }

    /** The next step towards deleting a node; null while its builds finish. */
    private static @Nullable Action removalCall(Agent agent, Agent.Removal removal, Instant now) {
        if (!removal.graceful()) {
            return new Action.DeleteNode(agent.controller, agent.name);
        }
        if (!agent.hasWork(now)) {
            return new Action.RetireNode(agent.controller, agent.name);
        }
        if (agent.resuming.isAwaited()
                && (agent.builds.isEmpty() || !agent.resuming.interrupted().isEmpty())) {
            return agent.temporarilyOffline ? new Action.OpenNode(agent.controller, agent.name) : null;
        }
        return agent.temporarilyOffline ? null : new Action.CloseNode(agent.controller, agent.name);
    }

    private static Instant latest(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private static boolean isElapsed(Instant since, Duration limit, Instant now) {
        return Duration.between(since, now).compareTo(limit) > 0;
    }

    private static String text(Duration duration) {
        return duration.toSeconds() + " s";
    }
}

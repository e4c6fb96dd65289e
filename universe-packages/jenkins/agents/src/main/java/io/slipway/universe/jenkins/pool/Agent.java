package io.slipway.universe.jenkins.pool;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One build agent: a task of the cluster, and a node with the same name at a controller. Both are used once: an agent
 * that ended is replaced by one with another name.
 *
 * <pre>
 * task   WANTED -> LAUNCHED -> RUNNING <-> UNREACHABLE, and from each of them -> ENDED
 * entry  UNKNOWN (after a restart of the pool) -> NONE or PRESENT; NONE -> PRESENT -> GONE
 * </pre>
 *
 * An agent that is being {@linkplain #remove removed} is forgotten once its task has ended and its node is deleted.
 */
final class Agent {
    /** The state of the task. */
    enum Task {
        WANTED,
        LAUNCHED,
        RUNNING,
        UNREACHABLE,
        ENDED
    }

    /** What is known of the node at the controller. */
    enum NodeState {
        UNKNOWN,
        NONE,
        PRESENT,
        GONE
    }

    /**
     * Where a task runs.
     *
     * @param agentId the cluster's agent
     * @param host the machine's name
     * @param slot the number of its cache volume there
     */
    record Location(String agentId, String host, int slot) {}

    /**
     * Why an agent is removed.
     *
     * @param graceful whether its present builds may finish
     * @param failure whether the agent never connected
     */
    record Removal(String why, boolean graceful, boolean failure, Instant since) {}

    final String name;
    final String template;
    final Instant created;
    String controller;
    String taskId;
    Task task = Task.WANTED;
    Instant taskSince;
    NodeState node = NodeState.NONE;
    Instant nodeSince;

    @Nullable
    Location location;

    @Nullable
    Removal removal;

    /** What it was launched with; null before its launch, or if an earlier version of the pool launched it. */
    Template.@Nullable Version version;

    /** Whether its template has changed since its launch. */
    boolean outdated;

    final ResumingBuilds resuming = new ResumingBuilds();

    boolean wasOnline;
    boolean online;
    Instant onlineChanged;
    /** Whether it is temporarily offline at its controller. */
    boolean temporarilyOffline;

    /** Why a monitor of its controller took it offline; empty if none did. */
    String offlineReason = "";

    List<String> builds = List.of();
    /** Since when it has its present builds, or none. */
    Instant buildsSince;

    /** When the newest response about its node was requested. */
    Instant seenAt;

    /** Whether a call to the controller about this node is pending. */
    boolean calling;
    /** Why the last call failed; empty if it succeeded. */
    String callProblem = "";
    /** The message with which its task ended. */
    String endMessage = "";

    private int failedCalls;
    private Instant nextCall = Instant.MIN;
    private Instant nextKill = Instant.MIN;

    Agent(String name, String controller, String template, Instant created) {
        this.name = name;
        this.taskId = name;
        this.controller = controller;
        this.template = template;
        this.created = created;
        this.taskSince = created;
        this.nodeSince = created;
        this.onlineChanged = created;
        this.buildsSince = created;
        this.seenAt = created;
    }

    boolean isLive() {
        return task != Task.ENDED;
    }

    boolean isKept() {
        return removal == null;
    }

    /** Whether it can get builds. */
    boolean isUsable() {
        return isKept() && isLive() && !temporarilyOffline;
    }

    /** Whether stopping it could fail a build. The pool then keeps its node and its task. */
    boolean hasWork(Instant now) {
        return !builds.isEmpty() || resuming.isExpected(now);
    }

    /** Its running builds, and the pipelines that are expected to resume on it. */
    List<String> unfinishedBuilds() {
        return Stream.concat(builds.stream(), resuming.interrupted().stream()).toList();
    }

    String endReason() {
        return "its task ended" + (endMessage.isEmpty() ? "" : ": " + endMessage);
    }

    boolean isRemoved() {
        return removal != null && !calling && task == Task.ENDED && (node == NodeState.GONE || node == NodeState.NONE);
    }

    /** Starts its removal. The first reason is kept, unless a graceful removal becomes an immediate one. */
    void remove(String why, boolean graceful, boolean failure, Instant now) {
        if (removal == null || (removal.graceful && !graceful)) {
            removal = new Removal(why, graceful, failure, now);
            nextCall = Instant.MIN;
        }
    }

    void task(Task next, Instant now) {
        if (task != next && task != Task.ENDED) {
            task = next;
            taskSince = now;
        }
    }

    void node(NodeState next, Instant now) {
        if (node != next) {
            node = next;
            nodeSince = now;
        }
        if (next != NodeState.PRESENT) {
            online = false;
            builds = List.of();
        }
    }

    /** Whether a response requested at that time is the newest about its node. */
    boolean isNewest(Instant asked) {
        return !asked.isBefore(seenAt);
    }

    /** Applies the state of the node at the controller. */
    void update(NodeStatus node, Instant asked) {
        seenAt = asked;
        if (online != node.online()) {
            online = node.online();
            onlineChanged = asked;
            buildsSince = asked;
        }
        wasOnline |= online;
        temporarilyOffline = node.temporarilyOffline();
        offlineReason = node.offlineReason();
        if (!builds.equals(node.builds())) {
            builds = node.builds();
            buildsSince = asked;
        }
    }

    PoolStatus.State state() {
        if (removal != null && removal.graceful() && task != Task.UNREACHABLE) {
            return builds.isEmpty() ? PoolStatus.State.DRAINING : PoolStatus.State.BUSY;
        }
        if (removal != null || task == Task.ENDED || task == Task.UNREACHABLE) {
            return PoolStatus.State.LOST;
        }
        if (task == Task.WANTED) {
            return PoolStatus.State.REQUESTED;
        }
        if (online) {
            return builds.isEmpty() ? PoolStatus.State.IDLE : PoolStatus.State.BUSY;
        }
        if (task == Task.LAUNCHED) {
            return PoolStatus.State.STARTING;
        }
        return wasOnline ? PoolStatus.State.LOST : PoolStatus.State.CONNECTING;
    }

    /** Since when it has its present state. */
    Instant since() {
        return removal != null ? removal.since() : online ? buildsSince : taskSince;
    }

    boolean mayCall(Instant now) {
        return !calling && !now.isBefore(nextCall);
    }

    void called(boolean ok, Instant now) {
        calling = false;
        failedCalls = ok ? 0 : failedCalls + 1;
        nextCall = ok ? Instant.MIN : now.plus(Duration.ofSeconds(1L << Math.min(5, failedCalls)));
    }

    /** Delays the next call, for a node that still has a build. */
    void callLater(Instant then) {
        nextCall = then;
    }

    boolean mayKill(Instant now, Duration again) {
        if (now.isBefore(nextKill)) {
            return false;
        }
        nextKill = now.plus(again);
        return true;
    }
}

package io.slipway.problems;

import io.slipway.master.agents.Finishing;
import io.slipway.master.health.NodeHealth;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.view.AgentView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.health.UnitHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the problems in the health of a node: those that its units report, unhealthy units, full disks and volumes.
 *
 * @param open whether a problem is listed already; a listed disk or volume needs a fifth more room to end it
 * @param deactivations of all agents that have one
 */
record NodeProblems(Predicate<Problem> open, Map<AgentId, Deactivation> deactivations) {
    /** What the leader knows without an answer of the node, and what any leader would report. */
    static final String SOURCE = "nodes";

    /** A node that has not answered for so long is down. */
    static final Duration SILENCE = Duration.ofSeconds(20);

    /** These pass by themselves during a restart or a failover. */
    private static final Map<String, Duration> DELAYS = Map.of(
            NodeHealth.DOWN,
            SILENCE,
            "sso-failing",
            Duration.ofSeconds(30),
            UnitHealth.UNHEALTHY,
            Duration.ofSeconds(10),
            "node-closed",
            Duration.ofSeconds(10),
            "vip-refused",
            Duration.ofSeconds(10),
            "bundle-incomplete",
            Duration.ofSeconds(10));

    private static final Duration DRAINING = Duration.ofMinutes(5);
    private static final double FREE_SHARE = 0.15;
    private static final double ENFORCED_FREE_SHARE = 0.25;
    private static final double ENFORCED_CRITICAL_SHARE = 0.1;
    private static final double FREE_TO_END = 1.2;
    private static final long GIB = 1L << 30;
    private static final long DISK_FREE_MAX = 20 * GIB;

    static String source(NodeHealth node) {
        return (isMaster(node) ? "master " : "agent ") + node.ip();
    }

    private static boolean isMaster(NodeHealth node) {
        return node.role().equals("master");
    }

    Stream<Finding> find(NodeHealth node) {
        return node.units().stream()
                .flatMap(unit -> problems(node, unit).stream())
                .map(problem -> {
                    boolean own =
                            node.answered() && (!isMaster(node) || problem.id().contains(Problem.THIS_NODE));
                    return new Finding(
                            (isSwitchedOff(node) ? problem.criticalIf(false) : problem).onNode(node.ip()),
                            own ? source(node) : SOURCE,
                            DELAYS.getOrDefault(problem.kind(), Duration.ZERO));
                });
    }

    /** A drained agent has no tasks, and is expected to be silent. */
    private boolean isSwitchedOff(NodeHealth node) {
        Deactivation state = node.mesosId().isEmpty() ? null : deactivations.get(new AgentId(node.mesosId()));
        return !node.answered() && state != null && state.drained();
    }

    /** A drain that has long been waiting for something. */
    static Optional<Finding> drain(AgentView agent) {
        String work = agent.finishing().stream()
                .filter(one -> one.stopsIn() != null)
                .map(Finishing::sentence)
                .collect(Collectors.joining("; "));
        return agent.drainWaits().stream()
                .findFirst()
                .map(why -> work.isEmpty() ? "its drain does not end: " + why : "its drain waits: " + work)
                .map(cause -> new Finding(
                        Problem.warning("drain-waiting", agent.info().hostname(), cause, "slipway node list"),
                        SOURCE,
                        DRAINING));
    }

    private List<Problem> problems(NodeHealth node, UnitHealth unit) {
        List<Problem> found = new ArrayList<>(unit.problems());
        for (Space space : unit.spaces()) {
            Problem full = space.isDisk()
                    ? disk(
                            node,
                            space,
                            !unit.healthy() && space.equals(unit.spaces().get(0)))
                    : volume(node, space);
            double share = space.remedy() == null ? FREE_SHARE : ENFORCED_FREE_SHARE;
            double wanted = Math.min(space.sizeBytes() * share, space.isDisk() ? DISK_FREE_MAX : Double.MAX_VALUE);
            if (space.freeBytes() < wanted * (open.test(full.onNode(node.ip())) ? FREE_TO_END : 1)) {
                found.add(full);
            }
        }
        if (!unit.healthy() && found.stream().noneMatch(problem -> explains(problem, unit))) {
            found.add(unit.asProblem());
        }
        return found;
    }

    private static boolean explains(Problem problem, UnitHealth unit) {
        return (problem.isCritical() && !problem.kind().equals("volume-full"))
                || unit.output().startsWith(problem.cause());
    }

    /** @param pressed whether the node itself finds the disk too full */
    private static Problem disk(NodeHealth node, Space disk, boolean pressed) {
        String effect =
                isMaster(node) ? "; a master stops on a full disk" : pressed ? "; the node gets no new tasks" : "";
        String cause = "the disk " + disk.name() + " has " + size(disk.freeBytes()) + " of " + size(disk.sizeBytes())
                + " free" + effect;
        return Problem.warning(
                        "disk-full",
                        Problem.THIS_NODE,
                        cause,
                        "ssh " + node.ip() + " sudo du -xh -d 4 -t " + Math.max(1, (disk.sizeBytes() >> 20) / 50) + "M "
                                + disk.name())
                .withPart(disk.name())
                .criticalIf(pressed || disk.freeBytes() < disk.reserveBytes());
    }

    /** Only critical where a task is stopped at the size of its volume. */
    private static Problem volume(NodeHealth node, Space volume) {
        Optional<String> app = TaskOwner.ofTask(volume.task()).map(TaskOwner::path);
        boolean over = volume.usedBytes() > volume.sizeBytes();
        String advice = volume.remedy() == null
                ? "delete data or raise its size"
                : (over ? "its task cannot run; " : "its task is stopped at that size, so delete data, or ")
                        + volume.remedy();
        String cause = "a volume on " + node.ip() + " holds " + size(volume.usedBytes()) + " of "
                + size(volume.sizeBytes()) + "; " + advice + " (" + volume.name() + ")";
        String noun = volume.task().contains("._app") || volume.task().contains("@") ? "app" : "pod";
        return Problem.warning(
                        "volume-full",
                        app.orElse(node.ip()),
                        cause,
                        app.map(id -> "slipway " + noun + " show " + id).orElse("slipway top"))
                .withPart(volume.name())
                .withPath(app.orElse(""))
                .criticalIf(
                        volume.remedy() != null && volume.freeBytes() < volume.sizeBytes() * ENFORCED_CRITICAL_SHARE);
    }

    private static String size(long bytes) {
        return bytes < 10 * GIB ? (bytes >> 20) + " MiB" : bytes / GIB + " GiB";
    }
}

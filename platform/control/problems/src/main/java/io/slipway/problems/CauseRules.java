package io.slipway.problems;

import io.slipway.master.health.NodeHealth;
import io.slipway.runtime.codes.ProblemCode;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Says which problem of one round another one follows from. The rules have no cycles. Pure. */
final class CauseRules {
    /** The kinds and health units that keep a node from working, the deepest cause first. */
    private static final List<String> OF_NODES = List.of(
            NodeHealth.DOWN,
            "disk-full",
            ":slipway-agent-disk",
            ":slipway-agent-pids",
            ":slipway-agent-memory",
            "node-closed",
            ":slipway-agent-checkpoints",
            ":slipway-agent-fetcher");

    private final Map<String, List<Problem>> byKind = new HashMap<>();
    private final Map<String, Problem> byId = new HashMap<>();
    private final Map<String, Problem> byNode = new HashMap<>();
    private final Map<String, String> idsByUser = new HashMap<>();

    /** @param present the oldest first */
    CauseRules(Collection<Problem> present, List<Finding> found) {
        found.forEach(one -> one.users()
                .forEach(user -> idsByUser.putIfAbsent(user, one.problem().id())));
        for (Problem one : present) {
            byId.put(one.id(), one);
            byKind.computeIfAbsent(one.kind(), any -> new ArrayList<>()).add(one);
            if (rank(one) >= 0) {
                byNode.merge(one.subject(), one, (first, next) -> rank(next) < rank(first) ? next : first);
            }
        }
    }

    /** Negative for a problem that does not keep its node from working. */
    private static int rank(Problem problem) {
        return IntStream.range(0, OF_NODES.size())
                .filter(i -> problem.isCritical()
                        && (problem.kind().equals(OF_NODES.get(i))
                                || problem.id().endsWith(OF_NODES.get(i))))
                .findFirst()
                .orElse(-1);
    }

    Optional<Problem> causeOf(Finding finding) {
        Problem effect = finding.problem();
        Optional<Problem> cause = switch (effect.kind()) {
            case AppProblems.FAILING ->
                registry(effect)
                        .or(() -> Optional.ofNullable(idsByUser.get(effect.path()))
                                .flatMap(this::withId))
                        .or(() -> finding.nodes().stream()
                                .flatMap(node -> ofNode(node).stream())
                                .findFirst());
            case "job-failed" -> registry(effect);
            case "job-waiting" -> first(LostVolumes.ONE, one -> effect.cause().contains(one.cause()));
            case LostVolumes.ONE -> first(LostVolumes.SEVERAL, any -> true);
            case "autoscale-failing", "service-warning" -> withId(AppProblems.FAILING + ":" + effect.subject());
            case "node-closed" -> ofNode(effect.subject());
            case UnitHealth.UNHEALTHY -> ofUnit(effect);
            case "bundle-incomplete", SpreadProblems.LOST ->
                first(effect.kind(), one -> one.severity() == effect.severity());
            case "backup-failed" -> withId("backup-old:backups");
            case "backup-unread" -> withId("backup-failed:backups");
            case "volume-backup-unread" -> withId("backup-unread:backups").or(() -> alike(effect));
            case "volume-backup-old" -> lostVolume(effect).or(() -> withId("backup-old:backups"));
            case "volume-backup-failed", "volume-backup-impossible" ->
                lostVolume(effect).or(() -> withId("backup-failed:backups")).or(() -> alike(effect));
            default -> Optional.empty();
        };
        return cause.filter(one -> !one.id().equals(effect.id()));
    }

    private Optional<Problem> lostVolume(Problem ofBackup) {
        return first(LostVolumes.ONE, one -> one.subject().equals(ofBackup.subject()));
    }

    private Optional<Problem> ofUnit(Problem unit) {
        if (unit.is(ProblemCode.AGENTS_UNRESPONSIVE)) {
            return first(NodeHealth.DOWN, Problem::isCritical);
        }
        return rank(unit) >= 0 ? ofNode(unit.subject()) : alike(unit);
    }

    /** Several nodes report the same. */
    private Optional<Problem> alike(Problem effect) {
        return first(effect.kind(), one -> one.cause().equals(effect.cause()));
    }

    private Optional<Problem> registry(Problem effect) {
        return RegistryProblems.blamedBy(effect).flatMap(host -> withId(RegistryProblems.FAILING + ":" + host));
    }

    private Optional<Problem> ofNode(String node) {
        return Optional.ofNullable(byNode.get(node));
    }

    private Optional<Problem> withId(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    private Optional<Problem> first(String kind, Predicate<Problem> which) {
        return byKind.getOrDefault(kind, List.of()).stream().filter(which).findFirst();
    }
}

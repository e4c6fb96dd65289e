package io.slipway.agent.jdk;

import io.slipway.mesosapi.TaskOwner;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.jdk.JdkCopy;
import io.slipway.runtime.jdk.JdkUser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Reports the tasks that still run a JDK which was updated, moved or removed. Thread-safe. */
public final class JdkWatch {
    private static final UnitHealth.Unit UNIT =
            new UnitHealth.Unit("slipway-agent-java", "Agent Java", "Follows the JDKs of the node");
    private static final int NAMED_MAX = 5;

    private final MachineJdks jdks;
    private final String host;
    private final Executor blocking;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile List<Problem> problems = List.of();
    private volatile Map<Path, String> unaffectedBy = Map.of();

    /**
     * A running task without an image.
     *
     * @param records the folder of its checkpoint
     * @param stateful whether it has persistent volumes
     */
    public record Task(String id, Path records, boolean stateful) {
        String owner() {
            return TaskOwner.ofTask(id).map(TaskOwner::path).orElse("");
        }

        /** Only the plan of a service asks each node whether it may stop. */
        String remedy() {
            if (owner().isEmpty() || !id.contains("._app.")) {
                return "slipway ps";
            }
            return stateful ? "slipway service " + owner().substring(1) + " restart" : "slipway app restart " + owner();
        }
    }

    private record Affected(Task task, Path jdk, boolean copied) {}

    /** @param blocking runs the checks */
    public JdkWatch(MachineJdks jdks, String host, Executor blocking) {
        this.host = host;
        this.jdks = jdks;
        this.blocking = blocking;
    }

    /** Starts a check, unless one is running. */
    public void check(List<Task> tasks) {
        if (busy.compareAndSet(false, true)) {
            blocking.execute(() -> {
                try {
                    problems = find(tasks);
                } finally {
                    busy.set(false);
                }
            });
        }
    }

    /** As of the last check. */
    public UnitHealth health() {
        return health(Path.of(System.getProperty("java.home")));
    }

    /** @param own the JDK that runs the agent */
    UnitHealth health(Path own) {
        return Files.isDirectory(own)
                ? UNIT.reporting(problems, jdks.describe())
                : UNIT.unwell("the agent's JDK " + own + " was deleted; restart the agent, and then its Java tasks");
    }

    private List<Problem> find(List<Task> tasks) {
        jdks.refresh();
        List<JdkCopy> replaced = jdks.replaced();
        Map<String, Path> direct = tasks.isEmpty() ? Map.of() : withoutCopies();
        return tasks.stream()
                .flatMap(task -> replaced.stream()
                        .filter(copy -> copy.isHeldBy(JdkUser.of(task.records)))
                        .findFirst()
                        .map(copy -> new Affected(task, copy.origin(), true))
                        .or(() -> Optional.ofNullable(direct.get(task.id)).map(jdk -> new Affected(task, jdk, false)))
                        .stream())
                .collect(Collectors.groupingBy(one -> one.task.owner(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(this::problem)
                .toList();
    }

    /** Reads all processes, so only after a change, and then until none is affected. */
    private Map<String, Path> withoutCopies() {
        Map<Path, String> builds = jdks.installed().builds();
        if (!builds.isEmpty() && builds.equals(unaffectedBy)) {
            return Map.of();
        }
        Map<String, Path> found = JavaProcesses.onReplacedJdks();
        unaffectedBy = found.isEmpty() ? builds : Map.of();
        return found;
    }

    private Problem problem(List<Affected> tasks) {
        Affected first = tasks.get(0);
        String owner = first.task.owner();
        String names =
                tasks.stream().map(one -> one.task.id).sorted().limit(NAMED_MAX).collect(Collectors.joining(", "))
                        + (tasks.size() > NAMED_MAX ? " and " + (tasks.size() - NAMED_MAX) + " more" : "");
        String effect = tasks.stream().allMatch(Affected::copied)
                ? "work with a copy of the old one, without its updates"
                : "run the old one without its files, and can fail at any time";
        return Problem.warning(
                        "jdk-replaced",
                        owner.isEmpty() ? Problem.THIS_NODE : owner,
                        "the JDK " + first.jdk + " on " + host + " was replaced; until they are restarted, these tasks "
                                + effect + ": " + names,
                        first.task.remedy())
                .withPart(Problem.THIS_NODE)
                .withPath(owner);
    }
}

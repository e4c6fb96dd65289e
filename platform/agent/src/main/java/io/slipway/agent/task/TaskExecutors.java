package io.slipway.agent.task;

import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.runtime.loop.EventLoop;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The executors of an agent that have not ended. Owner: the agent's loop. */
public final class TaskExecutors {
    private final EventLoop loop;
    private final Consumer<FromAgent> master;
    private final Map<Key, ExecutorLink> links = new HashMap<>();

    private record Key(FrameworkId framework, ExecutorId executor) {
        static Key of(TaskRun run) {
            return new Key(
                    run.record().frameworkId(),
                    Objects.requireNonNull(run.record().task().executor()).id());
        }
    }

    TaskExecutors(EventLoop loop, Consumer<FromAgent> master) {
        this.loop = loop;
        this.master = master;
    }

    /** The executor with this id. */
    public Optional<ExecutorLink> find(FrameworkId framework, ExecutorId id) {
        return Optional.ofNullable(links.get(new Key(framework, id)));
    }

    /** The executor that a task runs, or by which it is run. They have the same sandbox; a later one has another. */
    Optional<ExecutorLink> of(TaskRun run) {
        return Optional.ofNullable(links.get(Key.of(run)))
                .filter(link ->
                        link.own().record().sandbox().equals(run.record().sandbox()));
    }

    /** @param run runs an executor */
    void add(TaskRun run) {
        links.put(Key.of(run), new ExecutorLink(run, loop, master));
    }

    /** Gives a task to its executor, or ends it if that has ended. */
    void delegate(TaskRun task, boolean recovered) {
        of(task).ifPresentOrElse(
                        link -> link.add(task, recovered),
                        () -> task.endWithoutExecutor(
                                TaskStatus.Reason.REASON_EXECUTOR_TERMINATED, "its executor has ended"));
    }

    /** @param run ran an executor */
    void ended(TaskRun run) {
        of(run).ifPresent(link -> {
            links.remove(Key.of(run));
            link.ended();
        });
    }

    void detach() {
        links.values().forEach(ExecutorLink::detach);
    }
}

package io.slipway.jobs;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.Survivors;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A master with one agent, on which tasks run until the test ends them. */
public final class FakeMaster implements SchedulerGateway {
    private static final AgentId AGENT = new AgentId("agent-1");

    private final SimulatedTime time;
    private final Map<TaskId, TaskInfo> running = new LinkedHashMap<>();
    private final List<Call> calls = new ArrayList<>();
    private @Nullable Listener listener;
    private boolean suppressed;
    private boolean dropping;
    private int offers;

    /** Creates a master without frameworks. */
    public FakeMaster(SimulatedTime time) {
        this.time = time;
    }

    /** The running tasks in the order of their start. */
    public List<TaskInfo> running() {
        return List.copyOf(running.values());
    }

    /** The agent with its tasks. */
    Survivors survivors() {
        return new Survivors(
                Map.of(AGENT, new AgentInfo(AGENT, "node-1", 5051, Resources.EMPTY, Attributes.NONE, "")),
                running.values().stream()
                        .map(task -> new FromAgent.RunningTask(
                                new FrameworkId("jobs-1"),
                                task,
                                TaskStatus.of(
                                        task.taskId(),
                                        TaskState.TASK_RUNNING,
                                        TaskStatus.Source.SOURCE_AGENT,
                                        time.now())))
                        .toList());
    }

    /** The calls of the framework. */
    public List<Call> calls() {
        return List.copyOf(calls);
    }

    /** The next task does not reach its agent. */
    public void dropNextTask() {
        dropping = true;
    }

    /** Ends a task. */
    public void end(TaskId task, TaskState state, String message) {
        running.remove(task);
        report(task, state, message);
        time.settle();
    }

    /** Reports a state without a change of the task. */
    public void report(TaskId task, TaskState state, String message) {
        Listener present = listener;
        if (present != null) {
            present.onEvent(new Event.Update(TaskStatus.of(task, state, TaskStatus.Source.SOURCE_EXECUTOR, time.now())
                    .withUuid(new UUID(1, calls.size()))
                    .because(null, message)
                    .on(AGENT)));
        }
    }

    @Override
    public Subscription subscribe(FrameworkInfo framework, Set<String> suppressedRoles, Listener subscriber) {
        listener = subscriber;
        suppressed = !suppressedRoles.isEmpty();
        subscriber.onEvent(new Event.Subscribed(new FrameworkId("jobs-1"), Duration.ofSeconds(15), "master"));
        offer();
        return new Subscription() {
            @Override
            public void call(Call call) {
                calls.add(call);
                answer(call);
            }

            @Override
            public void close() {
                listener = null;
            }
        };
    }

    private void offer() {
        Listener present = listener;
        if (!suppressed && present != null) {
            present.onEvent(new Event.Offers(List.of(new Offer(
                    new OfferId("offer-" + offers++),
                    new FrameworkId("jobs-1"),
                    AGENT,
                    "node-1",
                    Resources.UNRESERVED,
                    Resources.parse("cpus:4;mem:4096;disk:4096"),
                    Attributes.NONE))));
        }
    }

    private void answer(Call call) {
        if (call instanceof Call.Revive) {
            suppressed = false;
            offer();
        } else if (call instanceof Call.Suppress) {
            suppressed = true;
        } else if (call instanceof Call.Accept accept) {
            accept.operations().forEach(operation -> {
                for (TaskInfo task : ((Call.Operation.Launch) operation).tasks()) {
                    if (dropping) {
                        dropping = false;
                        report(task.taskId(), TaskState.TASK_DROPPED, "the offer was rescinded");
                        continue;
                    }
                    running.put(task.taskId(), task);
                    report(task.taskId(), TaskState.TASK_RUNNING, "");
                }
            });
        } else if (call instanceof Call.Kill kill && running.remove(kill.taskId()) != null) {
            report(kill.taskId(), TaskState.TASK_KILLED, "Command was killed");
        }
    }
}

package io.slipway.agent.task;

import io.slipway.agent.checkpoint.ReportRecord;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.TaskStatus.Reason;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.mesosapi.executor.ExecutorEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out what the master orders about tasks. Owner: the agent's loop. */
public final class TaskOrders {
    private static final Logger LOG = LoggerFactory.getLogger(TaskOrders.class);

    private final TaskRegistry tasks;
    private final TaskServices services;
    private final Consumer<FromAgent> master;
    private long accepted;

    /** @param master sends a message to the master; drops it without a session */
    public TaskOrders(TaskRegistry tasks, TaskServices services, Consumer<FromAgent> master) {
        this.tasks = tasks;
        this.services = services;
        this.master = master;
    }

    /** How many tasks this agent process has accepted. */
    public long accepted() {
        return accepted;
    }

    /** Accepts and starts a task, or reports why not. */
    public void run(ToAgent.Run order, AgentId agentId) {
        FrameworkInfo framework = order.framework();
        TaskInfo task = order.task();
        FrameworkId frameworkId = framework.id();
        if (frameworkId == null) {
            LOG.error("ignored the order to run task {}: its framework has no id", task.taskId());
            return;
        }
        if (tasks.find(frameworkId, task.taskId()).isPresent()) {
            LOG.info("ignored the order to run task {}: the agent already has it", task.taskId());
            return;
        }
        TaskKey key = new TaskKey(frameworkId, task.taskId());
        if (tasks.isClosing()) {
            reject(key, agentId, TaskState.TASK_DROPPED, Reason.REASON_AGENT_DISCONNECTED, "the agent is closing");
            return;
        }
        ContainerId containerId = new ContainerId(services.ids().uuid().toString());
        TaskRecord record;
        try {
            Path sandbox = sandbox(agentId, frameworkId, task, containerId);
            record = new TaskRecord(
                    framework,
                    task,
                    containerId,
                    sandbox,
                    services.loop().clock().now());
        } catch (IllegalArgumentException e) {
            reject(key, agentId, TaskState.TASK_ERROR, Reason.REASON_TASK_INVALID, String.valueOf(e.getMessage()));
            return;
        }
        accepted++;
        services.metrics().count("agent.tasks.taken");
        LOG.info("accepted task {} of {}, container {}", task.taskId(), framework.name(), containerId);
        services.events().log("task-taken", "task", task.taskId().value(), "framework", frameworkId.value());
        tasks.add(record, ReportRecord.NONE, agentId).start();
    }

    /** An executor's sandbox has its name, and its tasks have the same. */
    private Path sandbox(AgentId agent, FrameworkId framework, TaskInfo task, ContainerId container) {
        ExecutorInfo executor = task.executor();
        if (executor == null) {
            return services.sandboxes().of(agent, framework, task.taskId(), container);
        }
        return tasks.executors()
                .find(framework, executor.id())
                .filter(link -> task.isDelegated())
                .map(link -> link.own().record().sandbox())
                .orElseGet(() -> services.sandboxes()
                        .of(agent, framework, new TaskId(executor.id().value()), container));
    }

    /** Passes data to an executor. */
    public void send(ToAgent.Message message) {
        tasks.executors()
                .find(message.frameworkId(), message.executorId())
                .ifPresent(link -> link.send(new ExecutorEvent.Message(message.data())));
    }

    /** Kills a task, or reports that the agent does not have it. */
    public void kill(ToAgent.Kill order, AgentId agentId) {
        tasks.find(order.frameworkId(), order.taskId())
                .ifPresentOrElse(
                        run -> {
                            if (run.active()) {
                                run.kill(order.killPolicy());
                            }
                        },
                        () -> reject(
                                new TaskKey(order.frameworkId(), order.taskId()),
                                agentId,
                                TaskState.TASK_GONE,
                                Reason.REASON_TASK_UNKNOWN,
                                "this agent has no such task"));
    }

    /** Passes an acknowledgement to its task. */
    public void acknowledge(ToAgent.Acknowledge message) {
        tasks.find(message.frameworkId(), message.taskId()).ifPresent(run -> run.acknowledge(message.uuid()));
    }

    /** Passes secrets to the task that requested them. */
    public void receiveSecrets(ToAgent.Secrets message) {
        tasks.find(message.frameworkId(), message.taskId()).ifPresent(run -> run.receiveSecrets(message));
    }

    /** Kills all tasks of a framework that is gone, and forgets them. */
    public void shutdown(FrameworkId frameworkId) {
        LOG.info("framework {} is gone; killing its tasks", frameworkId);
        for (TaskRun run : List.copyOf(tasks.all())) {
            if (run.record().frameworkId().equals(frameworkId)) {
                tasks.killSilently(run);
            }
        }
    }

    private void reject(TaskKey key, AgentId agentId, TaskState state, Reason reason, String message) {
        TaskStatus status = TaskStatus.of(
                        key.taskId(),
                        state,
                        TaskStatus.Source.SOURCE_AGENT,
                        services.loop().clock().now())
                .because(reason, message)
                .on(agentId);
        master.accept(new FromAgent.Update(key.frameworkId(), status, state));
    }
}

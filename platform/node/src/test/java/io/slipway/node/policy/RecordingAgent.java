package io.slipway.node.policy;

import io.slipway.access.permissions.Owners;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.node.process.Distribution;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** An agent that starts nothing. It keeps what the master sends it, and reports that as running. */
final class RecordingAgent implements AgentGateway.Listener {
    final List<TaskInfo> launched = new CopyOnWriteArrayList<>();
    final Set<TaskId> killed = ConcurrentHashMap.newKeySet();
    private final AgentGateway.Session session;

    RecordingAgent(AgentGateway gateway) {
        this(gateway, "127.0.0.1", "");
    }

    /** @param attributes further ones, each after a semicolon */
    RecordingAgent(AgentGateway gateway, String host, String attributes) {
        session = gateway.open(this);
        AgentInfo info = new AgentInfo(
                null,
                host,
                5051,
                Resources.parse("cpus:1000;mem:1000000;disk:9000000;ports:[1-32000]"),
                Attributes.parse(
                        "task-isolation:full;build-images:yes;container-engine:docker;jdk:{8,11,17,21}" + attributes),
                Distribution.VERSION);
        session.send(new FromAgent.Register(info, List.of(), List.of()));
    }

    @Override
    public void onMessage(ToAgent message) {
        if (message instanceof ToAgent.Run run) {
            report(Objects.requireNonNull(run.framework().id()), run.task().taskId(), TaskState.TASK_RUNNING, "");
            launched.add(run.task());
        } else if (message instanceof ToAgent.Kill kill) {
            killed.add(kill.taskId());
            report(kill.frameworkId(), kill.taskId(), TaskState.TASK_KILLED, "");
        } else if (message instanceof ToAgent.Ping) {
            session.send(new FromAgent.Pong());
        }
    }

    private void report(FrameworkId framework, TaskId task, TaskState state, String message) {
        TaskStatus status = TaskStatus.of(
                        task,
                        state,
                        TaskStatus.Source.SOURCE_EXECUTOR,
                        Clock.system().now())
                .because(null, message);
        session.send(new FromAgent.Update(framework, status, state));
    }

    @Override
    public void onClosed(String reason) {}

    /** The tasks whose ids name this path. */
    List<TaskInfo> at(String path) {
        return launched.stream()
                .filter(task -> Owners.ofTask(task.taskId().value()).toString().equals(path))
                .toList();
    }

    /** @param number from 1 */
    TaskInfo await(String path, int number) {
        Await.until("task " + number + " of " + path, () -> at(path).size() >= number);
        return at(path).get(number - 1);
    }

    /** The user to which the master has confined a task; {@code none} if it has not. */
    String user(String path, int number) {
        return Confinement.of(await(path, number)).map(Confinement::user).orElse("none");
    }
}

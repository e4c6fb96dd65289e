package io.slipway.agent.registration;

import io.slipway.agent.AgentException;
import io.slipway.agent.identity.AgentEvents;
import io.slipway.agent.identity.AgentIdentity;
import io.slipway.agent.pressure.PressureMonitor;
import io.slipway.agent.task.TaskOrders;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.agent.task.TaskRun;
import io.slipway.agent.task.VolumeDeletion;
import io.slipway.agent.usage.UsageMonitor;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.runtime.metrics.Metrics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the agent with its tasks, and passes each message of the master to the part that handles it. Owner: the
 * agent's loop.
 */
public final class MasterMessages implements MasterConnection.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(MasterMessages.class);

    private final AgentIdentity identity;
    private final AgentEvents events;
    private final Metrics metrics;
    private final TaskRegistry tasks;
    private final TaskOrders orders;
    private final VolumeDeletion volumes;
    private final PressureMonitor pressure;
    private final UsageMonitor usage;

    /** The parts that handle the messages. */
    public MasterMessages(
            AgentIdentity identity,
            AgentEvents events,
            Metrics metrics,
            TaskRegistry tasks,
            TaskOrders orders,
            VolumeDeletion volumes,
            PressureMonitor pressure,
            UsageMonitor usage) {
        this.identity = identity;
        this.events = events;
        this.metrics = metrics;
        this.tasks = tasks;
        this.orders = orders;
        this.volumes = volumes;
        this.pressure = pressure;
        this.usage = usage;
    }

    @Override
    public boolean isReady() {
        return identity.id() != null || tasks.all().stream().noneMatch(TaskRun::active);
    }

    @Override
    public FromAgent.Register register() {
        List<FromAgent.RunningTask> running = new ArrayList<>();
        Map<FrameworkId, FrameworkInfo> frameworks = new LinkedHashMap<>();
        for (TaskRun run : tasks.all()) {
            if (!run.isSilent()) {
                running.add(run.running());
                frameworks.put(run.record().frameworkId(), run.record().framework());
            }
        }
        return new FromAgent.Register(identity.info(), running, List.copyOf(frameworks.values()));
    }

    @Override
    public void registered(ToAgent.Registered message) {
        identity.assign(message.agentId());
        LOG.info("registered as agent {}", message.agentId());
        events.record("session-opened");
        pressure.connected();
        tasks.connected();
        usage.connected();
    }

    @Override
    public void disconnected(String reason) {
        events.record("session-lost", "reason", reason);
        tasks.disconnected();
    }

    @Override
    public void refused(String reason) {
        events.record("session-refused", "reason", reason);
        identity.registered()
                .completeExceptionally(
                        new AgentException("the master refuses the agent " + events.hostname() + ": " + reason, null));
    }

    @Override
    public void gone(String reason) {
        LOG.warn("killing all tasks and giving up the agent's id; persistent volumes stay: {}", reason);
        events.record("agent-given-up", "reason", reason);
        metrics.count("agent.gone");
        identity.giveUp();
        tasks.killAllSilently();
    }

    @Override
    public void message(ToAgent message) {
        @Nullable AgentId id = identity.id();
        if (id == null) {
            LOG.warn("ignored {}: the agent has no id yet", message);
        } else if (message instanceof ToAgent.Run run) {
            orders.run(run, id);
        } else if (message instanceof ToAgent.Kill kill) {
            orders.kill(kill, id);
        } else if (message instanceof ToAgent.Acknowledge acknowledge) {
            orders.acknowledge(acknowledge);
        } else if (message instanceof ToAgent.Secrets secrets) {
            orders.receiveSecrets(secrets);
        } else if (message instanceof ToAgent.Message sent) {
            orders.send(sent);
        } else if (message instanceof ToAgent.ShutdownFramework shutdown) {
            orders.shutdown(shutdown.frameworkId());
        } else if (message instanceof ToAgent.DestroyVolumes destroy) {
            volumes.delete(destroy.frameworkId(), destroy.persistenceIds());
        } else {
            LOG.warn("ignored {}: this version does not support it", message);
        }
    }
}

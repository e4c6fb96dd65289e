package io.slipway.master;

import io.slipway.allocator.Allocator;
import io.slipway.allocator.Quota;
import io.slipway.master.agents.Agent;
import io.slipway.master.agents.AgentTable;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.frameworks.FrameworkTable;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.journal.Maintenance;
import io.slipway.master.journal.Registry;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.master.offers.OfferTable;
import io.slipway.master.offers.OpenOffer;
import io.slipway.master.tasks.Task;
import io.slipway.master.tasks.TaskTable;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.LaunchGuard;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.runtime.metrics.Metrics;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The state that the parts of {@link MasterCore} share during one leadership. */
final class State {
    private static final long SPREAD_MAX_MS = 300_000;

    final MasterConfig config;
    final Metrics metrics;
    final Registry registry;
    final String masterId;
    final Moment begin;
    final AgentTable agents;
    final FrameworkTable frameworks = new FrameworkTable();
    final OfferTable offers = new OfferTable();
    final TaskTable tasks = new TaskTable();
    final Allocator allocator;
    final NodePools pools = new NodePools(this);
    final OfferRounds rounds = new OfferRounds(this);
    final PreemptibleTasks preemptible = new PreemptibleTasks(this);
    /** Agents that operators deactivated or drain. */
    final Map<AgentId, Deactivation> deactivations;
    /** Why the agent at an address gets no tasks; see {@link AddressCheck}. */
    final Map<String, String> addressProblems = new HashMap<>();
    /** The quotas that operators set. */
    final Map<String, Quota> quotas;
    /** The weights of roles: those that operators set, and for other roles those of the settings. */
    final Map<String, Double> weights;

    /** What operations have made of the resources of agents: reservations, claims and volumes. */
    final Map<AgentId, Resources> converted;

    /** The maintenance that operators have planned. */
    Maintenance maintenance;

    /** Whether a drain is killing a task. */
    Predicate<Task> endedByDrain = task -> false;

    /** Returns the value of a secret by its path. */
    final Function<String, Optional<String>> secrets;

    final LaunchGuard guard;
    final AgentTrust trust;
    final LaunchSeals seals = new LaunchSeals(this);
    final Outbox out = new Outbox();
    final Map<TaskState, Long> tasksEnded = new EnumMap<>(TaskState.class);
    private long offersMade;
    private long frameworksMade;
    private long agentsMade;
    private long foldersMade;

    State(
            MasterConfig config,
            Metrics metrics,
            Registry registry,
            Function<String, Optional<String>> secrets,
            LaunchGuard guard,
            AgentTrust trust,
            String masterId,
            Moment begin) {
        this.secrets = secrets;
        this.guard = guard;
        this.trust = trust;
        this.config = config;
        this.metrics = metrics;
        this.registry = registry;
        this.masterId = masterId;
        this.begin = begin;
        this.agents = new AgentTable(registry.admitted());
        this.deactivations = new TreeMap<>(registry.deactivations());
        this.quotas = new TreeMap<>(registry.quotas());
        this.allocator = new Allocator(config.allocator());
        allocator.setQuotas(quotas);
        this.weights = new TreeMap<>(config.allocator().weights());
        weights.putAll(registry.weights());
        allocator.setWeights(weights);
        this.maintenance = registry.maintenance();
        this.converted = new TreeMap<>(registry.converted());
        registry.admitted().forEach((id, info) -> allocator.expectAgent(id.value(), info.resources()));
        registry.frameworks().forEach((id, info) -> expect(id, info, begin));
    }

    /** Adds a framework that is not connected, and waits for it to resubscribe. */
    Framework expect(FrameworkId id, FrameworkInfo info, Moment moment) {
        Framework framework = new Framework(id, info, moment.now());
        Duration failoverTimeout = longer(info.failoverTimeout(), config.reregisterTimeout());
        framework.disconnect(moment.now(), moment.nanos() + nanos(failoverTimeout));
        frameworks.add(framework);
        share(framework);
        return framework;
    }

    /** Registers a framework with the allocator. */
    void share(Framework framework) {
        pools.frameworkChanged();
        FrameworkInfo info = framework.info();
        boolean gpuAware = info.capabilities().contains(FrameworkInfo.Capability.GPU_RESOURCES);
        allocator.putFramework(framework.id().value(), Set.copyOf(info.roles()), framework.suppressed(), gpuAware);
        allocator.setBorrowing(
                framework.id().value(), info.capabilities().contains(FrameworkInfo.Capability.REVOCABLE_RESOURCES));
        allocator.setFrameworkActive(framework.id().value(), framework.isConnected());
    }

    /**
     * The time over which agents spread their reconnections after losing their sessions. It grows with the number of
     * agents, so that at most a thousand reconnect per second.
     */
    Duration spread() {
        long number = (long) agents.registered().size() + agents.awaited().size();
        return Duration.ofMillis(Math.min(number, SPREAD_MAX_MS));
    }

    /** The agent, if it is registered and connected. */
    @Nullable
    Agent connected(AgentId id) {
        Agent agent = agents.find(id);
        return agent != null && agent.isConnected() ? agent : null;
    }

    /** Sends a kill, and keeps it for the agent's later sessions: it may have none now, or lose this one. */
    void kill(Task task, @Nullable KillPolicy policy) {
        tasks.put(task.withKill(new Task.Kill(policy)));
        Agent agent = connected(task.agentId());
        if (agent != null) {
            out.send(agent, new ToAgent.Kill(task.frameworkId(), task.id(), policy));
        }
    }

    Resources converted(AgentId agent) {
        return converted.getOrDefault(agent, Resources.EMPTY);
    }

    void setConverted(AgentId agent, Resources resources) {
        converted.compute(agent, (id, before) -> resources.isEmpty() ? null : resources);
        out.record(new RegistryRecord.ResourcesConverted(agent, resources));
    }

    /** The resources of an agent with its reservations and volumes. These stay even if its settings give less now. */
    Resources total(AgentInfo agent) {
        Resources changed = converted(Objects.requireNonNull(agent.id()));
        return changed.isEmpty()
                ? agent.resources()
                : agent.resources().without(changed.map(Resource::asConfigured)).plus(changed);
    }

    /** What no task of an agent uses once these have ended. */
    Resources unused(Agent agent, Collection<Task> ended) {
        Resources used = Resources.EMPTY;
        for (Task task : tasks.on(agent.id())) {
            if (!task.state().terminal() && !ended.contains(task)) {
                used = used.plus(task.info().resources());
            }
        }
        return total(agent.info()).without(used);
    }

    /** What is neither used nor offered on an agent. */
    Resources unoffered(Agent agent) {
        Resources free = unused(agent, List.of());
        for (OpenOffer open : offers.of(agent.id())) {
            free = free.without(open.offer().resources());
        }
        return free;
    }

    String newVolumeFolder() {
        return masterId + "-V" + foldersMade++;
    }

    OfferId newOfferId() {
        return new OfferId(masterId + "-O" + offersMade++);
    }

    FrameworkId newFrameworkId() {
        return new FrameworkId(masterId + "-" + String.format("%04d", frameworksMade++));
    }

    AgentId newAgentId() {
        return new AgentId(masterId + "-S" + agentsMade++);
    }

    /** A duration in nanoseconds, limited to about 100 years. */
    static long nanos(Duration duration) {
        return duration.compareTo(Duration.ofDays(36_500)) > 0
                ? Duration.ofDays(36_500).toNanos()
                : duration.toNanos();
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) >= 0 ? a : b;
    }
}

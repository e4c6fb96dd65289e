package io.slipway.master.journal;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.allocator.Quota;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.replication.Core;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The master's durable state. Owned by the master's loop. */
public final class Registry implements Core<RegistryRecord> {
    /** How many ids of ended frameworks are kept, so that they cannot be used again. */
    static final int ENDED_MAX = 1000;

    /** How many ids of removed agents are kept, so that they cannot be used again. */
    static final int GONE_MAX = 10_000;

    private final TreeMap<AgentId, AgentInfo> admitted = new TreeMap<>();
    private final TreeMap<AgentId, Unreachable> unreachable = new TreeMap<>();
    private final TreeMap<AgentId, Deactivation> deactivations = new TreeMap<>();
    private final LinkedHashSet<AgentId> gone = new LinkedHashSet<>();
    private final TreeMap<FrameworkId, FrameworkInfo> frameworks = new TreeMap<>();
    private final LinkedHashSet<FrameworkId> ended = new LinkedHashSet<>();
    private final TreeMap<String, Quota> quotas = new TreeMap<>();
    private final TreeMap<String, Double> weights = new TreeMap<>();
    private final TreeMap<AgentId, Resources> converted = new TreeMap<>();

    /** Only stored: release 0.4.0 believes these agents about tasks without a seal. */
    private final TreeSet<AgentId> unsealed = new TreeSet<>();

    private Optional<String> launchKey = Optional.empty();
    private Maintenance maintenance = Maintenance.NONE;

    /**
     * An unreachable agent.
     *
     * @param info its latest registration
     * @param since when it was marked as unreachable
     */
    public record Unreachable(@JsonProperty("agent") AgentInfo info, Instant since) {}

    /** The agents of the cluster that are not unreachable, with their ids. */
    public SortedMap<AgentId, AgentInfo> admitted() {
        return Collections.unmodifiableSortedMap(admitted);
    }

    /** The unreachable agents. */
    public SortedMap<AgentId, Unreachable> unreachable() {
        return Collections.unmodifiableSortedMap(unreachable);
    }

    /** The agents that operators deactivated or drain. */
    public SortedMap<AgentId, Deactivation> deactivations() {
        return Collections.unmodifiableSortedMap(deactivations);
    }

    /** Whether an agent with this id was removed. Its tasks were reported as gone, so it cannot return with them. */
    public boolean isGone(AgentId id) {
        return gone.contains(id);
    }

    /** The frameworks that have not ended, with their ids. */
    public SortedMap<FrameworkId, FrameworkInfo> frameworks() {
        return Collections.unmodifiableSortedMap(frameworks);
    }

    /** Whether a framework with this id has ended. */
    public boolean isEnded(FrameworkId id) {
        return ended.contains(id);
    }

    /** The roles with a quota. */
    public SortedMap<String, Quota> quotas() {
        return Collections.unmodifiableSortedMap(quotas);
    }

    /** The weights that operators have set, by role. */
    public SortedMap<String, Double> weights() {
        return Collections.unmodifiableSortedMap(weights);
    }

    /** The reservations, claims and volumes of the agents that have any. */
    public SortedMap<AgentId, Resources> converted() {
        return Collections.unmodifiableSortedMap(converted);
    }

    /** The maintenance that operators have planned. */
    public Maintenance maintenance() {
        return maintenance;
    }

    /** The key for the seals of tasks; empty while they get none. */
    public Optional<String> launchKey() {
        return launchKey;
    }

    @Override
    public void apply(RegistryRecord record) {
        switch (record) {
            case RegistryRecord.AgentAdmitted agent -> {
                AgentId id = id(agent.info());
                unreachable.remove(id);
                admitted.put(id, agent.info());
            }
            case RegistryRecord.AgentUnreachable agent -> {
                AgentInfo info = admitted.remove(agent.agentId());
                if (info != null) {
                    unreachable.put(agent.agentId(), new Unreachable(info, agent.since()));
                }
            }
            case RegistryRecord.AgentDeactivation agent -> {
                if (agent.deactivation() == null) {
                    deactivations.remove(agent.agentId());
                } else {
                    deactivations.put(agent.agentId(), agent.deactivation());
                }
            }
            case RegistryRecord.AgentRemoved agent -> {
                admitted.remove(agent.agentId());
                unreachable.remove(agent.agentId());
                deactivations.remove(agent.agentId());
                converted.remove(agent.agentId());
                unsealed.remove(agent.agentId());
                bar(gone, agent.agentId(), GONE_MAX);
            }
            case RegistryRecord.FrameworkAdmitted framework -> frameworks.put(id(framework.info()), framework.info());
            case RegistryRecord.FrameworkRemoved framework -> {
                frameworks.remove(framework.frameworkId());
                bar(ended, framework.frameworkId(), ENDED_MAX);
            }
            case RegistryRecord.QuotasChanged changed -> {
                quotas.putAll(changed.quotas());
                quotas.values().removeIf(Quota::isNone);
            }
            case RegistryRecord.ResourcesConverted changed ->
                converted.compute(
                        changed.agentId(), (id, before) -> changed.converted().isEmpty() ? null : changed.converted());
            case RegistryRecord.WeightsChanged changed -> weights.putAll(changed.weights());
            case RegistryRecord.MaintenanceChanged changed -> maintenance = changed.maintenance();
            case RegistryRecord.SealingBegan began -> {
                launchKey = Optional.of(began.key());
                unsealed.addAll(began.unsealed());
            }
            case RegistryRecord.AgentSealed agent -> unsealed.remove(agent.agentId());
        }
    }

    @Override
    public byte[] encode(RegistryRecord record) {
        return RegistryJson.CODEC.encode(record);
    }

    @Override
    public RegistryRecord decode(byte[] bytes) {
        return RegistryJson.CODEC.decode(bytes, RegistryRecord.class);
    }

    @Override
    public byte[] snapshot() {
        return frozen().get();
    }

    @Override
    public Supplier<byte[]> frozen() {
        RegistryJson.Contents contents = new RegistryJson.Contents(
                List.copyOf(admitted.values()),
                List.copyOf(unreachable.values()),
                new TreeMap<>(deactivations),
                List.copyOf(gone),
                List.copyOf(frameworks.values()),
                List.copyOf(ended),
                new TreeMap<>(quotas),
                new TreeMap<>(weights),
                Optional.of(maintenance).filter(planned -> !planned.equals(Maintenance.NONE)),
                new TreeMap<>(converted),
                launchKey.map(key -> new RegistryRecord.SealingBegan(key, List.copyOf(unsealed))));
        return () -> RegistryJson.CODEC.encode(contents);
    }

    @Override
    public void restore(byte[] snapshot) {
        admitted.clear();
        unreachable.clear();
        deactivations.clear();
        gone.clear();
        frameworks.clear();
        ended.clear();
        quotas.clear();
        weights.clear();
        converted.clear();
        unsealed.clear();
        launchKey = Optional.empty();
        maintenance = Maintenance.NONE;
        if (snapshot.length == 0) {
            return;
        }
        RegistryJson.Contents contents = RegistryJson.CODEC.decode(snapshot, RegistryJson.Contents.class);
        contents.admitted().forEach(info -> admitted.put(id(info), info));
        contents.unreachable().forEach(agent -> unreachable.put(id(agent.info()), agent));
        deactivations.putAll(contents.deactivations());
        gone.addAll(contents.gone());
        contents.frameworks().forEach(info -> frameworks.put(id(info), info));
        ended.addAll(contents.ended());
        quotas.putAll(contents.quotas());
        weights.putAll(contents.weights());
        converted.putAll(contents.converted());
        contents.sealing().ifPresent(this::apply);
        maintenance = contents.maintenance().orElse(Maintenance.NONE);
    }

    private static <T> void bar(Set<T> barred, T id, int most) {
        barred.add(id);
        while (barred.size() > most) {
            barred.remove(barred.iterator().next());
        }
    }

    private static AgentId id(AgentInfo info) {
        AgentId id = info.id();
        if (id == null) {
            throw new IllegalArgumentException("agent " + info.hostname() + " was recorded without an id");
        }
        return id;
    }

    private static FrameworkId id(FrameworkInfo info) {
        FrameworkId id = info.id();
        if (id == null) {
            throw new IllegalArgumentException("framework " + info.name() + " was recorded without an id");
        }
        return id;
    }
}

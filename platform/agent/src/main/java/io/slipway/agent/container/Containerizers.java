package io.slipway.agent.container;

import io.slipway.agent.staging.ForeignFiles;
import io.slipway.mesosapi.AgentFeature;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.agent.TaskNetworks;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The containerizers of an agent, one for each kind of container that it supports. Thread-safe. */
public final class Containerizers implements AutoCloseable {
    private final Map<ContainerKind, Containerizer> byKind = new EnumMap<>(ContainerKind.class);

    private final TaskNetworks cluster;

    /** @param byKind closed with this */
    public Containerizers(Map<ContainerKind, Containerizer> byKind) {
        this(byKind, TaskNetworks.NONE);
    }

    /** The same on an agent that can have the container network. */
    public Containerizers(Map<ContainerKind, Containerizer> byKind, TaskNetworks cluster) {
        this.byKind.putAll(byKind);
        this.cluster = cluster;
    }

    /** Returns the container network. */
    public TaskNetworks cluster() {
        return cluster;
    }

    /**
     * The containerizer for containers of {@code kind}.
     *
     * @throws LaunchException when this agent does not support the kind
     */
    public Containerizer of(ContainerKind kind) {
        @Nullable Containerizer containerizer = byKind.get(kind);
        if (containerizer == null) {
            throw new LaunchException("this agent does not support containers of kind '" + kind
                    + "'; run the task on an agent that does, or choose another kind");
        }
        return containerizer;
    }

    /** Stops a container of unknown kind. See {@link Containerizer#stopUnknown}. */
    public void stopUnknown(ContainerId id, Path records) {
        byKind.values().forEach(containerizer -> containerizer.stopUnknown(id, records));
    }

    /** Removes what is left of containers other than {@code known}. See {@link Containerizer#removeOrphans}. */
    public void removeOrphans(Set<ContainerId> known) {
        byKind.values().forEach(containerizer -> containerizer.removeOrphans(known));
    }

    /** Why the agent's engine can start no container now. Blocks. */
    public Optional<String> fault() {
        return byKind.values().stream()
                .flatMap(one -> one.fault().stream())
                .findFirst()
                .or(cluster::fault);
    }

    /** The images of the agent's engine; empty without one. */
    public Optional<ImageCatalog> catalog() {
        return byKind.values().stream().flatMap(one -> one.catalog().stream()).findFirst();
    }

    /** @throws LaunchException when this agent has no engine */
    public ProcessNetworks networks() {
        return byKind.values().stream()
                .flatMap(one -> one.networks().stream())
                .findFirst()
                .orElseThrow(() -> new LaunchException("this agent " + AgentFeature.PROCESS_NETWORKS.lack()));
    }

    /** The volumes of the agent's engine; empty without one. */
    public Optional<EngineVolumes> volumes() {
        return byKind.values().stream().flatMap(one -> one.volumes().stream()).findFirst();
    }

    /** Access to what containers have written. */
    public ForeignFiles files() {
        return byKind.values().stream()
                .flatMap(one -> one.files().stream())
                .findFirst()
                .orElse(ForeignFiles.NONE);
    }

    /** What limits and isolates the containers here, for people. */
    public String isolation() {
        return byKind.values().stream().map(Containerizer::isolation).collect(Collectors.joining("; "));
    }

    /** Closes all containerizers. The containers keep running. */
    @Override
    public void close() {
        byKind.values().forEach(Containerizer::close);
    }
}

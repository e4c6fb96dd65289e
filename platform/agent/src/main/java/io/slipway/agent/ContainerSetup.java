package io.slipway.agent;

import io.slipway.agent.container.ContainerKind;
import io.slipway.agent.container.Containerizers;
import io.slipway.agent.container.GroupNames;
import io.slipway.agent.container.ResolverFile;
import io.slipway.agent.container.docker.DockerContainerizer;
import io.slipway.agent.container.docker.DockerSettings;
import io.slipway.agent.container.docker.EngineMachine;
import io.slipway.agent.container.docker.EngineSockets;
import io.slipway.agent.container.docker.SharedGateway;
import io.slipway.agent.container.process.NodeFolders;
import io.slipway.agent.container.process.ProcessContainerizer;
import io.slipway.agent.container.process.ProcessSettings;
import io.slipway.agent.container.process.TaskIsolation;
import io.slipway.agent.jdk.MachineJdks;
import io.slipway.agent.logs.TaskOutputs;
import io.slipway.agent.machine.NetworkFolders;
import io.slipway.agent.volume.Volumes;
import io.slipway.mesosapi.AgentFeature;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.resources.Attributes;
import io.slipway.resources.Value;
import io.slipway.runtime.loop.EventLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of containers that an agent supports.
 *
 * @param state a folder to which only the agent has access
 * @param socket of the container engine; null without one
 */
record ContainerSetup(
        AgentConfig config,
        Path state,
        TaskIsolation isolation,
        @Nullable Path socket) {
    /** Looks for an engine, and tries how tasks can be isolated. Blocks. */
    static ContainerSetup of(
            AgentConfig config, Path state, Map<String, String> environment, NodeFolders node, MachineJdks jdks)
            throws IOException {
        TaskIsolation isolation = TaskIsolation.detect(
                config.work(),
                node.plus(Volumes.of(config.work(), config.resources()).foldersOnDisks(), jdks.folders()));
        AgentConfig.Docker docker = config.docker();
        if (!docker.enabled()) {
            return new ContainerSetup(config, state, isolation, null);
        }
        return new ContainerSetup(
                config,
                state,
                isolation,
                docker.socket() != null
                        ? docker.socket()
                        : EngineSockets.find(environment, state).orElse(null));
    }

    /** The agent's variables; where it resolves the cluster's names, with the domains that it searches. Blocks. */
    Map<String, String> withSearchDomains(Map<String, String> environment) throws IOException {
        Map<String, String> all = new HashMap<>(environment);
        if (!config.docker().nameServers().isEmpty()) {
            all.putIfAbsent(GroupNames.SEARCH_VARIABLE, String.join(" ", ResolverFile.values("search|domain")));
        }
        return all;
    }

    /** These attributes, that of the isolation, and {@link TaskInfo#ENGINE_ATTRIBUTE}. */
    Attributes describe(Attributes given) {
        Attributes attributes = AgentFeature.PROCESS_VOLUMES.describe(given, isolation.canMount() && socket != null);
        attributes = AgentFeature.PROCESS_MOUNTS.describe(attributes, isolation.canMount());
        attributes = AgentFeature.BUILD_IMAGES.describe(attributes, isolation.canBuildImages());
        attributes = AgentFeature.PROCESS_NETWORKS.describe(attributes, socket != null && isolation.canEnterNetworks());
        attributes = NetworkFolders.describe(attributes);
        for (String name : AgentFeature.OF_ALL) {
            attributes = attributes.with(name, new Value.Text(AgentFeature.YES));
        }
        if (config.containers().enforceDisk()) {
            attributes = attributes.with(AgentInfo.ENFORCE_DISK_ATTRIBUTE, new Value.Text(AgentFeature.YES));
        }
        if (socket != null) {
            attributes = EngineMachine.describe(attributes, socket);
        }
        return isolation
                .describe(attributes)
                .with(TaskInfo.ENGINE_ATTRIBUTE, new Value.Text(socket == null ? "none" : "docker"));
    }

    /**
     * Blocks.
     *
     * @param name of the agent; unique on the machine
     */
    Containerizers open(
            String name,
            TaskOutputs outputs,
            EventLoop loop,
            Executor blocking,
            Optional<SharedGateway> gateway,
            TaskNetworks cluster)
            throws IOException {
        AgentConfig.Containment containment = config.containers();
        ProcessSettings settings = new ProcessSettings(
                config.work(),
                name,
                containment.controlGroups(),
                containment.capCpu(),
                containment.maxProcesses(),
                containment.logBytes(),
                containment.logFiles());
        ProcessContainerizer processes = new ProcessContainerizer(settings, isolation, loop, blocking);
        if (socket == null) {
            return new Containerizers(Map.of(ContainerKind.PROCESS, processes), cluster);
        }
        DockerSettings docker = new DockerSettings(
                socket,
                state,
                name,
                config.hostname(),
                config.docker().logins(),
                config.docker().pullStall(),
                config.docker().nameServers(),
                config.docker().publishAt(),
                new DockerSettings.Limits(
                        containment.controlGroups(),
                        containment.capCpu(),
                        containment.maxProcesses(),
                        containment.logBytes(),
                        containment.logFiles()));
        return new Containerizers(
                Map.of(
                        ContainerKind.PROCESS,
                        processes,
                        ContainerKind.DOCKER,
                        new DockerContainerizer(docker, loop, processes, outputs, gateway, cluster)),
                cluster);
    }
}

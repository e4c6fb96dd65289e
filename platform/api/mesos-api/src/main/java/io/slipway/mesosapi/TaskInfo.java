package io.slipway.mesosapi;

import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A task to launch.
 *
 * @param name a display name
 * @param taskId unique in the framework
 * @param agentId the agent that runs it
 * @param resources the resources it uses of the accepted offers
 * @param command its command
 * @param volumes persistent volumes, created on first use
 * @param healthCheck run by the agent
 * @param killPolicy how it is killed; null for {@link KillPolicy#DEFAULT}
 * @param discovery for service discovery
 * @param labels any labels
 * @param role the role to which its resources are allocated
 * @param container its container; null for a plain process in its sandbox
 * @param group the tasks that start and end with it; null for a single task
 * @param options checks, limits and settings of the kernel
 * @param executor the program that gets the task; null if the agent runs its command
 * @param data for the executor
 */
public record TaskInfo(
        String name,
        TaskId taskId,
        AgentId agentId,
        Resources resources,
        CommandInfo command,
        List<PersistentVolume> volumes,
        @Nullable HealthCheck healthCheck,
        @Nullable KillPolicy killPolicy,
        @Nullable DiscoveryInfo discovery,
        Map<String, String> labels,
        String role,
        @Nullable ContainerInfo container,
        @Nullable TaskGroup group,
        TaskOptions options,
        @Nullable ExecutorInfo executor,
        Bytes data) {

    /**
     * The label with the Java versions that a task supports, such as {@code 11-17}, {@code 17-} or {@code 21}. The
     * agent selects its newest JDK in that range and sets {@code JAVA_HOME}.
     */
    public static final String JDK_LABEL = "SLIPWAY_JDK";

    /** The label of tasks that run on every node. A drain ends them after the other tasks of their agent. */
    public static final String EVERY_NODE_LABEL = "SLIPWAY_EVERY_NODE";

    /** The label of a task that ends by itself, so that a drain may wait for it. Its value is a name for people. */
    public static final String FINISHES_LABEL = "SLIPWAY_FINISHES";

    /** The label that all releases of the package {@code jenkins-agents} give to build agents. */
    public static final String BUILD_AGENT_LABEL = "JENKINS_CONTROLLER";

    /**
     * If a task has this label, with any value, the agent always sets {@code SLIPWAY_URL} to its own endpoint for
     * tasks. For frameworks that run as tasks and only know the endpoint of their own agent.
     */
    public static final String DOOR_LABEL = "SLIPWAY_DOOR";

    /** With the value {@code true}, the label of a process that builds images, with {@link SubordinateIds}. */
    public static final String BUILD_IMAGES_LABEL = "SLIPWAY_BUILD_IMAGES";

    /** The agent attribute (a set) with the major versions of the agent's JDKs. */
    public static final String JDK_ATTRIBUTE = "jdk";

    /** The agent attribute (a set) with further major versions of Java, which the agent fetches for a task. */
    public static final String JDK_FETCH_ATTRIBUTE = "jdk_fetch";

    /** The agent attribute that is {@code docker} if the agent runs container images, else {@code none} or missing. */
    public static final String ENGINE_ATTRIBUTE = "container-engine";

    /** The attribute that the master adds to offers while the engine of their agent does not answer. */
    public static final String ENGINE_DOWN_ATTRIBUTE = "container-engine-down";

    /** How the names of the images begin that no registry has, because each agent builds them for a package. */
    public static final String BUILT_IMAGES = "localhost/slipway/";

    /** With the value {@code true}, the label of an app whose tasks are not replaced after the exit code 0. */
    public static final String MAY_END_LABEL = "SLIPWAY_MAY_END";

    /** Copies the collections. */
    public TaskInfo {
        volumes = List.copyOf(volumes);
        labels = Map.copyOf(labels);
    }

    /** A task without options and executor. */
    public TaskInfo(
            String name,
            TaskId taskId,
            AgentId agentId,
            Resources resources,
            CommandInfo command,
            List<PersistentVolume> volumes,
            @Nullable HealthCheck healthCheck,
            @Nullable KillPolicy killPolicy,
            @Nullable DiscoveryInfo discovery,
            Map<String, String> labels,
            String role,
            @Nullable ContainerInfo container,
            @Nullable TaskGroup group) {
        this(
                name,
                taskId,
                agentId,
                resources,
                command,
                volumes,
                healthCheck,
                killPolicy,
                discovery,
                labels,
                role,
                container,
                group,
                TaskOptions.NONE,
                null,
                Bytes.NONE);
    }

    /** A single plain process. */
    public TaskInfo(
            String name,
            TaskId taskId,
            AgentId agentId,
            Resources resources,
            CommandInfo command,
            List<PersistentVolume> volumes,
            @Nullable HealthCheck healthCheck,
            @Nullable KillPolicy killPolicy,
            @Nullable DiscoveryInfo discovery,
            Map<String, String> labels,
            String role) {
        this(
                name,
                taskId,
                agentId,
                resources,
                command,
                volumes,
                healthCheck,
                killPolicy,
                discovery,
                labels,
                role,
                null,
                null);
    }

    /** A copy with another role. */
    public TaskInfo withRole(String other) {
        return copy(resources, command, other, container, group, options);
    }

    /** A copy with other resources. */
    public TaskInfo withResources(Resources other) {
        return copy(other, command, role, container, group, options);
    }

    /** A copy with another command. */
    public TaskInfo withCommand(CommandInfo other) {
        return copy(resources, other, role, container, group, options);
    }

    /** A copy with another container. */
    public TaskInfo in(@Nullable ContainerInfo other) {
        return copy(resources, command, role, other, group, options);
    }

    /** A copy with these mounts in addition. */
    public TaskInfo mounting(List<ContainerInfo.Mount> more) {
        ContainerInfo own = Objects.requireNonNullElse(container, ContainerInfo.of(List.of()));
        return more.isEmpty()
                ? this
                : copy(
                        resources,
                        command,
                        role,
                        own.withMounts(Stream.concat(own.mounts().stream(), more.stream())
                                .toList()),
                        group,
                        options);
    }

    /** The named volumes that it mounts. */
    public List<ContainerInfo.Source.Named> namedVolumes() {
        return Stream.ofNullable(container)
                .flatMap(own -> own.mounts().stream())
                .map(ContainerInfo.Mount::source)
                .filter(ContainerInfo.Source.Named.class::isInstance)
                .map(ContainerInfo.Source.Named.class::cast)
                .toList();
    }

    /** A copy with other options. */
    public TaskInfo with(TaskOptions other) {
        return copy(resources, command, role, container, group, other);
    }

    /** A copy with other labels. */
    public TaskInfo withLabels(Map<String, String> others) {
        return new TaskInfo(
                name,
                taskId,
                agentId,
                resources,
                command,
                volumes,
                healthCheck,
                killPolicy,
                discovery,
                others,
                role,
                container,
                group,
                options,
                executor,
                data);
    }

    /** A copy that an executor gets. */
    public TaskInfo by(ExecutorInfo other, Bytes given) {
        return new TaskInfo(
                name,
                taskId,
                agentId,
                resources,
                command,
                volumes,
                healthCheck,
                killPolicy,
                discovery,
                labels,
                role,
                container,
                group,
                options,
                other,
                given);
    }

    /** The paths of the secrets that its own process gets, each once. */
    public List<String> ownSecretPaths() {
        return Stream.concat(
                        command.secrets().paths(), options.files().stream().flatMap(file -> file.secrets().stream()))
                .distinct()
                .toList();
    }

    /** The paths of its secrets, and of those of its executor. */
    public List<String> secretPaths() {
        return executor == null
                ? ownSecretPaths()
                : Stream.concat(
                                ownSecretPaths().stream(),
                                executor.command().secrets().paths())
                        .toList();
    }

    /** Whether it is the task that runs an executor, see {@link ExecutorId}. */
    public boolean runsExecutor() {
        return executor != null && ExecutorId.runBy(taskId).isPresent();
    }

    /** Whether an executor gets it, so that it has no process of its own. */
    public boolean isDelegated() {
        return executor != null && !runsExecutor();
    }

    /** A copy as part of a group. */
    public TaskInfo of(@Nullable TaskGroup other) {
        return copy(resources, command, role, container, other, options);
    }

    private TaskInfo copy(
            Resources resources,
            CommandInfo command,
            String role,
            @Nullable ContainerInfo container,
            @Nullable TaskGroup group,
            TaskOptions options) {
        return new TaskInfo(
                name,
                taskId,
                agentId,
                resources,
                command,
                volumes,
                healthCheck,
                killPolicy,
                discovery,
                labels,
                role,
                container,
                group,
                options,
                executor,
                data);
    }

    /** Whether it has the label {@link #BUILD_IMAGES_LABEL}. */
    public boolean buildsImages() {
        return "true".equals(labels.get(BUILD_IMAGES_LABEL));
    }
}

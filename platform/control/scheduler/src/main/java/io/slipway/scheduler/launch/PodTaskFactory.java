package io.slipway.scheduler.launch;

import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.Fetch;
import io.slipway.marathonapi.PodContainer;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodDefinition.PodVolume;
import io.slipway.marathonapi.Timestamps;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.PodTask;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the tasks of a pod's instances, one per container.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/pods.html">Marathon: pods</a>
 */
final class PodTaskFactory {
    private static final String HIDDEN = ".volume-";

    private final PodDefinition pod;
    private final Map<String, String> digests;

    /** @param digests of the images that this version has run */
    PodTaskFactory(PodDefinition pod, Map<String, String> digests) {
        this.digests = digests;
        this.pod = pod;
    }

    /** The initial state of the tasks in the scheduler. */
    List<PodTask> staging(Instant now) {
        return pod.containers().stream()
                .map(container -> PodTask.staging(container.name(), container.healthCheck() != null, now))
                .toList();
    }

    /**
     * Creates the tasks of one instance. The resources that they share, which are the ports, the persistent
     * volumes and those of the executor, are charged to the first task.
     *
     * @param spec the values of this instance; its resources are the total of all tasks
     */
    List<TaskInfo> tasks(Instance instance, TaskSpec spec) {
        List<TaskId> ids = pod.containers().stream()
                .map(container -> instance.id().task(container.name(), instance.incarnation()))
                .toList();
        TaskGroup group = new TaskGroup(instance.id().value() + "." + instance.incarnation(), ids);
        Resources left = spec.resources();
        List<Resources> shares = new ArrayList<>();
        for (PodContainer container : pod.containers().subList(1, ids.size())) {
            Resources share = left.take(
                    pod.scheduling().revocable() ? Revocable.of(container.resources()) : container.resources());
            left = left.minus(share);
            shares.add(share);
        }
        shares.add(0, left);
        Map<String, String> shared = environment(spec);
        List<TaskInfo> tasks = new ArrayList<>();
        int port = 0;
        for (int i = 0; i < ids.size(); i++) {
            PodContainer container = pod.containers().get(i);
            List<Integer> ports =
                    spec.ports().subList(port, port + container.endpoints().size());
            port += ports.size();
            tasks.add(task(container, ids.get(i), spec, shares.get(i), shared, ports)
                    .of(group));
        }
        return tasks;
    }

    private TaskInfo task(
            PodContainer container,
            TaskId id,
            TaskSpec spec,
            Resources resources,
            Map<String, String> shared,
            List<Integer> ports) {
        Map<String, String> labels = new LinkedHashMap<>(pod.labels());
        labels.putAll(container.labels());
        Double grace = container.killGracePeriodSeconds();
        return new TaskInfo(
                container.name(),
                id,
                spec.agentId(),
                resources,
                command(container, id, shared),
                container.equals(pod.containers().get(0)) ? hidden(spec.volumes()) : List.of(),
                healthCheck(container, ports),
                grace == null ? null : new KillPolicy(Duration.ofMillis(Math.round(grace * 1000))),
                discovery(container, ports),
                PriorityLabels.of(pod, labels),
                spec.role(),
                containerInfo(container, spec),
                null,
                Options.of(pod, container, reachable(container, ports)),
                null,
                Bytes.NONE);
    }

    /** Containers see a volume where they mount it, so the first one's own link to it must not take that name. */
    private static List<PersistentVolume> hidden(List<PersistentVolume> volumes) {
        return volumes.stream()
                .map(volume ->
                        new PersistentVolume(volume.persistenceId(), HIDDEN + volume.containerPath(), volume.sizeMb()))
                .toList();
    }

    /** The reverse of {@link #hidden}. */
    static PersistentVolume shown(PersistentVolume volume) {
        return new PersistentVolume(
                volume.persistenceId(), volume.containerPath().substring(HIDDEN.length()), volume.sizeMb());
    }

    /** For each endpoint the port of the host, which the agent translates, or without one that of the container. */
    private static List<Integer> reachable(PodContainer container, List<Integer> ports) {
        return IntStream.range(0, ports.size())
                .mapToObj(i -> ports.get(i) > 0
                        ? ports.get(i)
                        : Objects.requireNonNullElse(
                                container.endpoints().get(i).containerPort(), 0))
                .toList();
    }

    private CommandInfo command(PodContainer container, TaskId id, Map<String, String> shared) {
        Map<String, String> variables = new LinkedHashMap<>();
        putTexts(variables, pod.environment());
        putTexts(variables, container.environment());
        variables.putAll(shared);
        variables.put("MESOS_TASK_ID", id.value());
        variables.put("MARATHON_CONTAINER_ID", container.name());
        variables.put("MARATHON_CONTAINER_RESOURCE_CPUS", Double.toString(container.cpus()));
        variables.put("MARATHON_CONTAINER_RESOURCE_MEM", Double.toString(container.mem()));
        variables.put("MARATHON_CONTAINER_RESOURCE_DISK", Double.toString(container.disk()));
        variables.put("MARATHON_CONTAINER_RESOURCE_GPUS", Integer.toString(container.gpus()));
        List<CommandInfo.Uri> uris =
                container.artifacts().stream().map(PodTaskFactory::uri).toList();
        String user = container.user() == null ? pod.user() : container.user();
        PodContainer.Command command = container.command();
        CommandSecrets secrets = secrets(container);
        if (command == null) {
            return new CommandInfo(uris, variables, false, null, List.of(), user, secrets);
        }
        if (command.shell() != null && !command.shell().isEmpty()) {
            return new CommandInfo(uris, variables, true, command.shell(), List.of(), user, secrets);
        }
        String program = container.image() == null || command.overrideEntrypoint()
                ? command.argv().get(0)
                : null;
        return new CommandInfo(uris, variables, false, program, command.argv(), user, secrets);
    }

    private static void putTexts(Map<String, String> variables, Map<String, EnvValue> environment) {
        environment.forEach((name, value) -> {
            if (value instanceof EnvValue.Text text) {
                variables.put(name, text.value());
            }
        });
    }

    private static CommandInfo.Uri uri(Fetch fetch) {
        return new CommandInfo.Uri(
                fetch.uri(), fetch.executable(), fetch.extract(), fetch.cache(), fetch.destPath(), fetch.sha256());
    }

    private CommandSecrets secrets(PodContainer container) {
        Map<String, String> variables = new HashMap<>();
        for (Map<String, EnvValue> environment : List.of(pod.environment(), container.environment())) {
            environment.forEach((name, value) -> {
                if (value instanceof EnvValue.Secret secret) {
                    variables.put(name, source(secret.name()));
                } else {
                    variables.remove(name);
                }
            });
        }
        PodContainer.Image image = container.image();
        if (image != null && image.pullSecret() != null) {
            variables.put(ContainerInfo.PULL_CONFIG_VARIABLE, source(image.pullSecret()));
        }
        Map<String, String> files = new HashMap<>();
        for (PodContainer.Mount mount : container.mounts()) {
            if (volume(mount) instanceof PodVolume.Secret secret) {
                files.put(AppContainer.secretFile(mount.path()), source(secret.secret()));
            }
        }
        return variables.isEmpty() && files.isEmpty() ? CommandSecrets.NONE : new CommandSecrets(variables, files);
    }

    private String source(String name) {
        return pod.secrets().getOrDefault(name, name);
    }

    private @Nullable PodVolume volume(PodContainer.Mount mount) {
        return pod.volumes().stream()
                .filter(volume -> volume.name().equals(mount.name()))
                .findFirst()
                .orElse(null);
    }

    /** Each container has the port mappings of the whole pod, since any may be the first to start. */
    private @Nullable ContainerInfo containerInfo(PodContainer container, TaskSpec spec) {
        List<ContainerInfo.Mount> mounts = new ArrayList<>();
        for (PodContainer.Mount mount : container.mounts()) {
            PodVolume volume = volume(mount);
            if (volume instanceof PodVolume.Ephemeral) {
                mounts.add(new ContainerInfo.Mount(
                        mount.path(), mount.readOnly(), new ContainerInfo.Source.GroupFolder(volume.name())));
            } else if (volume instanceof PodVolume.Persistent) {
                mounts.add(new ContainerInfo.Mount(mount.path(), mount.readOnly(), persistent(volume.name(), spec)));
            } else if (volume instanceof PodVolume.Host host) {
                mounts.add(new ContainerInfo.Mount(
                        mount.path(), mount.readOnly(), new ContainerInfo.Source.HostPath(host.path())));
            } else if (mount.path().startsWith("/")) {
                mounts.add(new ContainerInfo.Mount(
                        mount.path(), true, new ContainerInfo.Source.HostPath(AppContainer.secretFile(mount.path()))));
            }
        }
        PodContainer.Image image = container.image();
        if (image == null) {
            return AppContainer.ofProcess(pod, pod.networks(), spec.ports(), mounts);
        }
        return new ContainerInfo(
                ContainerInfo.Type.MESOS,
                AppContainer.image(image.id(), digests),
                image.forcePull() && !digests.containsKey(image.id()),
                false,
                List.of(),
                pod.usesHostNetwork()
                        ? null
                        : AppContainer.network(pod.networks().get(0)),
                AppContainer.portMappings(pod, spec.ports()),
                mounts,
                null);
    }

    private static ContainerInfo.Source persistent(String name, TaskSpec spec) {
        PersistentVolume volume = spec.volumes().stream()
                .filter(one -> one.containerPath().equals(name))
                .findFirst()
                .orElseThrow();
        return new ContainerInfo.Source.GroupFolder(
                name, volume.persistenceId(), Residence.disk(volume, spec.resources()));
    }

    /** The variables that the scheduler sets for all containers. They override the pod's own. */
    private Map<String, String> environment(TaskSpec spec) {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("MARATHON_APP_ID", pod.id().toString());
        variables.put("MARATHON_APP_VERSION", Timestamps.format(pod.version()));
        variables.put("MARATHON_APP_ENFORCE_GROUP_ROLE", spec.enforceGroupRole() ? "TRUE" : "FALSE");
        variables.put("HOST", spec.hostname());
        variables.put("SLIPWAY_URL", spec.frontDoor());
        variables.put("SLIPWAY_INSTANCE_INDEX", Integer.toString(spec.index()));
        Map<String, String> labels = TaskEnvironment.labelVariables(pod.labels());
        variables.put("MARATHON_APP_LABELS", String.join(" ", labels.keySet()));
        labels.forEach((name, value) -> variables.put("MARATHON_APP_LABEL_" + name, value));
        int port = 0;
        for (PodContainer container : pod.containers()) {
            for (PodContainer.Endpoint endpoint : container.endpoints()) {
                putEndpoint(variables, endpoint, spec.ports().get(port++));
            }
        }
        return variables;
    }

    static String variableName(PodContainer.Endpoint endpoint) {
        return endpoint.name().toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private void putEndpoint(Map<String, String> variables, PodContainer.Endpoint endpoint, int hostPort) {
        String name = variableName(endpoint);
        Integer given = endpoint.containerPort();
        Integer inside =
                pod.usesHostNetwork() || (hostPort > 0 && Integer.valueOf(0).equals(given))
                        ? Integer.valueOf(hostPort)
                        : given;
        if (hostPort > 0) {
            variables.put("EP_HOST_" + name, Integer.toString(hostPort));
        }
        if (inside != null) {
            variables.put("EP_CONTAINER_" + name, inside.toString());
            variables.put("ENDPOINT_" + name, inside.toString());
        }
    }

    private static @Nullable HealthCheck healthCheck(PodContainer container, List<Integer> ports) {
        PodContainer.HealthCheck check = container.healthCheck();
        if (check == null) {
            return null;
        }
        return new HealthCheck(
                probe(container, check, ports),
                Duration.ofSeconds(check.delaySeconds()),
                Duration.ofSeconds(check.intervalSeconds()),
                Duration.ofSeconds(check.timeoutSeconds()),
                Duration.ofSeconds(check.gracePeriodSeconds()),
                Math.max(1, check.maxConsecutiveFailures()));
    }

    private static HealthCheck.Probe probe(
            PodContainer container, PodContainer.HealthCheck check, List<Integer> ports) {
        PodContainer.Command command = check.command();
        if (command != null) {
            return new HealthCheck.Command(
                    command.argv().isEmpty()
                            ? Objects.requireNonNullElse(command.shell(), "true")
                            : command.argv().stream()
                                    .map(word -> "'" + word.replace("'", "'\\''") + "'")
                                    .collect(Collectors.joining(" ")));
        }
        List<String> names =
                container.endpoints().stream().map(PodContainer.Endpoint::name).toList();
        int index = names.indexOf(check.endpoint());
        int port = reachable(container, ports).get(index);
        if (check.protocol() == PodContainer.HealthCheck.Protocol.TCP) {
            return new HealthCheck.Tcp(port);
        }
        boolean secure = check.protocol() == PodContainer.HealthCheck.Protocol.HTTPS;
        return new HealthCheck.Http(
                secure ? "https" : "http", null, port, Objects.requireNonNullElse(check.path(), "/"), false, true);
    }

    /** With the name of the pod: containers of many pods are called "web". */
    private DiscoveryInfo discovery(PodContainer container, List<Integer> ports) {
        List<DiscoveryInfo.Port> found = new ArrayList<>();
        for (int i = 0; i < ports.size(); i++) {
            PodContainer.Endpoint endpoint = container.endpoints().get(i);
            Integer inside = endpoint.containerPort();
            boolean host = ports.get(i) > 0;
            int number = host ? ports.get(i) : inside == null ? 0 : inside;
            Map<String, String> labels = new LinkedHashMap<>(endpoint.labels());
            labels.put("network-scope", host ? "host" : "container");
            endpoint.transports()
                    .forEach(protocol -> found.add(new DiscoveryInfo.Port(number, endpoint.name(), protocol, labels)));
        }
        return new DiscoveryInfo("FRAMEWORK", pod.id().reversed(), found);
    }
}

package io.slipway.scheduler.launch;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.Fetch;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.TaskFile;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskOptions;
import io.slipway.placement.Match;
import io.slipway.scheduler.health.HealthChecks;
import io.slipway.scheduler.instance.VolumeNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Creates the tasks for an app's instances. Owner thread only. */
public final class TaskFactory {
    /** Waits for 68 years; not every sleep accepts 'infinity'. */
    static final String IDLE = "exec sleep 2147483647";

    private final AppDefinition app;
    private final Map<String, String> digests;
    private final String name;
    private final Map<String, String> labels;
    private final TaskEnvironment.Constants constants;
    private final List<CommandInfo.Uri> uris;
    private final CommandSecrets secrets;
    private final List<TaskFile> files;
    private final @Nullable KillPolicy killPolicy;
    private final @Nullable DiscoveryInfo portless;
    /** The last task's spec and command. Without ports, the next task's command differs little. */
    private @Nullable TaskSpec latest;

    private @Nullable CommandInfo latestCommand;

    /** Creates a factory for tasks of {@code app}, with the values that they share. */
    public TaskFactory(AppDefinition app) {
        this(app, Map.of());
    }

    /** @param digests of the images that this version has run */
    TaskFactory(AppDefinition app, Map<String, String> digests) {
        this.digests = digests;
        this.app = app;
        this.name = app.id().reversed();
        this.labels = PriorityLabels.of(app, app.labels());
        this.constants = TaskEnvironment.Constants.of(app);
        this.uris = app.fetch().stream().map(TaskFactory::uri).toList();
        this.secrets = secrets(app);
        this.files = TaskFiles.of(app.files(), app.secrets());
        this.killPolicy = killPolicy(app);
        this.portless = constants.ports().isEmpty() ? new DiscoveryInfo("FRAMEWORK", name, List.of()) : null;
    }

    /** Creates the task for {@code spec}. */
    public TaskInfo task(TaskSpec spec) {
        List<Integer> reachable = reachablePorts(spec);
        return new TaskInfo(
                name,
                spec.taskId(),
                spec.agentId(),
                spec.resources(),
                command(spec),
                spec.volumes().stream().map(VolumeNames::linked).toList(),
                HealthChecks.of(app, reachable).orElse(null),
                killPolicy,
                portless == null ? discovery(spec) : portless,
                labels,
                spec.role(),
                AppContainer.of(app, spec.ports(), digests),
                null,
                Options.of(app, reachable).withFiles(files),
                null,
                Bytes.NONE);
    }

    /** For each port that of the host, or without one that of the container. */
    private List<Integer> reachablePorts(TaskSpec spec) {
        List<PortRequest> requests = constants.ports();
        return requests.isEmpty()
                ? spec.ports()
                : IntStream.range(0, requests.size())
                        .mapToObj(i -> spec.effectivePort(requests.get(i), i))
                        .toList();
    }

    /**
     * Creates a task that the scheduler does not manage, such as the run of a job, in the same way as those of apps.
     *
     * @param fit the resources that it uses of the offer
     * @param frontDoor the cluster's URL
     */
    public static TaskInfo single(AppDefinition app, TaskId taskId, Offer offer, Match.Fit fit, String frontDoor) {
        return new TaskFactory(app)
                .task(new TaskSpec(
                        taskId,
                        0,
                        offer.agentId(),
                        offer.hostname(),
                        offer.role(),
                        fit.resources(),
                        fit.ports(),
                        frontDoor,
                        false,
                        List.of()));
    }

    /**
     * The task for a paused instance: as that of a running one, with the same files, variables, volumes and ports, but
     * it only waits.
     */
    static TaskInfo idle(TaskInfo task) {
        CommandInfo own = task.command();
        CommandInfo idle =
                new CommandInfo(own.uris(), own.environment(), true, IDLE, List.of(), own.user(), own.secrets());
        return new TaskInfo(
                        task.name(),
                        task.taskId(),
                        task.agentId(),
                        task.resources(),
                        idle,
                        task.volumes(),
                        null,
                        null,
                        task.discovery(),
                        task.labels(),
                        task.role())
                .with(TaskOptions.NONE.withFiles(task.options().files().stream()
                        .filter(file -> !file.isMounted())
                        .toList()));
    }

    /** How tasks of {@code app} are killed; null for the default. */
    public static @Nullable KillPolicy killPolicy(AppDefinition app) {
        Integer grace = app.taskKillGracePeriodSeconds();
        return grace == null ? null : new KillPolicy(Duration.ofSeconds(grace));
    }

    private CommandInfo command(TaskSpec spec) {
        TaskSpec before = latest;
        CommandInfo alike = latestCommand;
        boolean isAlike = portless != null
                && before != null
                && before.frontDoor().equals(spec.frontDoor())
                && before.enforceGroupRole() == spec.enforceGroupRole();
        CommandInfo command = alike != null && isAlike
                ? alike.withValues(TaskEnvironment.particular(app, spec))
                : command(TaskEnvironment.of(app, constants, spec));
        latest = spec;
        latestCommand = command;
        return command;
    }

    private CommandInfo command(Map<String, String> environment) {
        String cmd = app.cmd();
        if (cmd != null) {
            return new CommandInfo(uris, environment, true, cmd, List.of(), app.user(), secrets);
        }
        // With an image, all arguments are for its entry point.
        String program = app.args().isEmpty() || !app.images().isEmpty()
                ? null
                : app.args().get(0);
        return new CommandInfo(uris, environment, false, program, app.args(), app.user(), secrets);
    }

    /** The secrets for its tasks. The scheduler knows only their names, not their values. */
    private static CommandSecrets secrets(AppDefinition app) {
        Map<String, String> variables = new HashMap<>();
        app.env().forEach((name, value) -> {
            if (value instanceof EnvValue.Secret secret) {
                variables.put(name, source(app, secret.name()));
            }
        });
        Map<String, String> files = new HashMap<>();
        Container container = app.container();
        Container.Docker docker = container == null ? null : container.docker();
        if (docker != null && docker.pullSecret() != null) {
            variables.put(ContainerInfo.PULL_CONFIG_VARIABLE, source(app, docker.pullSecret()));
        }
        for (Volume volume : container == null ? List.<Volume>of() : container.volumes()) {
            if (volume instanceof Volume.Secret secret) {
                files.put(AppContainer.secretFile(secret.containerPath()), source(app, secret.secret()));
            }
        }
        return variables.isEmpty() && files.isEmpty() ? CommandSecrets.NONE : new CommandSecrets(variables, files);
    }

    private static String source(AppDefinition app, String name) {
        return app.secrets().getOrDefault(name, name);
    }

    private static CommandInfo.Uri uri(Fetch fetch) {
        return new CommandInfo.Uri(
                fetch.uri(), fetch.executable(), fetch.extract(), fetch.cache(), fetch.destPath(), fetch.sha256());
    }

    private DiscoveryInfo discovery(TaskSpec spec) {
        List<DiscoveryInfo.Port> ports = new ArrayList<>();
        List<PortRequest> requests = constants.ports();
        for (int i = 0; i < requests.size(); i++) {
            PortRequest request = requests.get(i);
            Map<String, String> labels = new LinkedHashMap<>(request.labels());
            labels.put("network-scope", spec.ports().get(i) > 0 ? "host" : "container");
            String name = request.name() == null ? "" : request.name();
            for (String protocol : request.protocol().split(",")) {
                ports.add(new DiscoveryInfo.Port(spec.effectivePort(request, i), name, protocol, labels));
            }
        }
        return new DiscoveryInfo("FRAMEWORK", name, ports);
    }
}

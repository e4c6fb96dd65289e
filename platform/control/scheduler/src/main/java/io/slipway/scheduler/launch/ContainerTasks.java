package io.slipway.scheduler.launch;

import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.Fetch;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.ContainerTemplate;
import io.slipway.marathonapi.template.MountTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.mesosapi.TaskFile;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskIdentity;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.scheduler.health.HealthChecks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates the tasks of one container of a template. Values that all its tasks have are created once, because a master
 * holds up to a million tasks. Owner thread only.
 */
final class ContainerTasks {
    private final TaskTemplate template;
    private final ContainerTemplate container;
    private final Isolation isolation;
    private final TaskEnvironment environment;
    private final Map<String, String> labels;
    private final CommandInfo bareCommand;
    private final List<TaskFile> files;
    private final @Nullable KillPolicy killPolicy;
    private final DiscoveryInfo portless;
    private @Nullable Latest latest;

    /** What one task gets of its instance. */
    record Share(TaskId id, Resources resources, List<TaskPort> ports, List<PersistentVolume> volumes) {}

    private record Latest(TaskSpec spec, CommandInfo command) {}

    ContainerTasks(TaskTemplate template, ContainerTemplate container, Map<String, String> digests) {
        RunSpec spec = template.spec();
        ContainerTemplate.Program program = container.program();
        Map<String, String> given = new HashMap<>(spec.labels());
        given.putAll(container.labels());
        given.remove(TaskInfo.BUILD_IMAGES_LABEL); // rules, policies and placement only know the field
        if (container.added().buildImages()) {
            given.put(TaskInfo.BUILD_IMAGES_LABEL, "true");
        }
        this.template = template;
        this.container = container;
        this.isolation = new Isolation(template, container, digests);
        this.environment = new TaskEnvironment(template, container);
        this.labels = PriorityLabels.of(spec, Map.copyOf(given));
        this.bareCommand = new CommandInfo(
                program.fetch().stream().map(ContainerTasks::uri).toList(),
                Map.of(),
                program.shell(),
                program.value(),
                program.arguments(),
                program.user(),
                secrets(container, spec));
        this.files = TaskFiles.of(container.added().files(), spec.secrets());
        this.killPolicy = container.killGrace() == null ? null : new KillPolicy(container.killGrace());
        // It has the name of the whole definition: containers of many pods are called "web".
        this.portless = new DiscoveryInfo("FRAMEWORK", spec.id().reversed(), List.of());
    }

    /** @param ports those of the whole instance */
    TaskInfo task(TaskSpec spec, List<TaskPort> ports, Share own) {
        List<Integer> reachable = own.ports.isEmpty()
                ? List.of()
                : own.ports.stream().map(TaskPort::reachable).toList();
        return new TaskInfo(
                container.name(),
                own.id,
                spec.agentId(),
                own.resources,
                command(spec, ports, own.id),
                own.volumes,
                HealthChecks.of(container.checks().health(), labels, reachable).orElse(null),
                killPolicy,
                own.ports.isEmpty() ? portless : discovery(own.ports),
                labels,
                spec.role(),
                isolation.of(spec, ports),
                null,
                Options.of(template, container, own.ports).withFiles(files),
                null,
                Bytes.NONE);
    }

    /** Without ports, the command of a single task differs little from that of the last one. */
    private CommandInfo command(TaskSpec spec, List<TaskPort> ports, TaskId id) {
        if (latest != null
                && ports.isEmpty()
                && !template.isGroup()
                && latest.spec.frontDoor().equals(spec.frontDoor())
                && latest.spec.enforceGroupRole() == spec.enforceGroupRole()) {
            return latest.command.withValues(environment.particular(spec));
        }
        latest = new Latest(spec, bareCommand.withEnvironment(environment.of(spec, ports, id)));
        return latest.command;
    }

    private DiscoveryInfo discovery(List<TaskPort> ports) {
        return new DiscoveryInfo(
                portless.visibility(),
                portless.name(),
                ports.stream().flatMap(TaskPort::discovery).toList());
    }

    /** The scheduler knows only the paths of secrets, not their values. */
    private static CommandSecrets secrets(ContainerTemplate container, RunSpec spec) {
        Map<String, String> sources = spec.secrets();
        Map<String, EnvValue> all = new HashMap<>();
        container.program().environments().forEach(all::putAll);
        if (container.image() != null && container.image().pullSecret() != null) {
            all.put(
                    ContainerInfo.PULL_CONFIG_VARIABLE,
                    new EnvValue.Secret(container.image().pullSecret()));
        }
        Map<String, String> variables = new HashMap<>();
        all.forEach((name, value) -> {
            if (value instanceof EnvValue.Secret secret) {
                variables.put(name, sources.getOrDefault(secret.name(), secret.name()));
            }
        });
        Map<String, String> files = new HashMap<>();
        for (MountTemplate mount : container.mounts()) {
            if (mount.source() instanceof MountTemplate.Secret secret) {
                files.put(Isolation.secretFile(mount.path()), sources.getOrDefault(secret.name(), secret.name()));
            }
        }
        container
                .added()
                .identity()
                .map(one -> new TaskIdentity(spec.id().toString(), one.audience(), one.seconds()))
                .ifPresent(identity -> files.put(TaskIdentity.FILE, identity.secret()));
        return variables.isEmpty() && files.isEmpty() ? CommandSecrets.NONE : new CommandSecrets(variables, files);
    }

    private static CommandInfo.Uri uri(Fetch fetch) {
        return new CommandInfo.Uri(
                fetch.uri(), fetch.executable(), fetch.extract(), fetch.cache(), fetch.destPath(), fetch.sha256());
    }
}

package io.slipway.marathonapi.template;

import io.slipway.marathonapi.AppHealthCheck;
import io.slipway.marathonapi.AppHealthCheck.Protocol;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.PodContainer;
import io.slipway.marathonapi.PodContainer.Command;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodDefinition.PodVolume;
import io.slipway.marathonapi.template.ContainerTemplate.Checks;
import io.slipway.marathonapi.template.ContainerTemplate.Program;
import io.slipway.marathonapi.template.ContainerTemplate.Size;
import io.slipway.runtime.text.ShellQuote;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the template of a pod. Pure. */
record FromPod(PodDefinition pod) {
    private static final TaskTemplate.Paths PATHS =
            new TaskTemplate.Paths("/scheduling/priority", "/networks", "/linuxInfo");

    TaskTemplate template() {
        List<ContainerTemplate> containers = IntStream.range(0, pod.containers().size())
                .mapToObj(i -> container(pod.containers().get(i), "/containers(" + i + ")"))
                .toList();
        return new TaskTemplate(pod, containers, true, pod.shared().linuxInfo(), PATHS);
    }

    private ContainerTemplate container(PodContainer own, String at) {
        PodContainer.Options options = own.options();
        PodContainer.Image image = own.image();
        Double grace = own.killGracePeriodSeconds();
        boolean sharesLimits = Boolean.TRUE.equals(pod.shared().legacySharedCgroups());
        String user = own.user() == null ? "/user" : at + "/user";
        return new ContainerTemplate(
                own.name(),
                program(own),
                new Size(own.cpus(), own.mem(), own.disk(), own.gpus(), options.resourceLimits(), sharesLimits),
                Container.Type.MESOS,
                image == null
                        ? null
                        : new Container.Docker(image.id(), image.forcePull(), false, List.of(), image.pullSecret()),
                options.linuxInfo(),
                own.endpoints().stream()
                        .map(endpoint -> endpoint.request(pod.usesHostNetwork()))
                        .toList(),
                own.mounts().stream().flatMap(this::mount).toList(),
                new Checks(health(own), List.of(), options.check()),
                own.labels(),
                grace == null ? null : Duration.ofMillis(Math.round(grace * 1000)),
                options.added(),
                new ContainerTemplate.Paths(at, at, at + "/resources/mem", user, at + "/linuxInfo"));
    }

    private Program program(PodContainer own) {
        Command command = Objects.requireNonNullElse(own.command(), new Command(null, List.of()));
        boolean shell = command.shell() != null && !command.shell().isEmpty();
        List<String> arguments = shell ? List.of() : command.argv();
        boolean namesProgram = !arguments.isEmpty() && (own.image() == null || command.overrideEntrypoint());
        return new Program(
                shell,
                shell ? command.shell() : namesProgram ? arguments.get(0) : null,
                arguments,
                own.user() == null ? pod.user() : own.user(),
                List.of(pod.environment(), own.environment()),
                own.artifacts(),
                Boolean.TRUE.equals(own.options().tty()));
    }

    private Stream<MountTemplate> mount(PodContainer.Mount mount) {
        return IntStream.range(0, pod.volumes().size())
                .filter(i -> pod.volumes().get(i).name().equals(mount.name()))
                .mapToObj(i -> mount(mount, pod.volumes().get(i), "/volumes(" + i + ")"));
    }

    private static MountTemplate mount(PodContainer.Mount mount, PodVolume volume, String at) {
        if (volume instanceof PodVolume.Secret secret) {
            return new MountTemplate(mount.path(), true, new MountTemplate.Secret(secret.secret()));
        }
        if (volume instanceof PodVolume.Named named) {
            return new MountTemplate(
                    mount.path(), mount.readOnly(), new MountTemplate.Named(named.volume(), at + "/named"));
        }
        MountTemplate.Source source = volume instanceof PodVolume.Host host
                ? new MountTemplate.Host(host.path(), at + "/host")
                : new MountTemplate.Shared(volume.name(), volume instanceof PodVolume.Persistent);
        return new MountTemplate(mount.path(), mount.readOnly(), source);
    }

    /** The health check of a container behaves like a Mesos check of an app. */
    private static List<AppHealthCheck> health(PodContainer own) {
        PodContainer.HealthCheck check = own.healthCheck();
        if (check == null) {
            return List.of();
        }
        Command command = check.command();
        List<String> endpoints =
                own.endpoints().stream().map(PodContainer.Endpoint::name).toList();
        return List.of(new AppHealthCheck(
                check.protocol() == null ? Protocol.COMMAND : Protocol.valueOf("MESOS_" + check.protocol()),
                check.path(),
                endpoints.indexOf(check.endpoint()),
                null,
                command == null ? null : forShell(command),
                check.gracePeriodSeconds(),
                check.intervalSeconds(),
                check.timeoutSeconds(),
                check.maxConsecutiveFailures(),
                check.delaySeconds(),
                false,
                "IPv4"));
    }

    private static @Nullable String forShell(Command command) {
        return command.argv().isEmpty() ? command.shell() : ShellQuote.always(command.argv());
    }
}

package io.slipway.marathonapi.template;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.Layout;
import io.slipway.marathonapi.Volume;
import io.slipway.marathonapi.template.ContainerTemplate.Checks;
import io.slipway.marathonapi.template.ContainerTemplate.Program;
import io.slipway.marathonapi.template.ContainerTemplate.Size;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Derives the template of an app, or of a job that was read as one. Pure. */
record FromApp(AppDefinition app, Layout layout) {
    private static final Container PROCESS = new Container(Container.Type.MESOS, null, List.of(), List.of(), null);

    TaskTemplate template() {
        Container container = Objects.requireNonNullElse(app.container(), PROCESS);
        Integer grace = app.taskKillGracePeriodSeconds();
        String at = layout.task();
        String linux = layout.container() + "/linuxInfo";
        ContainerTemplate only = new ContainerTemplate(
                app.id().reversed(),
                program(),
                new Size(app.cpus(), app.mem(), app.disk(), app.gpus(), app.resourceLimits(), false),
                container.type(),
                container.docker(),
                container.linuxInfo(),
                List.copyOf(app.portRequests()),
                mounts(container.volumes()),
                new Checks(app.healthChecks(), app.readinessChecks(), app.check()),
                Map.of(),
                grace == null ? null : Duration.ofSeconds(grace),
                app.added(),
                new ContainerTemplate.Paths(at, layout.engine(), at + "/mem", at + "/user", linux));
        return new TaskTemplate(
                app, List.of(only), false, null, new TaskTemplate.Paths(at + "/priority", at + "/networks", linux));
    }

    private Program program() {
        boolean shell = app.cmd() != null;
        List<String> arguments = shell ? List.of() : app.args();
        // With an image, all arguments are for its entry point.
        String value = arguments.isEmpty() || !app.images().isEmpty() ? app.cmd() : arguments.get(0);
        return new Program(
                shell, value, arguments, app.user(), List.of(app.env()), app.fetch(), Boolean.TRUE.equals(app.tty()));
    }

    private List<MountTemplate> mounts(List<Volume> volumes) {
        return IntStream.range(0, volumes.size())
                .mapToObj(i -> mount(volumes.get(i), layout.container() + "/volumes(" + i + ")"))
                .toList();
    }

    private static MountTemplate mount(Volume volume, String at) {
        String path = volume.containerPath();
        if (volume instanceof Volume.Host host) {
            return new MountTemplate(path, host.readOnly(), new MountTemplate.Host(host.hostPath(), at + "/hostPath"));
        }
        if (volume instanceof Volume.Named named) {
            return new MountTemplate(path, named.readOnly(), new MountTemplate.Named(named.volume(), at + "/named"));
        }
        if (volume instanceof Volume.External external) {
            return new MountTemplate(path, external.readOnly(), external(external, at + "/external"));
        }
        return volume instanceof Volume.Secret secret
                ? new MountTemplate(path, true, new MountTemplate.Secret(secret.secret()))
                : new MountTemplate(path, false, new MountTemplate.Persistent());
    }

    private static MountTemplate.External external(Volume.External volume, String at) {
        Map<String, String> options = new HashMap<>();
        volume.options().forEach((name, value) -> options.put(name.replaceFirst("^dvdi/", ""), value));
        String driver = Objects.requireNonNullElse(options.remove("driver"), "");
        if (volume.size() != null && !driver.equals("local")) { // which refuses it on most file systems
            options.put("size", String.valueOf(volume.size()));
        }
        return new MountTemplate.External(
                driver, Objects.requireNonNullElse(volume.name(), ""), Map.copyOf(options), at);
    }
}

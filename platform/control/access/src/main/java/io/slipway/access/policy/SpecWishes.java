package io.slipway.access.policy;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.Network;
import io.slipway.marathonapi.PodContainer;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.ResourceLimits;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Volume;
import io.slipway.resources.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the definition of an app, pod or job asks for: at least what {@link TaskWishes} finds in its tasks. Pure. */
public final class SpecWishes {
    private final Wishes wishes = new Wishes();
    private final RunSpec spec;

    private SpecWishes(RunSpec spec) {
        this.spec = spec;
    }

    public static List<Wish> of(RunSpec spec) {
        SpecWishes reader = new SpecWishes(spec);
        if (spec instanceof AppDefinition app) {
            reader.app(app);
        } else {
            reader.pod((PodDefinition) spec);
        }
        return reader.wishes.list();
    }

    /** @param job as an app; the fields get the names that they have in the job */
    public static List<Wish> ofJob(RunSpec job) {
        boolean ucr = job instanceof AppDefinition app
                && app.container() != null
                && app.container().type() == Container.Type.MESOS;
        return of(job).stream()
                .map(wish -> new Wish(
                        "run." + wish.field().replace("container.", "").replace("docker.", ucr ? "ucr." : "docker."),
                        wish.permit()))
                .toList();
    }

    private void app(AppDefinition app) {
        Container container = app.container();
        Container.Docker docker = container == null ? null : container.docker();
        wishes.image("container.docker.image", docker == null ? null : docker.image());
        wishes.priority("priority", app.scheduling().priority());
        limits("", "mem", app.mem(), app.resourceLimits());
        networks(app.networks());
        if (container == null || docker == null) {
            wishes.user("user", app.user());
            return;
        }
        wishes.addIf(docker.privileged(), "container.docker.privileged", Power.PRIVILEGED);
        for (int i = 0; i < docker.parameters().size(); i++) {
            Container.Parameter parameter = docker.parameters().get(i);
            wishes.parameter("container.docker.parameters[" + i + "]", parameter.key(), parameter.value());
        }
        boolean named = docker.parameters().stream()
                .anyMatch(parameter -> parameter.key().equals("volume-driver"));
        for (int i = 0; i < container.volumes().size(); i++) {
            volume("container.volumes[" + i + "]", container.volumes().get(i), named);
        }
        linux("container.linuxInfo", container.linuxInfo(), true);
    }

    private void volume(String field, Volume volume, boolean named) {
        if (volume instanceof Volume.Host host) {
            wishes.hostPath(field + ".hostPath", host.hostPath(), host.readOnly(), named);
        } else if (volume instanceof Volume.External external) {
            Map<String, String> options = new HashMap<>();
            external.options().forEach((name, value) -> options.put(name.replaceFirst("^dvdi/", ""), value));
            String driver = Objects.requireNonNullElse(options.remove("driver"), "");
            wishes.engineVolume(
                    field + ".external", Objects.requireNonNullElse(external.name(), ""), driver, options.keySet());
        }
    }

    private void pod(PodDefinition pod) {
        wishes.priority("scheduling.priority", pod.scheduling().priority());
        networks(pod.networks());
        linux("linuxInfo", pod.shared().linuxInfo(), true);
        for (int i = 0; i < pod.containers().size(); i++) {
            PodContainer container = pod.containers().get(i);
            String at = "containers[" + i + "].";
            wishes.image(
                    at + "image",
                    container.image() == null ? null : container.image().id());
            if (container.image() == null && container.user() == null) {
                wishes.user("user", pod.user());
            } else if (container.image() == null) {
                wishes.user(at + "user", container.user());
            }
            limits(at, "resources.mem", container.mem(), container.options().resourceLimits());
            linux(at + "linuxInfo", container.options().linuxInfo(), false);
            container.mounts().forEach(mount -> mount(pod, mount));
        }
    }

    private void mount(PodDefinition pod, PodContainer.Mount mount) {
        for (int i = 0; i < pod.volumes().size(); i++) {
            if (pod.volumes().get(i) instanceof PodDefinition.PodVolume.Host host
                    && host.name().equals(mount.name())) {
                wishes.hostPath("volumes[" + i + "].host", host.path(), mount.readOnly(), false);
            }
        }
    }

    private void limits(String at, String memField, double mem, @Nullable ResourceLimits limits) {
        wishes.memory(at + memField, mem, limits == null ? null : limits.mem());
        if (limits != null) {
            wishes.limit(at + "resourceLimits.cpus", Resources.CPUS, limits.cpus(), spec.resources());
            wishes.limit(at + "resourceLimits.mem", Resources.MEM, limits.mem(), spec.resources());
        }
    }

    private void networks(List<Network> networks) {
        for (Network network : networks.isEmpty() ? List.of(Network.HOST) : networks) {
            wishes.network(
                    "networks",
                    network.mode() == Network.Mode.HOST ? "host" : Objects.requireNonNullElse(network.name(), ""));
        }
    }

    /** @param outermost whether its parent is the host */
    private void linux(String field, Container.@Nullable LinuxInfo linux, boolean outermost) {
        if (linux != null) {
            wishes.seccomp(field + ".seccomp", Boolean.TRUE.equals(linux.unconfined()), linux.seccompProfile());
            if (outermost && "SHARE_PARENT".equals(linux.ipcMode())) {
                wishes.add(field + ".ipcInfo", Power.HOST_NAMESPACE, "ipc");
            }
        }
    }
}

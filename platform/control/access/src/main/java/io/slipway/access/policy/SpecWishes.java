package io.slipway.access.policy;

import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.Network;
import io.slipway.marathonapi.ResourceLimits;
import io.slipway.marathonapi.template.ContainerTemplate;
import io.slipway.marathonapi.template.MountTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the definition of an app, pod or job asks for. {@link TaskWishes} checks its tasks again at launch. Pure. */
public final class SpecWishes {
    private final Wishes wishes = new Wishes();
    private final TaskTemplate template;

    private SpecWishes(TaskTemplate template) {
        this.template = template;
    }

    /** Each wish names its field as the definition has it, such as {@code containers[0].image}. */
    public static List<Wish> of(TaskTemplate template) {
        SpecWishes reader = new SpecWishes(template);
        if (template.isGroup()) {
            reader.priority();
            reader.networks();
            reader.linux(template.paths().linux(), template.groupLinux(), true);
        }
        template.containers().forEach(reader::container);
        return reader.wishes.list().stream()
                .map(wish -> new Wish(dotted(wish.field()), wish.permit()))
                .toList();
    }

    private static String dotted(String path) {
        return path.substring(1).replace('/', '.').replace('(', '[').replace(')', ']');
    }

    /** Refusals and reports list the wishes in this order. */
    private void container(ContainerTemplate container) {
        Container.Docker image = container.image();
        wishes.image(container.paths().engine() + "/image", image == null ? null : image.image());
        wishes.addIf(container.added().buildImages(), container.paths().task() + "/buildImages", Power.BUILD_IMAGES);
        if (template.isGroup()) {
            privileges(container);
            limits(container);
            linux(container.paths().linux(), container.linux(), false);
            mounts(container);
            return;
        }
        priority();
        limits(container);
        networks();
        privileges(container);
        if (image != null) {
            mounts(container);
            linux(container.paths().linux(), container.linux(), true);
        }
    }

    private void priority() {
        wishes.priority(
                template.paths().priority(), template.spec().scheduling().priority());
    }

    private void privileges(ContainerTemplate container) {
        Container.Docker image = container.image();
        if (image == null) {
            wishes.user(container.paths().user(), container.program().user());
            return;
        }
        String at = container.paths().engine();
        wishes.addIf(image.privileged(), at + "/privileged", Power.PRIVILEGED);
        for (int i = 0; i < image.parameters().size(); i++) {
            Container.Parameter parameter = image.parameters().get(i);
            wishes.parameter(at + "/parameters(" + i + ")", parameter.key(), parameter.value());
        }
    }

    private void mounts(ContainerTemplate container) {
        boolean named = container.image() != null
                && container.image().parameters().stream()
                        .anyMatch(parameter -> parameter.key().equals("volume-driver"));
        for (MountTemplate mount : container.mounts()) {
            if (mount.source() instanceof MountTemplate.Host host) {
                wishes.hostPath(host.field(), host.path(), mount.readOnly(), named);
            } else if (mount.source() instanceof MountTemplate.External volume) {
                wishes.engineVolume(
                        volume.field(),
                        volume.name(),
                        volume.driver(),
                        volume.options().keySet());
            }
        }
    }

    private void limits(ContainerTemplate container) {
        ResourceLimits limits = container.size().limits();
        wishes.memory(container.paths().mem(), container.size().mem(), limits == null ? null : limits.mem());
        if (limits != null) {
            String at = container.paths().task() + "/resourceLimits";
            Resources booked = template.spec().resources();
            wishes.limit(at + "/cpus", Resources.CPUS, limits.cpus(), booked);
            wishes.limit(at + "/mem", Resources.MEM, limits.mem(), booked);
        }
    }

    private void networks() {
        List<Network> networks = template.spec().networks();
        for (Network network : networks.isEmpty() ? List.of(Network.HOST) : networks) {
            wishes.network(
                    template.paths().networks(),
                    network.mode() == Network.Mode.HOST ? "host" : Objects.requireNonNullElse(network.name(), ""));
        }
    }

    /** @param outermost whether its parent is the host */
    private void linux(String field, Container.@Nullable LinuxInfo linux, boolean outermost) {
        if (linux != null) {
            wishes.seccomp(field + "/seccomp", Boolean.TRUE.equals(linux.unconfined()), linux.seccompProfile());
            if (outermost && "SHARE_PARENT".equals(linux.ipcMode())) {
                wishes.add(field + "/ipcInfo", Power.HOST_NAMESPACE, "ipc");
            }
        }
    }
}

package io.slipway.access.policy;

import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.LinuxInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskOptions;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What tasks ask for, with the names of Mesos' fields. Health checks run with the powers of their task. Pure. */
public final class TaskWishes {
    private final Wishes wishes = new Wishes();
    private final Resources booked;

    private TaskWishes(Resources booked) {
        this.booked = booked;
    }

    /** @param tasks one task, or all of a group */
    public static List<Wish> of(List<TaskInfo> tasks) {
        TaskWishes reader = new TaskWishes(
                tasks.stream().map(task -> Revocable.plain(task.resources())).reduce(Resources.EMPTY, Resources::plus));
        tasks.forEach(reader::task);
        return reader.wishes.list();
    }

    private void task(TaskInfo task) {
        wishes.priority(
                "labels." + TaskPriority.LABEL,
                TaskPriority.of(task).stream().mapToInt(TaskPriority::level).findFirst());
        wishes.addIf(task.buildsImages(), "labels." + TaskInfo.BUILD_IMAGES_LABEL, Power.BUILD_IMAGES);
        ExecutorInfo executor = task.executor();
        double memory = Revocable.plain(task.resources()).amount(Resources.MEM);
        if (executor != null) {
            program("executor.", executor.command(), executor.container());
            memory += Revocable.plain(executor.resources()).amount(Resources.MEM);
            wishes.memory("resources.mem", memory, null);
        }
        if (executor == null || task.container() != null || task.command().user() != null) {
            program("", task.command(), task.container());
        }
        TaskOptions options = task.options();
        wishes.memory("resources.mem", memory, options.memLimit());
        wishes.limit("limits.cpus", Resources.CPUS, options.cpuLimit(), booked);
        wishes.limit("limits.mem", Resources.MEM, options.memLimit(), booked);
        LinuxInfo linux = options.linux();
        wishes.seccomp("container.linux_info.seccomp", linux.unconfined(), linux.seccompProfile());
        if (linux.sharesIpc()
                && (task.group() == null
                        || (linux.parent() != null && linux.parent().sharesIpc()))) {
            wishes.add("container.linux_info.ipc_mode", Power.HOST_NAMESPACE, "ipc");
        }
    }

    private void program(String at, CommandInfo command, @Nullable ContainerInfo container) {
        String image = container == null ? null : container.image();
        wishes.image(at + "container.docker.image", image);
        wishes.network(at + "container.network_infos", network(container == null ? null : container.network()));
        if (image == null) {
            wishes.user(at + "command.user", command.user());
        }
        if (container == null) {
            return;
        }
        wishes.addIf(container.privileged(), at + "container.docker.privileged", Power.PRIVILEGED);
        for (int i = 0; i < container.parameters().size(); i++) {
            ContainerInfo.Parameter parameter = container.parameters().get(i);
            wishes.parameter(at + "container.docker.parameters[" + i + "]", parameter.key(), parameter.value());
        }
        boolean named = container.parameters().stream()
                .anyMatch(parameter -> parameter.key().equals("volume-driver"));
        container.mounts().forEach(mount -> mount(at + "container.volumes", mount, named));
    }

    private static String network(ContainerInfo.@Nullable Network network) {
        if (network == null) {
            return "host";
        }
        return network.mode() == ContainerInfo.Network.Mode.USER && network.name() != null
                ? network.name()
                : network.mode().name().toLowerCase(Locale.ROOT);
    }

    private void mount(String field, ContainerInfo.Mount mount, boolean named) {
        if (mount.source() instanceof ContainerInfo.Source.HostPath host) {
            wishes.hostPath(field, host.path(), mount.readOnly(), named);
        } else if (mount.source() instanceof ContainerInfo.Source.EngineVolume volume) {
            wishes.engineVolume(
                    field, volume.name(), volume.driver(), volume.options().keySet());
        } else if (mount.source() instanceof ContainerInfo.Source.GroupFolder folder
                && folder.disk() != null
                && !isBooked(folder.disk())) {
            wishes.add(field, Power.HOST_PATH, folder.disk().startsWith("/") ? folder.disk() : "/");
        }
    }

    private boolean isBooked(String disk) {
        return booked.entries().stream()
                .flatMap(resource -> Stream.ofNullable(resource.traits().disk()))
                .anyMatch(own -> own.root().equals(disk));
    }
}

package io.slipway.marathonapi.template;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.Layout;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one instance of an app, a pod or a job runs. It is derived from the definition when needed, and never stored.
 * Its readers need not know how each kind of definition spells a field.
 *
 * @param spec for what all kinds have in one form already: id, version, labels, secrets, networks and scheduling
 * @param containers one for each task
 * @param isGroup whether the tasks are launched as a task group, as those of a pod are even if it has only one
 * @param groupLinux the settings of the kernel for the whole group
 */
public record TaskTemplate(
        RunSpec spec,
        List<ContainerTemplate> containers,
        boolean isGroup,
        Container.@Nullable LinuxInfo groupLinux,
        Paths paths) {
    /** The paths of fields in the definition, for messages. */
    public record Paths(String priority, String networks, String linux) {}

    /** Copies the list. */
    public TaskTemplate(
            RunSpec spec,
            List<ContainerTemplate> containers,
            boolean isGroup,
            Container.@Nullable LinuxInfo groupLinux,
            Paths paths) {
        this.spec = spec;
        this.containers = List.copyOf(containers);
        this.isGroup = isGroup;
        this.groupLinux = groupLinux;
        this.paths = paths;
    }

    /** Derives the template of an app or a pod. */
    public static TaskTemplate of(RunSpec spec) {
        return spec instanceof PodDefinition pod
                ? new FromPod(pod).template()
                : new FromApp((AppDefinition) spec, Layout.APP).template();
    }

    /** Derives the template of a job that was read as an app. Its paths are those of the job. */
    public static TaskTemplate ofJob(RunSpec job) {
        AppDefinition app = (AppDefinition) job;
        boolean ucr = app.container() != null && app.container().type() == Container.Type.MESOS;
        return new FromApp(app, ucr ? Layout.UCR_JOB : Layout.JOB).template();
    }

    /** The ports of all containers, in their order. */
    public List<PortRequest> ports() {
        return containers.size() == 1
                ? containers.get(0).ports()
                : containers.stream()
                        .flatMap(container -> container.ports().stream())
                        .toList();
    }
}

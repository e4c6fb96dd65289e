package io.slipway.marathonapi.template;

import io.slipway.marathonapi.AppCheck;
import io.slipway.marathonapi.AppHealthCheck;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.Fetch;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.ReadinessCheck;
import io.slipway.marathonapi.ResourceLimits;
import io.slipway.marathonapi.TaskAdditions;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One task of a {@link TaskTemplate}: a container with an image, or a process.
 *
 * @param name the name of the task
 * @param engine how its image is run
 * @param image null for a process
 * @param labels those that it has besides the labels of the definition
 * @param killGrace the time between SIGTERM and SIGKILL; null for the agent's default
 */
public record ContainerTemplate(
        String name,
        Program program,
        Size size,
        Container.Type engine,
        Container.@Nullable Docker image,
        Container.@Nullable LinuxInfo linux,
        List<PortRequest> ports,
        List<MountTemplate> mounts,
        Checks checks,
        Map<String, String> labels,
        @Nullable Duration killGrace,
        TaskAdditions added,
        Paths paths) {
    /**
     * What the task starts.
     *
     * @param shell whether {@code value} is a command for a shell
     * @param value that command, or the program; null for the entry point of the image
     * @param environments the variables of the group, if there is one, and then those of the task
     */
    public record Program(
            boolean shell,
            @Nullable String value,
            List<String> arguments,
            @Nullable String user,
            List<Map<String, EnvValue>> environments,
            List<Fetch> fetch,
            boolean terminal) {}

    /**
     * What the task books, with memory and disk in MiB.
     *
     * @param limits how much more it may use
     * @param sharesLimits whether it may instead use all that its group books
     */
    public record Size(
            double cpus,
            double mem,
            double disk,
            int gpus,
            @Nullable ResourceLimits limits,
            boolean sharesLimits) {
        /** The booked amounts as unreserved resources. */
        public Resources resources() {
            Resources scalars = Resources.of(cpus, mem, disk);
            return gpus == 0 ? scalars : scalars.plus(Resources.scalar(Resources.GPUS, gpus));
        }
    }

    /** The checks of the task. Their port indexes and names refer to its own ports. */
    public record Checks(
            List<AppHealthCheck> health,
            List<ReadinessCheck> readiness,
            @Nullable AppCheck reported) {}

    /**
     * The paths of fields in the definition, for messages.
     *
     * @param task the object with {@code resourceLimits} and the fields of {@link TaskAdditions}
     * @param engine the object with {@code image}, {@code privileged} and {@code parameters}
     */
    public record Paths(String task, String engine, String mem, String user, String linux) {}
}
